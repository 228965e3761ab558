internal import EaselModel

/// The findings that a host's own status shows, whether it is a member or not.
struct HostDiagnosis {
  /// What joining a cluster tolerates.
  private static let maximumSkewSeconds = 5.0

  let host: Host
  let now: Timestamp
  var knownHosts: String?
  /// Whether the site has other hosts, and reaches none of them either.
  var isSiteCutOff = false

  /// All that is wrong with the host itself. The failures of a member are among the findings of its cluster.
  var findings: [Finding] {
    let ofBox = (host.appliance?.problems ?? []).map { condition("\(host.name): \($0)") }
    return host.status.cluster == nil ? ofBox + freeHostFindings : ofBox
  }

  private func condition(_ summary: String, evidence: [String] = []) -> Finding {
    Finding(
      cause: .condition, summary: summary, evidence: evidence, hosts: [host.name],
      remedies: [Remedy(easel: "describe host \(host.name)", "shows the details")])
  }

  private var freeHostFindings: [Finding] {
    if host.status.phase == .unknown {
      return [
        Finding(
          cause: .notObserved, summary: "\(host.name) has not been observed", evidence: [], hosts: [host.name],
          remedies: [.startEngine("observes all hosts")])
      ]
    }
    if let away { return [away] }
    if let owned = host.status.conditions[Host.owned], owned.status == .no {
      return [condition("\(host.name) belongs to another site", evidence: [owned.message])]
    }
    if host.status.phase == .notReady {
      let remove = Remedy(
        easel: "host remove \(host.name) --force", "removes it from the site",
        intent: .removeHost(name: host.name, force: true)
      ).unlessAlive([host.name])
      let wait = Remedy(diagnose: host.name, "check the network of this machine first, then check again")
      return [silence(remedies: [.powerOn(host.name), isSiteCutOff || host.lacksRoute ? wait : remove])]
    }
    let disks = (host.status.inventory?.disks ?? []).filter { $0.mountPoint == "/" || $0.mountPoint.hasPrefix("/var") }
      .map { ClusterObservation.Filesystem(path: $0.mountPoint, totalBytes: $0.totalBytes, freeBytes: $0.freeBytes) }
      .filter(\.isFull)
    let largest = onHost(
      "du -xhd 2 \(disks.first?.path ?? "/")", "shows what fills it",
      onBox: "choose \"Factory reset\", which erases all its data")
    return [
      changedAddress(from: host.spec.address), formerMember, disks.isEmpty ? nil : fullDisk(disks, remedy: largest),
      clock,
    ].compactMap(\.self)
  }

  /// Off or rebooting on request.
  var away: Finding? {
    guard let absence = host.status.absence, absence.covers(now) else { return nil }
    let wait = Remedy(
      diagnose: host.name, absence.isOff ? "switch the host on, then check again" : "check again in a minute")
    return Finding(
      cause: absence.isOff ? .hostShutDown : .hostStarting, severity: .notice,
      summary: absence.isOff ? "\(host.name) is shut down" : "\(host.name) is restarting", evidence: [absence.message],
      hosts: [host.name],
      since: absence.since, remedies: [.powerOn(host.name), wait])
  }

  /// - Parameter remedies: for a host that is dead.
  func silence(remedies: [Remedy]) -> Finding {
    let reachable = host.status.conditions["Reachable"]
    var finding = Finding(
      cause: .hostDown, summary: "\(host.name) does not respond",
      evidence: reachable.map { [$0.message, "the site noticed that at \($0.since)"] } ?? [],
      hosts: [host.name],
      since: reachable?.since, remedies: remedies)
    let access: Remedy
    switch reachable?.reason ?? "" {
    case "HostKeyChanged", "HostKeyUnknown":
      access = Remedy(easel: "host trust \(host.name)", "if it was reinstalled: confirms its new key")
    case "AgentMissing": access = Remedy(easel: "adopt host \(host.name)", "installs the agent again")
    case "RunnerNotRunning":
      access = onHost("systemctl restart easel-agent", "starts the agent", onBox: "choose \"Reboot\"")
    case let reason where DurableTask.Failure.credentialCodes.contains(reason):
      access = Remedy(
        easel: "host key install \(host.name)",
        "from a session that can log in there: lets the site log in with its own key")
    default: return finding
    }
    (finding.cause, finding.summary, finding.remedies) = (.noAccess, "Easel has no access to \(host.name)", [access])
    return finding
  }

  private var addresses: [String] { host.status.inventory?.addresses.filter { !$0.contains(":") } ?? [] }

