internal import EaselAgentProtocol
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// A line of the settings: a heading, a fact, or a setting.
struct SettingRow {
  var label: String
  var value = ""
  /// A remark on the value.
  var note = ""
  /// What Enter does, shown after the remark.
  var hint = ""
  var style = Style.plain
  var action: ActionID?
  var isHeading = false
}

enum SettingRows {
  static func rows(_ surroundings: Surroundings, versions: [KubernetesVersion]) -> [SettingRow] {
    var rows: [SettingRow] = []
    func heading(_ text: String) {
      if !rows.isEmpty { rows.append(SettingRow(label: "", isHeading: true)) }
      rows.append(SettingRow(label: text, isHeading: true))
    }
    func fact(_ label: String, _ value: String, _ note: String = "", _ style: Style = .plain) {
      rows.append(SettingRow(label: label, value: value, note: note, style: style))
    }
    func choice(
      _ action: ActionID, _ label: String, _ value: String, _ note: String = "", hint: String, _ style: Style = .plain
    ) {
      rows.append(SettingRow(label: label, value: value, note: note, hint: hint, style: style, action: action))
    }
    heading(tr("Console"))
    let environment = surroundings.environment
    let settings = environment.settings
    choice(
      "settings.theme", tr("Theme"), settings.theme ?? tr("the terminal's own"),
      hint: tr("Enter chooses, with a preview"))
    choice("settings.time", tr("Times in"), words(settings.time), hint: tr("Enter chooses"))
    let mouse = settings.mouse ?? environment.mouse ?? false
    choice("settings.mouse", tr("Mouse"), mouse ? tr("on") : tr("off"), hint: tr("Enter changes it"))
    let problems = surroundings.keys.problems
    choice(
      "settings.keys", tr("Keys"),
      problems.isEmpty
        ? tr("no problems")
        : tr(problems.count, one: "\(problems.count) problem", other: "\(problems.count) problems"),
      problems.first ?? "", hint: problems.isEmpty ? tr("Enter lists them") : "", problems.isEmpty ? .plain : .warning)
    if let site = surroundings.site {
      heading(tr("Site"))
      fact(tr("Name"), site.siteName)
      if let user = site.details.user { fact(tr("You are"), user.title) }
      if site.isSimulated {
        fact(tr("Hosts are"), tr("simulated"), tr("no real host is touched"), .accent)
        fact(
          tr("Time is"), tr("simulated"), tr("pauses with the engine; Audit shows real time"), .accent)
      }
      choice(
        "settings.hosts", tr("Hosts"), "\(site.snapshot.hosts.count)",
        tr("\(site.capacity.free) free"), hint: tr("Enter lists them"))
      engine(site, surroundings, &rows)
      choice("site.backup-every", tr("Backups of clusters"), BackupRow.schedule(site), hint: tr("Enter changes it"))
      choice("site.backup", tr("Backup of the site"), tr("keys, secrets and snapshots"), hint: tr("Enter saves one"))
      if !site.isSimulated {
        choice(
          "settings.content", tr("Content"), site.details.content?.folder ?? "",
          hint: tr("Enter opens it"))
        choice(
          "settings.downloads", tr("Downloads"), words(site.snapshot.site.spec.downloads), hint: tr("Enter chooses"))
      }
      let offered = versions.map(\.description)
      fact(tr("Kubernetes versions"), offered.isEmpty ? tr("none") : tr("\(offered.count) versions"), range(offered))
      fact(tr("Created"), Words.momentAndZone(site.snapshot.site.metadata.createdAt))
      heading(tr("Unattended"))
      rows += unattended(site.snapshot, now: environment.clock())
    }
    let about = environment.process.about
    if !about.isEmpty {
      heading(tr("About"))
      for line in about { fact(line.label, line.value) }
    }
    return rows
  }

