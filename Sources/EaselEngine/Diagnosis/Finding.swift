package import EaselModel

/// One cause of trouble, with the symptoms that it explains as its evidence.
package struct Finding: Sendable {
  package enum Cause: String, Encodable, Sendable, CaseIterable {
    case hostDown = "HostDown"
    case hostShutDown = "HostShutDown"
    case hostStarting = "HostStarting"
    case hostReinstalled = "HostReinstalled"
    case noAccess = "NoAccess"
    case addressChanged = "AddressChanged"
    case formerMember = "FormerMember"
    case secondCluster = "SecondCluster"
    case memberDamaged = "MemberDamaged"
    case memberIsolated = "MemberIsolated"
    case quorumLost = "QuorumLost"
    case dataLost = "DataLost"
    case etcdNoSpace = "EtcdNoSpace"
    case etcdCorrupt = "EtcdCorrupt"
    case certificatesExpired = "CertificatesExpired"
    case diskFull = "DiskFull"
    case clockSkew = "ClockSkew"
    case routesMissing = "RoutesMissing"
    case dnsDown = "DNSDown"
    case dnsOnOneNode = "DNSOnOneNode"
    case imagePull = "ImagePull"
    case kubeletStopped = "KubeletStopped"
    case runtimeStopped = "RuntimeStopped"
    case apiServerDown = "APIServerDown"
    case apiServerSlow = "APIServerSlow"
    case endpointDown = "EndpointDown"
    case nodeNotReady = "NodeNotReady"
    case otherImage = "OtherImage"
    case operationStopped = "OperationStopped"
    case operationBlocked = "OperationBlocked"
    case operationStalled = "OperationStalled"
    case notObserved = "NotObserved"
    case missing = "Missing"
    case changed = "Changed"
    /// Changed, and something fails that depends on it.
    case damaged = "Damaged"
    /// Changed so that data can depend on it.
    case mismatch = "Mismatch"
    case keysDiffer = "KeysDiffer"
    case renewalUnfinished = "RenewalUnfinished"
    case wouldNotStart = "WouldNotStart"
    case untried = "Untried"
    case unknownMember = "UnknownMember"
    case unknownNode = "UnknownNode"
    case wrongPeerURL = "WrongPeerURL"
    case restored = "Restored"
    case strayManifest = "StrayManifest"
    case nodeMarks = "NodeMarks"
    case readOnlyFilesystem = "ReadOnlyFilesystem"
    case addressesExhausted = "AddressesExhausted"
    case componentDown = "ComponentDown"
    case podsDoNotStart = "PodsDoNotStart"
    case writesFail = "WritesFail"
    case deadWebhook = "DeadWebhook"
    case deadExtension = "DeadExtension"
    case checkFailed = "CheckFailed"
    case unserved = "Unserved"
    case checkRefused = "CheckRefused"
    case agentOutdated = "AgentOutdated"
    case machineNotJoining = "MachineNotJoining"
    case drainStuck = "DrainStuck"
    case providerDown = "ProviderDown"
    case providerOutdated = "ProviderOutdated"
    case imageWithdrawn = "ImageWithdrawn"
    case agentDown = "AgentDown"
    case credentialsRefused = "CredentialsRefused"
    case certificatesExpiring = "CertificatesExpiring"
    case backupNotCopied = "BackupNotCopied"
    case volumeNotSaved = "VolumeNotSaved"
    case volumeAtRisk = "VolumeAtRisk"
    case volumeLost = "VolumeLost"
    case deliveryFailed = "DeliveryFailed"
    case siteRestored = "SiteRestored"
    case duplicateSite = "DuplicateSite"
    case fleetSyncFailed = "FleetSyncFailed"
    case orderBlocked = "OrderBlocked"
    case noEngine = "NoEngine"
    /// Nothing is wrong yet; see `Reminders`.
    case reminder = "Reminder"
    /// A condition of the cluster that no other cause explains.
    case condition = "Condition"
  }

  package enum Severity: String, Encodable, Sendable, Comparable, CaseIterable {
    case critical, warning, notice

    package static func < (a: Severity, b: Severity) -> Bool {
      allCases.firstIndex(of: a) ?? 0 < allCases.firstIndex(of: b) ?? 0
    }
  }

  package var cause: Cause
  package var severity = Severity.warning
  /// Short enough for a row of the overview.
  package var summary: String
  package var evidence: [String]
  /// The hosts that it is about.
  package var hosts: [String] = []
  package var since: Timestamp?
  /// In order of preference. The first one that admission accepts is advised.
  var remedies: [Remedy]
  /// What `easel repair cluster` does about it, and to which machines.
  var fixes: [(fix: Operation.Repair.Fix, names: [String])] = []
  /// What those fixes must end.
  var defects: [ClusterObservation.Defect] = []
  /// The findings that it explains.
  var effects: [Finding] = []
  /// The operation that it is about.
  package var operation: String?
  /// Whether the failure of one more etcd member would stop the cluster.
  package var risksQuorum = false

  /// Whether it can be the cause of other failures, which then need no finding of their own.
  package var explainsSymptoms: Bool {
    if cause == .mismatch { return !effects.isEmpty || defects.contains { $0.kind == .missing } }
    return severity != .notice
      && ![
        .clockSkew, .imagePull, .agentDown, .changed, .nodeMarks, .condition, .wouldNotStart, .imageWithdrawn,
        .renewalUnfinished, .wrongPeerURL, .unknownNode, .endpointDown, .volumeNotSaved, .volumeLost,
      ]
      .contains(cause)
  }
}
