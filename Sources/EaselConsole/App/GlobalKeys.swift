internal import EaselModel
internal import EaselTerminal
internal import Synchronization

/// The global keys, the movement keys, and all key maps with the user's changes.
struct KeyBook: Sendable {
  private var maps: [String: KeyMap]
  /// By screen, the keys that the user has given to its actions. A global action does not have them there.
  private var shadowed: [String: [Key]] = [:]
  private var changed: Set<ActionID> = []
  /// The errors in the user's key file, for the message line.
  private(set) var problems: [String] = []

  static let move = KeyMap(
    "move",
    [
      Binding("move.up", [.up, .character("k")], tr("Up"), group: tr("Move")),
      Binding("move.down", [.down, .character("j")], tr("Down"), group: tr("Move")),
      Binding("move.page-up", [.pageUp], tr("Page up"), group: tr("Move")),
      Binding("move.page-down", [.pageDown], tr("Page down"), group: tr("Move")),
      Binding("move.top", [.home, .character("g")], tr("First row"), group: tr("Move")),
      Binding("move.bottom", [.end, .character("G")], tr("Last row"), group: tr("Move")),
      Binding("move.left", [.left, .character("h")], tr("Left: collapse, or back"), group: tr("Move")),
      Binding("move.right", [.right, .character("l")], tr("Right: expand, or open"), group: tr("Move")),
    ])

  static let global = KeyMap(
    "global",
    [
      Binding("open", [.enter], tr("Open what is selected"), group: tr("Go")),
      Binding("back", [.escape, .backspace], tr("Back"), group: tr("Go")),
      Binding("leave", [.character("q")], tr("Back; twice on a main tab, quit"), group: tr("Go")),
      Binding("history.back", [.character("[")], tr("Back in the history"), group: tr("Go")),
      Binding("history.forward", [.character("]")], tr("Forward in the history"), group: tr("Go")),
      Binding("tab.next", [.tab], tr("Next tab"), group: tr("Go")),
      Binding("tab.previous", [.backTab], tr("Previous tab"), group: tr("Go")),
      Binding(
        "actions", [.character("a")], tr("All actions of the selection and the page"), hint: tr("actions"),
        group: tr("Console")),
      Binding(
        "command", [.character(":")], tr("Command line: open any page, run any action"), hint: tr("go to"),
        group: tr("Console")),
      Binding(
        "help", [.character("?"), .function(1)], tr("Help for this screen"), hint: tr("help"), group: tr("Console")),
      Binding("commands", [.character("@")], tr("This session's changes, as commands"), group: tr("Console")),
      Binding("mouse", [.character("M")], tr("Mouse on or off"), group: tr("Console")),
      Binding("copy", [.character("Y")], tr("Copy this page to the clipboard"), group: tr("Console")),
      Binding(
        "quit", [.character("Q")], tr("Quit; running operations continue"), hint: tr("quit"), group: tr("Console")),
    ])

  /// - Parameters:
  ///   - changes: action names with their key names, from the user's file.
  ///   - found: errors in the file itself.
  init(changes: [String: [String]] = [:], problems found: [String] = []) {
    maps = [:]
    problems = found
    for map in [Self.move, Self.global] + Self.screens { maps[map.name] = map }
    var changes = changes
    // Its earlier name.
    if let keys = changes.removeValue(forKey: "cluster.menu"), keys != ["a"] {
      changes["actions"] = changes["actions"] ?? keys
    }
    for (action, names) in changes.sorted(by: { $0.key < $1.key }) {
      let keys = names.compactMap { Key(name: $0) }
      if keys.count != names.count {
        let unknown = names.filter { Key(name: $0) == nil }.joined(separator: ", ")
        problems.append(tr("keys: \(action): \(unknown): no such key"))
        continue
      }
      var known = false
      for name in maps.keys where maps[name]?.rebind(ActionID(rawValue: action), to: keys) == true { known = true }
      if !known { problems.append(tr("keys: unknown action \(action)")) }
    }
    yieldDefaults(to: Set(changes.keys.map(ActionID.init(rawValue:))))
    for map in maps.values.sorted(by: { $0.name < $1.name }) {
      // The list and the page of an object always have its keys too.
      let kind = changed.isEmpty ? nil : ObjectActions.kinds.first { map.name.hasPrefix($0.rawValue.lowercased()) }
      // In the list of profiles, one key serves both comparisons.
      let keys = effective(map.name, subject: kind).filtered { $0 != "profile.previous" || !map.has("profile.compare") }
      problems += keys.problems.map { "keys: \($0)" }
    }
    problems += movementConflicts
  }

  /// A key that the user has given to an action is taken from the one that has it by default, so a file outlasts changes of the defaults.
  private mutating func yieldDefaults(to changed: Set<ActionID>) {
    guard !changed.isEmpty else { return }
    self.changed = changed
    func claimed(in name: String) -> [Key] {
      self[name].bindings.filter { changed.contains($0.action) }.flatMap(\.keys)
    }
    let everywhere = claimed(in: "global")
    for name in maps.keys where name != "move" {
      let taken = claimed(in: name) + everywhere
      for binding in self[name].bindings where !changed.contains(binding.action) {
        _ = maps[name]?.rebind(binding.action, to: binding.keys.filter { !taken.contains($0) })
      }
      shadowed[name] = claimed(in: name)
    }
  }

  /// Keys that the user assigned to a movement override a screen's default.
  private var movementConflicts: [String] {
    var found: [String] = []
    for name in maps.keys.sorted() where name != "move" {
      let standard = ([Self.global] + Self.screens).first { $0.name == name } ?? KeyMap(name, [])
      for binding in self[name].bindings {
        for key in binding.keys {
          guard let move = self["move"].action(for: key) else { continue }
          let isByDefault = standard.keys(for: binding.action).contains(key) && Self.move.keys(for: move).contains(key)
          if !isByDefault {
            found.append("keys: \(KeyProblem.conflict(map: name, key: key, binding.action, move))")
          }
        }
      }
    }
    return found
  }

