import EaselAgentProtocol
import EaselHosts
import EaselModel
import Synchronization

/// Looks at one host again and again: every 15 s while it answers, less and less often while it does not.
///
/// A host that answered is not called silent on the word of one look: its agent restarts when it is upgraded or taken over, and a
/// connection that broke is opened again by the next look. Only `patience` looks that failed in a row are told.
final class HostHealthPoll: Sendable {
  /// Seconds between looks.
  struct Pauses {
    /// While the host answers.
    var usual = 15.0
    /// After the first look that failed; each further pause is twice as long.
    var shortest = 1.0
    var longest = 60.0

    func after(failures: Int) -> Double {
      failures == 0 ? usual : min(shortest * Double(1 << min(failures - 1, 16)), longest)
    }
  }

  /// Looks in a row that must fail before a host that answered is called silent.
  static let patience = 3

  private let sleeper = Mutex<Task<Void, Never>?>(nil)
  private let loop = Mutex<Task<Void, Never>?>(nil)

  /// Looks at once, by the way that the host's definition says.
  ///
  /// - Parameter fence: who leads, which the host is told where it knows of an earlier one only: whoever led then, be it the original of
  ///   a restored site, is refused there from that moment on. Nil for who only looks.
  init(_ session: HostSession, host: Host, inbox: Inbox, fence: Fence?, pauses: Pauses) {
    let (uid, source, address) = (host.uid, "agent/\(host.name)", host.spec.address)
    let task = Task { [weak self] in
      await session.update(host)
      var failures = host.status.phase == .ready ? 0 : Self.patience
      while !Task.isCancelled {
        do {
          let client = try await session.client()
          let seen = try await HostAccess.observe(client)
          if let fence, let owner = seen.owner, owner.site.text == fence.site, owner.epoch < fence.epoch {
            _ = try? await client.adopt(fence)
          }
          inbox.put(.host(seen), about: uid, source: source)
          failures = 0
        } catch {
          if Task.isCancelled { return }
          failures += 1
          if failures >= Self.patience {
            let failure = HostErrorMeaning(error).failure
            let seen = HostObservation(
              reachable: false, reason: failure.code, message: failure.message, address: address)
            inbox.put(.host(seen), about: uid, source: source)
          }
        }
        guard let rest = self?.rest(pauses.after(failures: failures)) else { return }
        await rest.value
      }
    }
    loop.withLock { $0 = task }
  }

  deinit { stop() }

  /// Looks now.
  func hurry() { sleeper.withLock { $0?.cancel() } }

  func stop() {
    loop.withLock { $0?.cancel() }
    hurry()
  }

  /// A pause that `hurry` ends.
  private func rest(_ seconds: Double) -> Task<Void, Never> {
    let task = Task<Void, Never> { try? await Task.sleep(for: .seconds(seconds)) }
    sleeper.withLock { $0 = task }
    return task
  }
}