  private static func unattended(_ snapshot: SiteSnapshot, now: Timestamp) -> [SettingRow] {
    let (spec, status, automation) = (snapshot.site.spec, snapshot.site.status, snapshot.site.spec.automation)
    func row(_ action: ActionID, _ label: String, _ values: [String]) -> SettingRow {
      SettingRow(
        label: label, value: values.isEmpty ? tr("off") : values.joined(separator: ", "), hint: tr("Enter changes it"),
        action: action)
    }
    let duties = [
      (automation.renewCertificates, tr("certificates")),
      (automation.repair != .off, automation.repair == .all ? tr("repairs") : tr("drift")),
      (automation.followAddresses, tr("addresses")), (automation.replaceAfterMinutes > 0, tr("dead machines")),
    ]
    let copies = (spec.backupTargets ?? []).map { target in
      let copy = status.copies?["\(target)"]
      return SettingRow(
        label: "", value: copy?.copiedAt.map { tr("\(Words.age($0, at: now)) old") } ?? tr("none yet"),
        note: "\(target)"
          + (copy?.error ?? (copy?.isOnSiteDisk == true ? tr("on the site's own disk") : "")).prefixed(": "),
        style: copy?.error == nil && copy?.isOnSiteDisk != true ? .ok : .warning)
    }
    let firing = snapshot.objects[Alert.self].count(where: \.isFiring)
    return [
      row("site.automation", tr("Automation"), duties.filter(\.0).map(\.1)),
      row("site.copies", tr("Copies of the site"), copies.isEmpty ? [] : [tr("after each backup")]),
    ] + copies + [
      row("site.notify", tr("Notifications"), (spec.notify ?? []).map(\.description)),
      SettingRow(
        label: tr("Alerts"), value: tr("\(firing) firing"), hint: tr("Enter lists them"), action: "site.alerts"),
      snapshot.membership.map {
        SettingRow(
          label: tr("Fleet"), value: $0.status.fleet ?? "-",
          note: "\($0.spec.mode.rawValue), \($0.status.order.state.words.lowercased())",
          hint: tr("Enter shows its order"), action: "site.fleet")
      } ?? SettingRow(label: tr("Fleet"), value: tr("none"), hint: tr("Enter joins one"), action: "site.fleet-join"),
    ]
  }

  private static func engine(_ site: SiteView, _ surroundings: Surroundings, _ rows: inout [SettingRow]) {
    let lease = site.snapshot.lease
    if site.snapshot.engineRuns {
      if let leader = site.details.leader, let since = leader.startedAt {
        // Processes use real time, even on a simulated site.
        let age = Words.age(since, at: surroundings.environment.clock())
        rows.append(
          SettingRow(
            label: tr("Engine"), value: tr("process \(leader.process)"),
            note: site.isSimulated
              ? tr("for \(age) in real time, since \(Words.clock(since))")
              : tr("for \(age), since \(Words.momentAndZone(since))"), style: .ok))
      } else {
        let value = lease.holder.isEmpty ? tr("running") : lease.holder
        rows.append(SettingRow(label: tr("Engine"), value: value, style: .ok))
      }
      if let other = site.otherBuild {
        rows.append(
          SettingRow(
            label: tr("Engine build"), value: other.build?.description ?? tr("an older one"),
            note: tr("to replace it: kill \(other.process)"),
            style: .warning))
      }
      rows.append(
        SettingRow(
          label: tr("Lease epoch"), value: "\(lease.epoch)", note: tr("increases with each new leader")))
    } else if surroundings.isReadOnly {
      rows.append(SettingRow(label: tr("Engine"), value: tr("idle"), style: .muted))
    } else {
      let waits = site.unfinished.count(where: \.status.phase.isMoving)
      rows.append(
        SettingRow(
          label: tr("Engine"), value: waits == 0 ? tr("idle") : tr("none running"),
          note: waits == 0 ? tr("starts with the next change") : "", hint: tr("Enter starts one"),
          style: waits == 0 ? .muted : .critical, action: "settings.engine"))
    }
  }

  static func words(_ display: TimeDisplay) -> String {
    switch display {
    case .utc: tr("UTC")
    case .local: tr("local time")
    case .both: tr("UTC and local time")
    }
  }

  static func words(_ downloads: Site.Downloads) -> String {
    switch downloads {
    case .ask: tr("on request")
    case .allow: tr("always, and newer versions are checked for")
    case .forbid: tr("forbidden")
    }
  }

  private static func range(_ versions: [String]) -> String {
    guard let first = versions.first, let last = versions.last, first != last else { return versions.first ?? "" }
    return tr("\(first) to \(last)")
  }
}