  /// The key maps of all objects and screens, for help, remapping and the conflict check.
  static let screens = ObjectActions.keyMaps + pages

  private static let pages: [KeyMap] = [
    OverviewScreen.keys, ClustersScreen.keys, ClusterDetailScreen.keys, HostsScreen.keys, HostDetailScreen.keys,
    HostDetailScreen.logKeys,
    OperationsScreen.keys, OperationDetailScreen.keys, LogScreen.keys, AddOnLogScreen.keys, ObjectTreeScreen.keys,
    DiagnosisScreen.keys, InviteScreen.keys,
    EventsScreen.keys,
    AuditScreen.keys,
    ProfilesScreen.keys, ProfileDetailScreen.keys, ProfileFolderScreen.keys, AccountsScreen.keys, StartScreen.keys,
    PlanScreen.keys,
    FormKeys.keys, HelpScreen.keys,
    CommandLogScreen.keys,
    SettingsScreen.keys, ThemeScreen.keys, ContentScreen.keys, ContentFilesScreen.keys, CompareScreen.keys,
    CompareScreen.changeKeys, EditScreen.keys, ApplyScreen.keys, PlanStepsScreen.keys, TextScreen.keys,
    CommandScreen.keys, ReviewPage.keys, CommandListScreen.keys, FilePicker.keys, PodLogScreen.keys,
    ClusterSectionsScreen.keys,
    PodScreen.keys, FleetScreen.keys, SiteReportScreen.keys,
  ].map(Shortcut.adding)

  subscript(_ name: String) -> KeyMap { maps[name] ?? KeyMap(name, []) }

  /// What a text tells the user to press for an action, in whichever map it is. Without a key, that is its name after `:`.
  func label(of action: ActionID) -> String {
    let key = maps.keys.sorted().lazy.compactMap { self[$0].keys(for: action).first }.first
    return key?.label ?? ":\(action.rawValue.split(separator: ".").last ?? "")"
  }

  /// The keys of a screen and of its subject.
  func own(_ name: String, subject kind: Kind?) -> KeyMap { screenMaps(name, subject: kind).own }

  /// The keys of a screen and of its subject, then the global ones.
  func effective(_ name: String, subject kind: Kind? = nil) -> KeyMap { screenMaps(name, subject: kind).effective }

  private typealias ScreenMaps = (own: KeyMap, effective: KeyMap)

  /// They are kept, because each key press and each repaint asks for them.
  private func screenMaps(_ name: String, subject kind: Kind?) -> ScreenMaps {
    merged.maps.withLock { maps in
      if let known = maps[kind]?[name] { return known }
      let own = kind.map { merging(name, subject: $0) } ?? self[name]
      let made: ScreenMaps = (own, addingGlobals(to: own, name, subject: kind))
      maps[kind, default: [:]][name] = made
      return made
    }
  }

  private final class MergedMaps: Sendable {
    let maps = Mutex<[Kind?: [String: ScreenMaps]]>([:])
  }

  private let merged = MergedMaps()

  /// A key that both have is the screen's, unless the user has chosen it.
  private func merging(_ name: String, subject kind: Kind) -> KeyMap {
    guard let object = ObjectActions.keyMap(of: kind)?.name else { return self[name] }
    func yielding(_ bindings: [Binding], to taken: [Key]) -> [Binding] {
      bindings.map { binding in
        var binding = binding
        if binding.keys.contains(where: taken.contains), !changed.contains(binding.action) {
          binding.keys.removeAll(where: taken.contains)
        }
        return binding
      }
    }
    let screen = self[name]
    var bindings = yielding(screen.bindings, to: shadowed[object] ?? [])
    let added = yielding(self[object].bindings.filter { !screen.has($0.action) }, to: bindings.flatMap(\.keys))
    // The hints for an object matter more than those for its list.
    bindings.insert(contentsOf: added, at: bindings.firstIndex { $0.action == "list.filter" } ?? bindings.endIndex)
    return KeyMap(name, bindings)
  }

  private func addingGlobals(to own: KeyMap, _ name: String, subject kind: Kind?) -> KeyMap {
    if name == "global" || name == "move" { return self[name] }
    let claimed = (shadowed[name] ?? []) + (ObjectActions.keyMap(of: kind).flatMap { shadowed[$0.name] } ?? [])
    let defaults = claimed.filter { self["global"].action(for: $0).map(changed.contains) == false }
    return own.followed(by: defaults.reduce(self["global"]) { $0.without($1) })
  }

  /// The standard form of a movement key.
  func movement(_ key: Key) -> Key? {
    switch self["move"].action(for: key) {
    case "move.up": .up
    case "move.down": .down
    case "move.page-up": .pageUp
    case "move.page-down": .pageDown
    case "move.top": .home
    case "move.bottom": .end
    case "move.left": .left
    case "move.right": .right
    default: nil
    }
  }
}

extension KeyBook {
  /// A key file with all actions and their keys, commented out.
  var file: String {
    var lines = [tr("# Keys of the console: ACTION = KEY KEY. An action without a key is disabled."), ""]
    var seen: Set<String> = []
    for map in [Self.move, Self.global] + Self.screens {
      lines.append("# \(map.name)")
      for binding in map.bindings where seen.insert(binding.action.rawValue).inserted {
        lines.append("# \(binding.action.rawValue) = \(binding.keys.map(\.name).joined(separator: " "))")
      }
      lines.append("")
    }
    return lines.joined(separator: "\n")
  }
}
