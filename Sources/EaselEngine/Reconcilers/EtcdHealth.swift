internal import EaselModel

/// The conditions of a cluster's etcd.
extension ClusterHealth {
  struct Votes {
    var all: Int
    var healthy: Int
    /// How many more may fail; below 0 there is no quorum, or none that is known.
    var spare: Int { healthy - (all / 2 + 1) }
    var isLost: Bool

    var marginWords: String {
      switch spare {
      case ..<0: isLost ? "etcd has lost its quorum" : "etcd's quorum is unknown"
      case 0: "no more may fail"
      default: "\(spare) more may fail"
      }
    }
  }

  /// Without the votes of hosts that have fallen silent since the last poll; nil where none was observed.
  func votes(_ planes: [Machine], _ seen: ClusterObservation?) -> Votes? {
    guard let seen, case let voting = seen.etcd.filter(\.voting), !voting.isEmpty else { return nil }
    let observedAt = state.cluster?.status.observedAt ?? .zero
    let silent = planes.filter { !standing($0).isReachable && standing($0).otherOwner == nil }
    let away = Set(silent.filter(isAway).map(\.spec.nodeName))
    let doubtful = Set(silent.filter { standing($0).since ?? .zero > observedAt }.map(\.spec.nodeName))
    let possible = voting.count { ($0.healthy || $0.observedAt != nil) && !away.contains($0.name) }
    return Votes(
      all: voting.count, healthy: voting.count { $0.healthy && !away.contains($0.name) && !doubtful.contains($0.name) },
      isLost: seen.hasQuorum == false || possible <= voting.count / 2)
  }

  func etcd(_ conditions: inout [Condition], _ planes: [Machine], _ seen: ClusterObservation?) {
    let now = state.now
    guard let seen, let votes = votes(planes, seen) else {
      return conditions.set(
        "EtcdQuorum", seen?.hasQuorum == false ? .no : .unknown,
        reason: seen?.hasQuorum == false ? "QuorumLost" : "NotSeen", at: now)
    }
    if votes.spare >= 0 {
      let message = "\(votes.healthy) of \(votes.all) voting members healthy, \(votes.spare) may fail"
      conditions.set("EtcdQuorum", .yes, reason: "HasQuorum", message: message, at: now)
    } else if seen.hasLostData {
      conditions.set(
        "EtcdQuorum", .no, reason: "DataLost", message: "no member that responds has the cluster's data", at: now)
    } else if votes.isLost {
      let responding = max(votes.healthy, seen.probes?.count { $0.etcd == .noLeader } ?? 0)
      let message = "\(responding) of \(votes.all) voting members respond, \(votes.all / 2 + 1) are needed"
      conditions.set("EtcdQuorum", .no, reason: "QuorumLost", message: message, at: now)
    } else {
      conditions.set("EtcdQuorum", .unknown, reason: "NotObserved", message: "too few members could be asked", at: now)
    }
    let alarms = seen.alarms
    conditions.report(
      "EtcdWritable",
      problem: alarms.first.map {
        ($0 == "NOSPACE" ? "NoSpace" : "Alarm", "etcd has the alarm \(alarms.joined(separator: ", "))")
      },
      isObserved: votes.spare >= 0, at: now)
    guard !seen.etcd.allSatisfy({ $0.observedAt != nil }) else {
      return conditions.set("MembersConsistent", .unknown, reason: "NotObserved", at: now)
    }
    guard state.cluster?.isWatched == false else {
      // Its members can have other names than the nodes, and other hosts.
      let failing = seen.etcd.filter { !$0.healthy }.map(\.name)
      return conditions.set(
        "MembersConsistent", failing.isEmpty ? .yes : .no, reason: failing.isEmpty ? "Consistent" : "Inconsistent",
        message: failing.isEmpty ? "" : "not healthy in etcd: \(failing.joined(separator: ", "))", at: now)
    }
    let members = Set(seen.etcd.lazy.filter { $0.voting && $0.healthy }.map(\.name))
    let expected = Set(planes.lazy.filter { !$0.status.leftEtcd && !isAway($0) }.map(\.spec.nodeName))
    let lacking = expected.subtracting(members).sorted()
    let strange = Set(seen.etcd.map(\.name)).subtracting(state.machines.values.map(\.spec.nodeName)).sorted()
    var words: [String] = []
    if !lacking.isEmpty { words.append("no healthy voting member on \(lacking.joined(separator: ", "))") }
    if !strange.isEmpty { words.append("unknown member \(strange.joined(separator: ", "))") }
    conditions.set(
      "MembersConsistent", words.isEmpty ? .yes : .no, reason: words.isEmpty ? "Consistent" : "Inconsistent",
      message: words.joined(separator: "; "), at: now)
  }
}

extension [Condition] {
  /// Sets a condition that exists only in a cluster that has had its problem.
  mutating func report(_ type: String, problem: (reason: String, message: String)?, isObserved: Bool, at now: Timestamp)
  {
    if let problem { return set(type, .no, reason: problem.reason, message: problem.message, at: now) }
    if self[type] != nil {
      set(type, isObserved ? .yes : .unknown, reason: isObserved ? "Healthy" : "NotObserved", at: now)
    }
  }
}
