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

/// What repairs a finding.
package struct Remedy: Sendable {
  package var command: String
  /// What the command does, or when to use it.
  package var advice: Advice
  /// Nil if the command is not a change of Easel's.
  package var intent: Intent?
  /// Cheaper remedies, which make this one needless if they apply.
  var alternatives: [Remedy] = []
  /// The advice without the mention of those; nil if it has none.
  var brief: String?
  /// For a command without an intent, whose effect Easel cannot derive.
  private let losesData: Bool

  /// From 0 for what changes nothing to 3 for what loses data.
  var cost: Int {
    switch intent {
    case nil where losesData: 3
    case nil where command.hasPrefix("easel kubeconfig"): 2  // It needs a shell and kubectl.
    case nil: command.hasPrefix("easel diagnose") ? 0 : 1
    case .host(.powerOn, _)?, .changeAddresses?: 0
    case .run(_, _, _, let arguments)? where ItemChoice(arguments).isForced: 3
    case .run(let verb, _, _, _)?: WorkflowCommand.of(verb)?.confirmation == .typedName ? 3 : 2
    case .removeMachine?, .removeHost?: 3
    default: 2
    }
  }

  init(_ command: String, _ advice: Advice, intent: Intent? = nil, losesData: Bool = false) {
    (self.command, self.advice, self.intent, self.losesData) = (command, advice, intent, losesData)
  }

  init(_ verb: Operation.Verb, on cluster: String, machine: String? = nil, _ advice: Advice) {
    let path = WorkflowCommand.of(verb)?.path.joined(separator: " ") ?? verb.words
    self.init("easel \(path) \(machine ?? cluster)", advice, intent: .run(verb, cluster: cluster, machine: machine))
  }

  init(_ verb: Operation.Verb, on cluster: String, choosing choice: ItemChoice, _ advice: Advice) {
    self.init(verb, on: cluster, advice)
    command += choice.options
    intent = .run(verb, cluster: cluster, arguments: choice.arguments)
  }

  /// The same remedy, with what to try first for hosts that do not respond.
  func unlessAlive(_ hosts: [String]) -> Remedy {
    guard let first = hosts.first else { return self }
    let names = hosts.joined(separator: ", ")
    var remedy = self
    remedy.brief = advice.text
    remedy.alternatives += hosts.prefix(3).map {
      Remedy("easel host set \($0) --address IP", "if \($0) has a new address: lets the site and its cluster use it")
    }
    remedy.alternatives.append(
      Remedy(
        "easel diagnose \(first)",
        "switch \(names) on, or restore the network to \(hosts.count == 1 ? "it" : "them"), then check again"))
    remedy.advice =
      "\(remedy.advice); not needed if \(names) can be switched on, or \(hosts.count == 1 ? "has" : "have") only moved: \(easel: "host set \(first) --address IP")"
    return remedy
  }

  /// The same remedy, which gives up the members on hosts that do not respond.
  func givingUp(_ hosts: [String]) -> Remedy {
    guard !hosts.isEmpty else { return self }
    var remedy = unlessAlive(hosts)
    let caveat =
      "Easel cannot tell a dead host from one that is cut off: \(hosts.joined(separator: ", ")) may still be running the cluster, so check that first"
    (remedy.advice, remedy.brief) = ("\(remedy.advice). \(caveat)", "\(advice.text). \(caveat)")
    return remedy
  }

  /// Only for a simulated host; admission refuses it for others.
  static func powerOn(_ host: String) -> Remedy {
    Remedy("easel host power-on \(host)", "powers the simulated host on", intent: .host(.powerOn, names: [host]))
  }
}
