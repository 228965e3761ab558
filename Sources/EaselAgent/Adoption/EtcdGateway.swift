import CSys
import EaselModel
import FoundationEssentials

/// Reads the etcd of a watched cluster through its JSON gateway, as the hosts need not have etcdctl.
struct EtcdGateway {
  let layout: ControlPlaneLayout
  let client: APIClient
  private let status: JSON

  /// Connects to the first of the API server's etcd servers that responds, and prefers one with a leader.
  init(_ layout: ControlPlaneLayout) async throws {
    self.layout = layout
    var reason = "the API server names none"
    var found: (client: APIClient, status: JSON)?
    for url in layout.etcdServers where found?.status.leader ?? .null == .null {
      do {
        let client = try await layout.etcd(at: url)
        found = (client, try Self.call("maintenance/status", on: client))
      } catch { reason = "\(url): \(error)" }
    }
    guard let found else { throw APIError(reason) }
    (client, status) = found
  }

  @discardableResult private static func call(_ path: String, _ body: JSON = [:], on client: APIClient) throws -> JSON {
    client.deadline = csys_boot_milliseconds() + 2500
    return try client.request("POST", "/v3/\(path)", body: body).value()
  }

  /// A linearizable read, of the key that etcdctl reads too.
  private static func read(on client: APIClient) throws { try call("kv/range", ["key": "aGVhbHRo"], on: client) }

  /// The gateway prints large numbers as strings, and omits zeros.
  private static func number(_ value: JSON) -> UInt64 { UInt64(value.orEmpty) ?? 0 }

  var databaseBytes: Int64 { Int64(clamping: Self.number(status.dbSize)) }

  /// As `etcdctl endpoint status -w json`.
  var statusText: String {
    let header = ["cluster_id", "member_id", "revision"].map { "\"\($0)\":\(Self.number(status.header[$0]))" }
    let fields = "\"dbSize\":\(databaseBytes),\"leader\":\(Self.number(status.leader)),\"errors\":\(status.errors.text)"
    return "[{\"Status\":{\"header\":{\(header.joined(separator: ","))},\(fields)}}]"
  }

  private func members() throws -> [JSON] { try Self.call("cluster/member/list", on: client).members.array ?? [] }

  /// As `etcdctl member list -w json`.
  func membersText() throws -> String {
    let entries = try members().map { member in
      let fields = ["name", "clientURLs", "peerURLs", "isLearner"].map { "\"\($0)\":\(member[$0].text)" }
      return "{\"ID\":\(Self.number(member["ID"])),\(fields.joined(separator: ","))}"
    }
    return "{\"members\":[\(entries.joined(separator: ","))]}"
  }

  /// As `etcdctl endpoint health --cluster -w json`.
  func healthText() async throws -> String {
    var entries: [JSON] = []
    for url in try members().compactMap(\.clientURLs.array?.first?.string) {
      let isHealthy = (try? Self.read(on: await layout.etcd(at: url))) != nil
      entries.append(["endpoint": .string(url), "health": .bool(isHealthy)])
    }
    return JSON.array(entries).text
  }

  func requireQuorum() throws { try Self.read(on: client) }

  /// The file ends with etcd's checksum, as that of `etcdctl snapshot save` does.
  func snapshot(_ sink: ([UInt8]) throws -> Void) throws {
    client.deadline = .max
    try client.send("POST", "/v3/maintenance/snapshot", headers: ["Content-Length: 2"], body: "{}")
    var pending: [UInt8] = []
    let status = try client.receive(milliseconds: 60_000) { reader in
      try reader.response { part in
        pending += part
        guard let end = pending.lastIndex(of: 10) else { return }
        for line in pending[..<end].split(separator: 10) { try sink(Self.blob(in: Array(line))) }
        pending.removeSubrange(...end)
      }
    }
    guard status == 200, pending.isEmpty else { throw APIError("etcd has ended the snapshot with status \(status)") }
  }

  static func blob(in line: [UInt8]) throws -> [UInt8] {
    let message = try JSON(parsing: line)
    guard message.result != .null, let blob = Data(base64Encoded: message.result.blob.orEmpty) else {
      throw APIError("etcd has ended the snapshot: \(message.error.message.string ?? message.message.orEmpty)")
    }
    return Array(blob)
  }
}
