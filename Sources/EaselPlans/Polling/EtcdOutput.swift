internal import EaselModel

/// Parses the JSON that etcdctl prints.
enum EtcdOutput {
  private struct Members: Decodable {
    struct Member: Decodable {
      var identity: UInt64
      var name: String?
      var clientURLs: [String]?
      var peerURLs: [String]?
      var isLearner: Bool?
      enum CodingKeys: String, CodingKey {
        case identity = "ID"
        case name, clientURLs, peerURLs, isLearner
      }
    }
    var members: [Member]?
  }

  private struct Health: Decodable {
    var endpoint: String
    var health: Bool
    var error: String?
  }

  private struct Endpoint: Decodable {
    struct Header: Decodable {
      var cluster: UInt64
      var member: UInt64
      var revision: Int64?
      enum CodingKeys: String, CodingKey {
        case cluster = "cluster_id"
        case member = "member_id"
        case revision
      }
    }
    struct Status: Decodable {
      var header: Header
      var dbSize: Int64?
      var leader: UInt64?
      var errors: [String]?
    }
    var status: Status
    enum CodingKeys: String, CodingKey { case status = "Status" }
  }

  /// Of `endpoint status`, which works without a quorum. Its errors list alarms as `memberID:1 alarm:NOSPACE`.
  static func status(_ text: String?) -> MemberReport.EtcdStatus? {
    guard let status = decode([Endpoint].self, text)?.first?.status else { return nil }
    var alarms: [UInt64: [String]] = [:]
    for error in status.errors ?? [] {
      let words = error.split { $0 == ":" || $0 == " " }
      guard let index = words.firstIndex(of: "alarm"), let alarm = words.dropFirst(index + 1).first else { continue }
      let member = words.count > 1 && words[0] == "memberID" ? UInt64(words[1]) : nil
      alarms[member ?? status.header.member, default: []].append(ProbeOutput.plain(alarm))
    }
    return MemberReport.EtcdStatus(
      clusterID: status.header.cluster, memberID: status.header.member, leader: status.leader ?? 0,
      revision: min(max(0, status.header.revision ?? 0), 1 << 60), databaseBytes: status.dbSize ?? 0, alarms: alarms)
  }

  /// Of `member list` and `endpoint health --cluster`. etcdctl calls every member unhealthy while there is an alarm, but they vote.
  static func members(list: String?, health: String?) -> [ClusterObservation.EtcdMember]? {
    guard let members = decode(Members.self, list)?.members, let health = decode([Health].self, health) else {
      return nil
    }
    let healthy = Set(health.filter { $0.health || $0.error?.hasPrefix("Active Alarm") == true }.map(\.endpoint))
    return members.map { member in
      let name = member.name.flatMap { $0.isEmpty ? nil : $0 }
      return ClusterObservation.EtcdMember(
        name: name ?? member.peerURLs?.first ?? "", id: String(member.identity, radix: 16),
        voting: name != nil && member.isLearner != true, healthy: !healthy.isDisjoint(with: member.clientURLs ?? []))
    }
  }

  static func decode<T: Decodable>(_ type: T.Type, _ text: String?) -> T? {
    text.flatMap { try? type.init(json: Array($0.utf8)) }
  }
}
