internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// What a box offers after a login, and in its installer.
extension BoxApp {
  func menu(_ status: BoxStatus) -> Menu {
    var items: [Menu.Item] = []
    func add(_ action: ActionID, _ key: Character, _ label: String, for role: UserRole? = .administrator) {
      let missing = role.flatMap { user?.role ?? .viewer < $0 ? $0.requirement : nil }
      items.append(Menu.Item(action, label, key: .character(key), disabledReason: missing))
    }
    switch status.role {
    case .site:
      add("site", "s", tr("Open the site: clusters, hosts, operations"), for: .viewer)
      add("sticks", "u", tr("Add an update from a stick"))
    case .none, .member:
      if status.role == .none || status.isJoining { add("start", "s", tr("Start a site here")) }
      add("join", "j", status.role == .none ? tr("Join a site") : tr("Join with another code"))
      add("take-over", "t", tr("Take over a site whose box is lost"))
    }
    add("check", "C", tr("Check the network"), for: .viewer)
    add("network", "n", tr("Name, network and time"))
    add("password", "p", tr("Change the password"), for: .viewer)
    add("users", "U", tr("Users and their SSH keys"))
    if status.system?.encrypted == true { add("key", "k", tr("Show the recovery key")) }
    if status.hasShell { add("shell", "!", tr("Open a shell")) }
    add("reboot", "b", tr("Reboot"), for: BoxAction.reboot.role)
    add("off", "P", tr("Shut down"))
    add("reset", "Z", tr("Factory reset"))
    add("logout", "l", tr("Log out"), for: .viewer)
    return Menu(status.hostname, items)
  }

  private static func takeOverMenu(_ status: BoxStatus) -> Menu {
    Menu(
      tr("Take over a site whose box is lost"),
      [
        Menu.Item("restore", tr("From a site backup on a stick"), key: .character("s")),
        Menu.Item(
          "adopt", tr("Without a backup: adopt the cluster"), key: .character("a"),
          disabledReason: status.isControlPlane ? nil : tr("only on a control plane")),
        Menu.Item(
          "follow", tr("Follow the site to another box"), key: .character("f"),
          disabledReason: status.role == .none ? tr("it has joined no site") : nil),
      ])
  }

  static func diskMenu(_ disks: [BoxStatus.Disk]) -> Menu {
    let installed = disks.first { $0.contents == .installed }
    let start = installed.map { [Menu.Item("boot", tr("Start the system on \($0.path)"))] } ?? []
    let items = disks.map { disk in
      Menu.Item(
        ActionID(rawValue: disk.path), tr("Install on \(disk.summary(withSerial: disk.isLargeEnough))"),
        disabledReason: disk.isLargeEnough ? nil : tr("needs 18 GiB"))
    }
    var menu = Menu(
      tr("Choose a disk"), start + items + [Menu.Item("back", tr("Back")), Menu.Item("off", tr("Shut down"))])
    if installed == nil {
      // Never a disk with data: without an empty one, "Back" is selected.
      menu.scroll = Scroll(selected: disks.firstIndex { $0.contents == .empty && $0.isLargeEnough } ?? disks.count)
    }
    return menu
  }

  mutating func choose(_ action: ActionID, _ status: BoxStatus) -> [Effect<Message>] {
    func confirm(_ title: String, _ text: String, _ button: String, typing name: String? = nil, _ action: BoxAction) {
      page = .confirmation(Dialog(title, body: [[Span(text)]], confirm: button, typedName: name), action)
    }
    let undrained = tr("Its pods stop without a drain. To drain them first, use the Hosts tab of its site.")
    switch action {
    case "site": return openSite()
    case "sticks": return perform(.addSticks)
    case "start": return perform(.startSite)
    case "join": page = .form(.join)
    case "take-over": page = .menu(Self.takeOverMenu(status))
    case "restore": return perform(.findBackups)
    case "adopt":
      confirm(
        tr("Adopt this box's cluster?"),
        tr(
          "This box becomes a new site. The old site's history, backups and other clusters are not in it, and the members refuse its changes from then on."
        ),
        tr("Adopt"), .adoptCluster)
    case "follow": page = .form(.follow)
    case "check": return perform(.checkNetwork)
    case "network": page = .form(.network(status))
    case "password": page = .form(.newPassword)
    case "key": return perform(.showRecoveryKey)
    case "users": page = .menu(Self.userMenu(status))
    case _ where action.rawValue.hasPrefix("user/"): return chooseForUser(action, status)
    case "shell" where user?.role == .administrator: return [.runProgram(["bash", "--login"]) { .returned($0) }]
    case "reboot": confirm(tr("Reboot \(status.hostname)?"), undrained, tr("Reboot"), .reboot)
    case "off" where status.disks != nil: return perform(.powerOff)
    case "off": confirm(tr("Shut down \(status.hostname)?"), undrained, tr("Shut down"), .powerOff)
    case "reset":
      confirm(
        tr("Erase all data of \(status.hostname)?"),
        tr("Its clusters' data, its site, its network settings and its users are lost. The system stays."),
        tr("Erase"), typing: status.hostname, .factoryReset)
    case "logout": return logOut()
    case "back": break
    case "boot":
      return status.disks?.first { $0.contents == .installed }.map { perform(.bootInstalled(disk: $0.path)) } ?? []
    default:
      guard let disk = status.disks?.first(where: { $0.path == action.rawValue }) else { break }
      // Another disk can get the path while the dialog is open.
      let name = disk.uniqueName(among: status.disks ?? [])
      let lines =
        [tr("Everything on \(disk.summary()) is lost.")] + (name.map { [tr("Its name in box.yaml: \($0)")] } ?? [])
      let dialog = Dialog(
        tr("Erase \(disk.path)?"), body: lines.map { [Span($0)] }, confirm: tr("Erase and install"), typedName: "erase")
      page = .confirmation(dialog, .install(disk: name ?? disk.path))
    }
    return []
  }
}

extension BoxStatus {
  /// It has dialled a site without success.
  fileprivate var isJoining: Bool { if case .member(_, let isProblem) = role { isProblem } else { false } }
}

extension BoxStatus.Disk {
  /// The model comes last, where a narrow screen cuts the line.
  func summary(withSerial: Bool = true) -> String {
    let state =
      switch contents {
      case .empty: tr("empty")
      case .used: tr("has data")
      case .installed: tr("has Easel")
      }
    let number = withSerial && !serial.isEmpty ? tr("S/N \(serial)") : ""
    let facts = [Words.bytes(bytes), state, number, String(model.prefix(20)).trimmed]
    return "\(path) (\(facts.filter { !$0.isEmpty }.joined(separator: ", ")))"
  }
}
