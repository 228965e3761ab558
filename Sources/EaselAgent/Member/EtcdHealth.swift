import CSys
import EaselModel

/// Asks the host's etcd member through its JSON gateway, which costs a tenth of an etcdctl.
///
/// It reports only a member that is in order. For any other, the site asks etcdctl for the details.
struct EtcdHealth {
  let client: APIClient

  static var local: EtcdHealth {
    func text(_ name: String) -> String { Files.text("/etc/kubernetes/pki/etcd/\(name)") ?? "" }
    return EtcdHealth(
      client: APIClient(
        address: "127.0.0.1", port: 2379, authorities: text("ca.crt"), certificate: text("healthcheck-client.crt"),
        key: text("healthcheck-client.key")))
  }

  /// Its status and the members; none unless it has a leader, no alarm and only voting peers, and serves a linearizable read.
  func rows() -> [Row] {
    client.deadline = csys_boot_milliseconds() + 2000
    func call(_ path: String, _ body: JSON = [:]) -> JSON? {
      try? client.request("POST", "/v3/\(path)", body: body).value()
    }
    // The gateway omits empty values. The key is "health", which etcdctl reads too.
    guard let status = call("maintenance/status"), status.leader != .null, status.errors == .null,
      let read = call("kv/range", ["key": "aGVhbHRo"]), let members = call("cluster/member/list")?.members.array,
      members.allSatisfy({ $0["name"].string != nil && $0.isLearner != true })
    else { return [] }
    let header = status.header
    let numbers = [header["cluster_id"], header["member_id"], status.leader, read.header.revision, status.dbSize]
    let own = members.first { $0["ID"] == header["member_id"] }?["peerURLs"].array ?? []
    return [Row(["etcd"] + numbers.map(\.orEmpty)), ["peer-urls", own.map(\.orEmpty).joined(separator: ",")]]
      + members.map { ["etcd-member", $0["ID"].orEmpty, $0["name"].orEmpty] }
  }
}
