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
      if status.isInFleet {
        add("sync", "F", tr("Sync with the fleet, by stick or network"), for: BoxAction.syncFleet.role)
      } else {
        add("fleet", "F", tr("Join a fleet"))
      }
    case .none, .member:
      if status.role == .none || status.isJoining { add("start", "s", tr("Start a site here")) }
      add("join", "j", status.role == .none ? tr("Join a site") : tr("Join with another code"))
      add("take-over", "t", tr("Take over a site whose box is lost"))
    }
    add("check", "C", tr("Check the network"), for: .viewer)
    add("network", "n", tr("Name, network and time"))
    if status.leasedSettings != nil { add("lease", "L", tr("Keep the leased address as a static one")) }
    add("links", "N", tr("Bond, second interface and routes"))
    add("disks", "d", tr("Data disks"))
    if status.system?.hiddenFiles != nil { add("hidden", "f", tr("Files that hide the image's")) }
    add("keyboard", "K", tr("Keyboard layout"))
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
        Menu.Item("restore", tr("From a backup on a stick or on this box"), key: .character("s")),
        Menu.Item(
          "adopt", tr("Without a backup: adopt the cluster"), key: .character("a"),
          disabledReason: status.isControlPlane ? nil : tr("only on a control plane")),
        Menu.Item(
          "follow", tr("Follow the site to another box"), key: .character("f"),
          disabledReason: status.role == .none ? tr("it has joined no site") : nil),
      ])
  }

  static func keyboardMenu(_ status: BoxStatus) -> Menu {
    let items = KeyboardLayout.all.map {
      Menu.Item(ActionID(rawValue: "keyboard/\($0.name)"), "\($0.title) (\($0.name))")
    }
    return Menu(tr("Keyboard layout"), items, current: ActionID(rawValue: "keyboard/\(status.keyboard)"))
  }

  static func hiddenFileMenu(_ files: [String]) -> Menu {
    let items = files.flatMap { path in
      [
        Menu.Item(ActionID(rawValue: "keep/\(path)"), tr("Keep the box's own \(path)")),
        Menu.Item(ActionID(rawValue: "replace/\(path)"), tr("Use the image's \(path)")),
      ]
    }
    return Menu(tr("Files that hide the image's"), items)
  }

  mutating func choose(_ action: ActionID, _ status: BoxStatus) -> [Effect<Message>] {
    func confirm(_ title: String, _ text: String, _ button: String, typing name: String? = nil, _ action: BoxAction) {
      page = .confirmation(Dialog(title, body: [[Span(text)]], confirm: button, typedName: name), action)
    }
    let undrained = tr("Its pods stop without a drain. To drain them first, use the Hosts tab of its site.")
    let argument = String(action.rawValue.drop { $0 != "/" }.dropFirst())
    switch action {
    case "site": return openSite()
    case "sticks": return perform(.addSticks)
    case "sync": return perform(.syncFleet)
    case "fleet": page = .form(.fleet(status))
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
    case "lease": page = .form(.network(status, proposal: status.leasedSettings))
    case "links": page = .form(.links(status))
    case "disks": return perform(.findDisks)
    case _ where action.rawValue.hasPrefix("disk/"): return chooseForDisk(action, status)
    case "hidden": page = .menu(Self.hiddenFileMenu(status.system?.hiddenFiles ?? []))
    case _ where action.rawValue.hasPrefix("keep/"): return perform(.keepOwnFile(argument))
    case _ where action.rawValue.hasPrefix("replace/"):
      confirm(
        tr("Use the image's \(argument)?"),
        tr("The box's own file is lost. Programs may need a reboot to read the new one."),
        tr("Replace"), .useImageFile(argument))
    case "keyboard": page = .menu(Self.keyboardMenu(status))
    case _ where action.rawValue.hasPrefix("keyboard/"): return perform(.setKeyboard(argument))
    case "password": page = .form(.newPassword(status))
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
        tr(
          "Its clusters' data, its data disks, its site, its network settings and its users are lost. The system stays."
        ),
        tr("Erase"), typing: status.hostname, .factoryReset)
    case "logout": return logOut()
    default: break
    }
    return []
  }
}

extension BoxStatus {
  /// It has dialled a site without success.
  fileprivate var isJoining: Bool { if case .member(_, let isProblem) = role { isProblem } else { false } }
}