  /// A host that ssh reaches by its address may be behind NAT instead.
  private var lacksAddress: Bool {
    guard host.spec.transport == .local || host.spec.sshHost != nil, host.status.phase == .ready else { return false }
    return !addresses.isEmpty && !addresses.contains(host.spec.address) && !host.spec.address.contains(":")
  }

  /// - Parameter configured: the address that its cluster uses.
  func changedAddress(from configured: String, isPending: Bool = false) -> Finding? {
    let isSet = isPending || configured != host.spec.address
    guard isSet || lacksAddress, let address = isSet ? host.spec.address : addresses.first else { return nil }
    var spec = host.spec
    spec.address = address
    return Finding(
      cause: .addressChanged, summary: "\(host.name) has another address",
      evidence: [
        isSet
          ? "the site has its new address \(address), but its cluster does not use it yet"
          : "it has \(addresses.joined(separator: ", ")), but not \(configured)"
      ], hosts: [host.name],
      remedies: [
        Remedy(
          easel: "host set \(host.name) --address \(address)", "configures it for that address",
          intent: .changeAddresses([host.name: spec]))
      ])
  }

  func fullDisk(_ filesystems: [ClusterObservation.Filesystem], remedy: Remedy) -> Finding {
    Finding(
      cause: .diskFull, summary: "a disk of \(host.name) is full",
      evidence: filesystems.map {
        $0.lacksInodes == true
          ? "\($0.path) has almost no free inodes"
          : "\($0.path) has \($0.freeBytes >> 20) of \($0.totalBytes >> 20) MiB free"
      }, hosts: [host.name], remedies: [remedy])
  }

  var skew: Double? {
    host.status.inventory?.clockSkewSeconds.flatMap {
      host.status.phase == .ready && abs($0) > Self.maximumSkewSeconds ? $0 : nil
    }
  }

  var clock: Finding? {
    guard let skew else { return nil }
    let words = "\(abs(skew).asDuration) \(skew > 0 ? "ahead" : "behind")"
    return Finding(
      cause: .clockSkew, summary: "the clock of \(host.name) is \(words)",
      evidence: [
        "compared with this machine's; certificates and leases need \(Int(Self.maximumSkewSeconds)) s or less"
      ], hosts: [host.name],
      remedies: [
        onHost(
          "date -s @$(date +%s)", "sets it from this machine's clock; then turn on time synchronisation there",
          onBox: "choose \"Name, network and time\", and enter the time or a time server")
      ])
  }

  private var formerMember: Finding? {
    guard let owner = host.status.leftover else { return nil }
    if let second = Finding.secondCluster(among: [host]) { return second }
    let fence = host.status.fence.map {
      $0.stoppedAt.map { "Easel has stopped it at \($0)" } ?? "Easel has not stopped it yet"
    }
    return Finding(
      cause: .formerMember, severity: .notice,
      summary: fence == nil
        ? "\(host.name) has the data of an old member, or belongs to cluster \(owner) of another site"
        : "\(host.name) has the data of an old member",
      evidence: [host.status.conditions["Clean"]?.message, fence].compactMap(\.self), hosts: [host.name],
      since: host.status.conditions["Clean"]?.since,
      remedies: [
        Remedy(
          easel: "host reset \(host.name)", "deletes that data, so that the host can be used",
          intent: .host(.reset, names: [host.name]))
      ])
  }

  /// A box has a menu instead of a shell.
  private func onHost(_ command: String, _ advice: Advice, onBox choice: String) -> Remedy {
    guard host.appliance == nil else {
      return Remedy(diagnose: host.name, "on the console of \(host.name), \(choice); then check again")
    }
    return Remedy(shell: asRoot(command), advice)
  }

  /// A command as root on the host, as it is typed on this machine.
  private func asRoot(_ command: String) -> String {
    let spec = host.spec
    guard spec.transport != .local else { return "sudo \(command)" }
    // The user's own known_hosts may not have the key that was confirmed for the site.
    let keys =
      knownHosts.map { $0.shellWord == $0 ? $0 : "\"\($0)\"".shellWord }.map { " -o GlobalKnownHostsFile=\($0)" } ?? ""
    let alias = spec.hostKeyAlias.map { " -o HostKeyAlias=\($0.shellWord)" } ?? ""
    let options =
      keys + alias + (spec.sshConfig.map { " -F \($0.shellWord)" } ?? "") + (spec.port.map { " -p \($0)" } ?? "")
    let destination = (spec.user.map { "\($0)@" } ?? "") + (spec.sshHost ?? spec.address)
    return
      "ssh\(spec.privilege == .sudoPassword ? " -t" : "")\(options) \(destination.shellWord) \(spec.privilege == .root ? "" : "sudo ")\(command)"
  }
}
