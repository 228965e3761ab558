package import EaselModel

/// Whom a poll of a cluster on hosts asks, and for what.
package struct PollRequest: Sendable, Hashable {
  package struct Target: Sendable, Hashable {
    package var host: UID
    package var member: TaskContext.Member
    /// Why its host is not asked; nil if it is.
    package var failure: String?
    /// Whether its agent has `easel-agent member`, which finds defects and takes the place of kubectl.
    package var canInspect = false
    /// Whether that reports mismatches, and the end of its inspection.
    package var comparesItems = false
    /// The folders of the volumes that it is asked to measure.
    package var volumePaths: [String] = []
    /// What its node should have.
    package var marks: NodeMarks?

    package init(host: UID, member: TaskContext.Member, failure: String? = nil) {
      (self.host, self.member, self.failure) = (host, member, failure)
    }
  }

  package var context: TaskContext
  /// Control planes first.
  package var targets: [Target]
  package var hasAgent: Bool
  /// Whether CoreDNS and the pods that wait for images are read too.
  package var includesPods: Bool
  /// As last observed. They are measured also while the API is down.
  package var volumes: [ObservedVolume]?

  package init(context: TaskContext, targets: [Target], hasAgent: Bool, includesPods: Bool) {
    (self.context, self.targets, self.hasAgent, self.includesPods) = (context, targets, hasAgent, includesPods)
  }
}

/// One part of a poll on one host.
package enum PollPart: Sendable, Hashable {
  case member
  case etcd
  case api(hasAgent: Bool, includesPods: Bool)
  /// The same as `member` on a host that can inspect, but with the status of its etcd only if that is in order.
  case inspectedMember
  case etcdStatus
  case volumes(paths: [String])
  /// The same as `api` on a host that can inspect.
  case inspectedAPI(hasAgent: Bool, includesPods: Bool)
}
