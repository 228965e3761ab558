internal import EaselPlans
internal import EaselModel
internal import EaselTerminal

/// The text tabs of a host.
enum HostPages {
  /// For the pane beside a list.
  static func preview(_ host: Host, _ site: SiteView, usage: HostUsage?) -> [[Span]] {
    overview(host, site, usage: usage.map { .success($0) }, isPreview: true) + [[]] + hardware(host, site)
  }

  static func overview(_ host: Host, _ site: SiteView, usage: Result<HostUsage, EaselError>?, isPreview: Bool = false)
    -> [[Span]]
  {
    var page = PageText()
    page.heading(tr("State"))
    let status = site.statusPhrase(of: host)
    page.fact(tr("Status"), status.text, status.style)
    page.fact(tr("Cluster"), host.status.cluster ?? tr("free"))
    if let machine = host.status.machine.flatMap(site.machine) {
      page.fact(tr("Role"), machine.spec.pool.map { tr("worker in pool \($0)") } ?? Words.word(machine.spec.role))
      let phrase = machine.statusPhrase(on: host)
      page.fact(tr("Machine"), "\(machine.name), \(phrase.text)", phrase.style)
    }
    let seen = site.snapshot.lastSeen(host)
    page.fact(
      tr("Last seen"),
      seen == nil ? Words.age(nil, at: site.now) : tr("\(Words.age(seen, at: site.now)) ago"))
    if let absence = host.status.absence {
      page.fact(tr("Offline"), tr("\(absence.message); requested \(Words.age(absence.since, at: site.now)) ago"), .info)
    }
    if let owner = host.status.leftover {
      page.fact(
        tr("Cluster"),
        host.status.fence == nil
          ? tr("cluster \(owner) of another site: reset it (Z)") : tr("a former member: reset it (Z)"), .warning)
    }
    page.fact(tr("Agent"), host.status.agentVersion ?? tr("not installed"))
    // It searches all hosts, which is too slow for each move in their list.
    if !isPreview, let warning = host.duplicateMachineID(among: site.snapshot.hosts) { page.text(warning, .warning) }
    if usage != nil || !isPreview { UsageText.add(usage, of: host, to: &page) }
    page.heading(tr("Conditions"))
    page.conditions(host.status.conditions, at: site.now)
    page.heading(tr("Connection"))
    page.fact(tr("By"), Words.word(host.spec.transport))
    page.fact(tr("Address"), host.spec.address)
    if let name = host.spec.sshHost { page.fact(tr("ssh to"), name) }
    if let user = host.spec.user { page.fact(tr("User"), user + " (\(Words.word(host.spec.privilege)))") }
    if let port = host.spec.port { page.fact(tr("Port"), "\(port)") }
    if let key = host.spec.hostKey { page.fact(tr("Host key"), key) }
    return page.lines
  }

  static func hardware(_ host: Host, _ site: SiteView) -> [[Span]] {
    var page = PageText()
    guard let inventory = host.status.inventory else {
      page.text(tr("The agent has not reported the hardware yet."), .muted)
      return page.lines
    }
    page.heading(tr("System"))
    page.fact(tr("Host name"), inventory.hostname)
    page.fact(tr("Operating system"), inventory.operatingSystem)
    if let box = inventory.appliance {
      page.fact(tr("Image"), box.blessed ? box.image.description : tr("\(box.image.description), on trial"))
      if !box.failedVersions.isEmpty {
        page.fact(
          tr("Fell back from"), box.failedVersions.map { "\(box.image.name)@\($0)" }.joined(separator: ", "), .warning)
      }
      page.fact(tr("Secure Boot"), box.secureBoot ? tr("on") : tr("off"), box.secureBoot ? .plain : .warning)
      page.fact(
        tr("Data"), box.encrypted ? tr("encrypted to the TPM") : tr("not encrypted"), box.encrypted ? .plain : .warning)
      for problem in box.problems { page.fact(tr("Problem"), problem, .warning) }
    }
    page.fact(tr("Kernel"), inventory.kernel)
    page.fact(tr("Architecture"), inventory.architecture)
    page.fact(
      tr("CPU"), tr(inventory.cpuCount, one: "\(inventory.cpuCount) core", other: "\(inventory.cpuCount) cores"))
    page.fact(tr("Memory"), Words.bytes(inventory.memoryBytes))
    page.fact(
      tr("Swap"), inventory.swapBytes == 0 ? tr("off") : Words.bytes(inventory.swapBytes),
      inventory.swapBytes == 0 ? .plain : .warning)
    page.fact("cgroups", inventory.cgroupMode)
    if inventory.rebootRequired == true { page.fact(tr("Updates"), tr("reboot required")) }
    if let leased = inventory.leasedAddresses { page.fact(tr("Leased by DHCP"), leased.joined(separator: ", ")) }
    if let module = inventory.securityModule { page.fact(tr("Security module"), module) }
    let needs = HostNeeds(inventory)
    if case let names = needs.names, !names.isEmpty {
      page.fact(tr("Missing"), names.joined(separator: ", "), .warning)
    }
    for warning in needs.warnings(host: inventory.hostname) { page.text(warning, .warning) }
    if let skew = inventory.clockSkewSeconds {
      let tenths = Double(Int(skew * 10)) / 10
      page.fact(tr("Clock offset"), "\(tenths)s", abs(skew) > 1 ? .warning : .plain)
    }
    page.heading(tr("Disks"))
    for disk in inventory.disks {
      let used = disk.totalBytes > 0 ? Double(disk.totalBytes - disk.freeBytes) / Double(disk.totalBytes) : 0
      page.fact(
        disk.mountPoint,
        tr("\(Words.bytes(disk.freeBytes)) free of \(Words.bytes(disk.totalBytes)), \(Int(used * 100))% used"),
        used > 0.9 ? .warning : .plain)
    }
    page.heading(tr("Network"))
    for interface in inventory.interfaces {
      page.fact(
        interface.name,
        "\(interface.up ? "up" : "down")  \(interface.hardwareAddress)  \(interface.addresses.joined(separator: " "))",
        interface.up ? .plain : .muted)
    }
    return page.lines
  }
}
