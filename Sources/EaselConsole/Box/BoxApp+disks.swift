internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// The menus of the installer's disks and of a box's data disks. Their actions are `disk/WORD/` with a path after it.
extension BoxApp {
  private static func item(_ word: String, _ path: String, _ label: String, disabledReason: String? = nil) -> Menu.Item
  {
    Menu.Item(ActionID(rawValue: "disk/\(word)/\(path)"), label, disabledReason: disabledReason)
  }

  static func installerMenu(_ disks: [BoxStatus.Disk]) -> Menu {
    let installed = disks.filter { $0.contents == .installed }
    let start = installed.prefix(1).map { item("boot", $0.path, tr("Start the system on \($0.path)")) }
    let items = disks.map { disk in
      item(
        "install", disk.path, tr("Install on \(disk.summary(isShort: disk.blocker != nil))"),
        disabledReason: disk.blocker)
    }
    // A box has only one installation.
    let erase = disks.count > 1 ? installed.map { item("erase", $0.path, tr("Only erase \($0.summary())")) } : []
    var menu = Menu(
      tr("Choose a disk"), start + items + erase + [Menu.Item("back", tr("Back")), Menu.Item("off", tr("Shut down"))])
    if installed.isEmpty {
      // Never a disk with data: without an empty one, "Back" is selected.
      menu.scroll = Scroll(selected: disks.firstIndex { $0.contents == .empty && $0.blocker == nil } ?? disks.count)
    }
    return menu
  }

  func dataDiskMenu(_ status: BoxStatus) -> Menu {
    let free = freeDisks.map { disk in
      let isSmall = disk.bytes < BoxStatus.DataDisk.minimumBytes
      return Self.item(
        "format", disk.path, tr("Format \(disk.summary(isShort: isSmall))"),
        disabledReason: isSmall ? tr("needs 1 GiB") : nil)
    }
    let none = Self.item("format", "", tr("Format a disk"), disabledReason: tr("the box has no unused one"))
    let used = status.dataDisks.map { Self.item("remove", $0.mount, tr("Erase and remove \($0.summary)")) }
    return Menu(tr("Data disks"), (free.isEmpty ? [none] : free) + used + [Menu.Item("back", tr("Back"))])
  }

  mutating func chooseForDisk(_ action: ActionID, _ status: BoxStatus) -> [Effect<Message>] {
    let words = action.rawValue.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
    let (word, path) = (words[1], words[2])
    func confirm(_ lines: [String], _ button: String, _ action: BoxAction) {
      let dialog = Dialog(tr("Erase \(path)?"), body: lines.map { [Span($0)] }, confirm: button, typedName: "erase")
      page = .confirmation(dialog, action)
    }
    if word == "remove" {
      confirm([tr("Everything on its data disk is lost.")], tr("Erase"), .removeDataDisk(mount: path))
      return []
    }
    let disks = status.disks ?? freeDisks
    guard let disk = disks.first(where: { $0.path == path }) else { return [] }
    // Another disk can get the path while the dialog is open.
    let name = disk.uniqueName(among: disks)
    let loss = tr("Everything on \(disk.summary()) is lost.")
    switch word {
    case "boot": return perform(.bootInstalled(disk: path))
    case "format": page = .form(.dataDisk(name ?? path, title: tr("Format \(disk.summary())"), status))
    case "erase": confirm([loss], tr("Erase"), .erase(disk: name ?? path))
    default:
      let lines = [loss] + (name.map { [tr("Its name in box.yaml: \($0)")] } ?? [])
      confirm(lines, tr("Erase and install"), .install(disk: name ?? path))
    }
    return []
  }
}

extension BoxStatus.Disk {
  /// Why the installer does not take it.
  fileprivate var blocker: String? {
    isLargeEnough ? missingDriver.map { tr("cannot boot: needs \($0)") } : tr("needs 18 GiB")
  }

  /// The model comes last, where a narrow screen cuts the line.
  ///
  /// - Parameter isShort: leaves out serial number and model.
  func summary(isShort: Bool = false) -> String {
    let state =
      switch contents {
      case .empty: tr("empty")
      case .used: tr("has data")
      case .installed: tr("has Easel")
      }
    let identity = isShort ? [] : [serial.isEmpty ? "" : tr("S/N \(serial)"), String(model.prefix(20)).trimmed]
    let facts = ["\(Words.bytes(bytes)) \(bus)".trimmed, state] + identity
    return "\(path) (\(facts.filter { !$0.isEmpty }.joined(separator: ", ")))"
  }
}

extension BoxStatus.DataDisk {
  var summary: String { serial.isEmpty ? mount : tr("\(mount) (S/N \(serial))") }
}
