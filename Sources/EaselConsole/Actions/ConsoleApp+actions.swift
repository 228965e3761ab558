internal import EaselModel
internal import EaselTerminal

/// The actions of the current screen and of its subject: keys, hints and the palette.
extension ConsoleApp {
  /// The keys of the current screen and of its subject.
  var ownKeys: KeyMap { book.own(top.keyMap.name, subject: top.subject?.kind) }

  /// The enabled keys, with the global ones.
  var keys: KeyMap {
    let map = book.effective(top.keyMap.name, subject: top.subject?.kind)
    return environment.isReadOnly ? map.readOnly : map
  }

  /// The hints of the keys with an effect in the current state. Global keys are always included.
  var offeredHints: [KeyHint] {
    let top = top
    let subject = top.subject
    guard let subject, let site = feed?.view else {
      return keys.hints(top.hint) { offers($0, on: subject) }
    }
    let screenKeys = book[top.keyMap.name]
    return keys.hints { action in
      top.hint(action) ?? ObjectActions.hint(action, for: subject, site)
    } where: { action in
      (!screenKeys.has(action) || top.offers(action)) && applies(action, to: subject, site)
    }
  }

  /// Whether an action of the current screen has an effect now.
  func offers(_ action: ActionID) -> Bool { offers(action, on: top.subject) }

  private func offers(_ action: ActionID, on subject: Subject?) -> Bool {
    if isOfScreen(action), !top.offers(action) { return false }
    guard let subject, let site = feed?.view else { return Shortcut.named(action)?.applies(to: subject) ?? true }
    return applies(action, to: subject, site)
  }

  private func applies(_ action: ActionID, to subject: Subject, _ site: SiteView) -> Bool {
    guard isOfObject(action, subject) else { return Shortcut.named(action)?.applies(to: subject) ?? true }
    return ObjectActions.applies(action, to: subject, site) && ActionRefusal(action, on: subject, site) == nil
  }

  private func isOfScreen(_ action: ActionID) -> Bool { book[top.keyMap.name].has(action) }

  private func isOfObject(_ action: ActionID, _ subject: Subject?) -> Bool {
    ObjectActions.keyMap(of: subject?.kind)?.has(action) == true
  }

  /// Says so if the user's role does not allow an action.
  mutating func refuses(_ action: ActionID, on subject: Subject?) -> Bool {
    var surroundings = surroundings
    surroundings.subject = subject
    guard let refusal = surroundings.refusal(of: action) else { return false }
    note = (refusal, true)
    return true
  }

  /// Runs an action of a key or of a menu.
  mutating func perform(_ action: ActionID) -> [ConsoleEffect] {
    let number = stack[stack.count - 1].number
    let surroundings = surroundings
    if let other = UnselectedAction(action) {
      return run(ObjectActions.requests(other.action, on: other.subject, surroundings), from: number)
    }
    if let subject = top.subject, isOfObject(action, subject), !isOfScreen(action) {
      return run(ObjectActions.requests(action, on: subject, marked: marks, surroundings), from: number)
    }
    if let shortcut = Shortcut.named(action) {
      return run(shortcut.requests(for: top.subject, surroundings), from: number)
    }
    if action == "form.browse" {
      guard let field = top.plainForm?.focused, let use = field.path else { return [] }
      return open(FilePicker(use, title: field.label) { [.fill($0)] })
    }
    if !isOfScreen(action), let effects = global(action) { return effects }
    return run(top.perform(action, surroundings), from: number)
  }

  private var marks: Set<String> { top.plainList?.table.marked ?? [] }

  /// All actions in their groups, also those without a key.
  var palette: Menu {
    let surroundings = surroundings
    let keys = book.effective(top.keyMap.name, subject: top.subject?.kind)
    let entries = (objectEntries + pageEntries).sorted { a, b in
      (a.group, a.group.rank(of: a.binding.action)) < (b.group, b.group.rank(of: b.binding.action))
    }
    let items = entries.map { entry in
      let action = entry.binding.action
      var item = Menu.Item(
        action, entry.binding.help, key: keys.keys(for: action).first,
        disabledReason: surroundings.blocker(of: entry.binding) ?? entry.refusal?.reason)
      item.group = entry.group.title
      item.isDestructive = entry.group == .destructive
      return item
    }
    return .palette(
      paletteTitle, items, fallbacks: top.isFlow ? [] : otherActions, placeholder: tr("type to filter"),
      noMatch: tr("no action matches"))
  }

  /// The actions of clusters that are not selected, and those that the site has on other pages.
  private var otherActions: [Menu.Item] {
    let surroundings = surroundings
    let hasCluster = [.cluster, .machine].contains(top.subject?.kind)
    let ofClusters = hasCluster ? [] : UnselectedAction.items(surroundings)
    guard environment.commandLine != nil, environment.hasSite, !environment.isStartPage else { return ofClusters }
    let ofSite = Shortcut.all.map(\.binding).filter { $0.action.rawValue.hasPrefix("site.") }
    return ofClusters
      + ofSite.map { binding in
        var item = Menu.Item(binding.action, binding.help, disabledReason: surroundings.blocker(of: binding))
        item.group = ActionGroup.site.title
        return item
      }
  }

  private struct PaletteEntry {
    let binding: Binding
    let group: ActionGroup
    var refusal: ActionRefusal?
  }

  private var objectEntries: [PaletteEntry] {
    guard let subject = top.subject, let site = feed?.view, let map = ObjectActions.keyMap(of: subject.kind) else {
      return []
    }
    return map.bindings.filter { ObjectActions.applies($0.action, to: subject, site) }.map {
      PaletteEntry(binding: $0, group: ActionGroup(of: $0), refusal: ActionRefusal($0.action, on: subject, site))
    }
  }

  private var pageEntries: [PaletteEntry] {
    let subject = top.subject
    var bindings = FormKeys.of(book[top.keyMap.name], top).bindings.filter { binding in
      !["open", "tab.", "list."].contains(where: binding.action.rawValue.hasPrefix)
        && !isOfObject(binding.action, subject) && offers(binding.action)
    }
    if environment.commandLine != nil, !environment.isStartPage, !top.isFlow {
      // Nobody should have to know on which page an action of the whole site is.
      let ofSite = environment.hasSite ? Shortcut.all.filter { $0.screens.contains("overview") }.map(\.binding) : []
      bindings += ofSite.filter { !isOfScreen($0.action) }
      bindings.append(Binding("verbs", [], tr("All commands ...")))
    }
    bindings.append(Binding("help", [], tr("Help")))
    return bindings.map { binding in
      // The sites of a fleet are not objects of this site, so their screens list their actions.
      let group = ActionGroup(of: binding)
      return PaletteEntry(
        binding: binding,
        group: group == .destructive || binding.action.kind == .membership
          ? group : binding.action.rawValue.hasPrefix("site.") ? .site : .page)
    }
  }

  private var paletteTitle: String {
    guard let subject = top.subject else { return tr("Actions") }
    let name =
      marks.isEmpty || subject.kind == .profile
      ? subject.name : abridged(marks.sorted(by: NaturalOrder.precedes), limit: 3)
    guard subject.kind == .machine, let site = feed?.view, let cluster = subject.cluster(in: site) else {
      return tr("Actions on \(name)")
    }
    return tr("Actions on \(name) and the cluster \(cluster.name)")
  }
}
