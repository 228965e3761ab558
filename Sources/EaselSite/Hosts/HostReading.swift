import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import Synchronization

/// Reads units, logs and usage of hosts over connections of its own: they stay open while somebody reads, and are closed a while after.
final class HostReading: Sendable {
  /// Seconds that an unused connection stays open.
  static let patience = 30.0

  private struct Open {
    var client: AgentClient
    var spec: Host.Spec
    /// Grows with each use, so that the closing of an old one leaves a new one alone.
    var uses = 0
  }

  private let directory: StateDirectory
  private let open = Mutex<[UID: Open]>([:])

  init(_ directory: StateDirectory) { self.directory = directory }

  deinit {
    let clients = open.withLock { $0.values.map(\.client) }
    Task.detached { for client in clients { await client.close() } }
  }

  func ask<T: Sendable>(
    _ host: Host, _ question: @escaping @Sendable (AgentClient) async throws -> T
  ) throws -> T {
    let client = try client(for: host)
    defer { closeLater(host.uid) }
    return try blocking { try await question(client) }
  }

  private func client(for host: Host) throws -> AgentClient {
    let (known, old) = open.withLock { open -> (AgentClient?, AgentClient?) in
      guard let entry = open[host.uid] else { return (nil, nil) }
      if entry.spec == host.spec { return (entry.client, nil) }
      open[host.uid] = nil
      return (nil, entry.client)
    }
    if let old { Task.detached { await old.close() } }
    if let known { return known }
    let client = try HostAccess(directory).client(for: host)
    return open.withLock { open in
      // Somebody else may have been as fast.
      if let entry = open[host.uid] { return entry.client }
      open[host.uid] = Open(client: client, spec: host.spec)
      return client
    }
  }

  private func closeLater(_ host: UID) {
    let uses = open.withLock { open -> Int in
      open[host]?.uses += 1
      return open[host]?.uses ?? 0
    }
    Task.detached { [weak self] in
      try await Task.sleep(for: .seconds(Self.patience))
      await self?.closeUnused(host, uses)
    }
  }

  private func closeUnused(_ host: UID, _ uses: Int) async {
    let idle = open.withLock { open -> AgentClient? in
      guard let entry = open[host], entry.uses == uses else { return nil }
      open[host] = nil
      return entry.client
    }
    await idle?.close()
  }
}
