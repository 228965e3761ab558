internal import EaselEngine
internal import EaselModel
internal import EaselSimulation
internal import EaselSiteAPI
internal import EaselTerminal

/// The plan of changes before they are confirmed, from the engine's own preview. Cancel has the focus; destructive
/// changes ask for a name.
struct PlanScreen: ConsoleScreen {
  private(set) var changes: ChangeSet
  let title: String
  let tab: RootTab
  private let confirm: String
  /// A name to type, regardless of the plan.
  private let ownName: String?
  /// A text above the plan, for example what is lost.
  private let preface: [[Span]]
  /// Creates the page again from the current state; nil if its object no longer exists.
  private let remake: (@Sendable (SiteView) -> (any ConsoleScreen)?)?
  private var plans: Result<[PlanPreview], EaselError>?
  private var refusal: Refusal?
  /// Whether a missing window opens its form at once. After that form, it is only offered.
  private var asksForWindow = true
  /// The site while the plan is being made; then the state that the plan depends on.
  private var basis: SiteView?
  private var premises: [Premise] = []
  /// Why the plan is stale.
  private var stale: Premise.Change?
  /// The definition that the change is based on.
  private var before: Cluster.Spec?
  private var lines: [[Span]] = []
  private var pager = PagerState(wraps: true)
  private var wide: WidePlan?
  private var name = TextField()
  /// What is still being typed of a name while its plan has become stale: these letters are no commands.
  private var unheard: Substring = ""
  /// The number of names typed so far.
  private var namesTyped = 0
  private var isSubmitted = false

  /// The next name to type; nil if a button is enough or there is nothing to confirm.
  var typed: String? { names.indices.contains(namesTyped) ? names[namesTyped] : nil }
  /// Whether this is the last name.
  var isLastName: Bool { namesTyped + 1 >= names.count }

  private var names: [String] {
    if isDead { return [] }
    if let ownName { return [ownName] }
    if case .success(let plans) = plans { return changes.namesToType(for: plans) }
    return changes.namesToType(for: [])
  }

  /// Whether it was refused or is stale and cannot be confirmed.
  private var isDead: Bool { refusal != nil || stale != nil }

  private enum Focus { case name, cancel, confirm }
  private var focus: Focus

  init(
    _ intent: Intent, title: String, confirm: String, tab: RootTab, typedName: String? = nil, preface: [[Span]] = [],
    remake: (@Sendable (SiteView) -> (any ConsoleScreen)?)? = nil
  ) {
    self.init(
      ChangeSet(intent), title: title, confirm: confirm, tab: tab, typedName: typedName, preface: preface,
      remake: remake)
  }

  init(
    _ changes: ChangeSet, title: String, confirm: String, tab: RootTab, typedName: String? = nil,
    preface: [[Span]] = [], remake: (@Sendable (SiteView) -> (any ConsoleScreen)?)? = nil
  ) {
    self.changes = changes
    self.title = title
    self.confirm = confirm
    self.tab = tab
    self.preface = preface
    self.remake = remake
    ownName = typedName
    focus = typedName == nil && changes.namesToType(for: []).isEmpty ? .cancel : .name
  }

  var keyMap: KeyMap { Self.keys }
  var isFlow: Bool { true }
  var isTyping: Bool { focus == .name || !unheard.isEmpty }

  static let keys = KeyMap(
    "plan",
    [
      Binding(
        "open", [.enter, .space], tr("Press the focused button"), hint: tr("press"), group: tr("Plan")),
      Binding("tab.next", [.tab, .right], tr("Next button"), hint: tr("choose"), group: tr("Plan")),
      Binding("tab.previous", [.backTab, .left], tr("Previous button"), group: tr("Plan")),
      Binding(
        "plan.again", [.character("r")], tr("Refresh the plan for the current state"), hint: tr("refresh"),
        group: tr("Plan")),
      Binding(
        "plan.schedule", [.character("&")], tr("Choose when: now, in a window or after approval"), hint: tr("when"),
        group: tr("Plan")),
      Binding(
        "plan.steps", [.character("*")], tr("Show the steps of each task on each host"), hint: tr("steps"),
        group: tr("Plan")),
      Binding("plan.compare", [.character("=")], tr("Compare with the current definition"), group: tr("Plan")),
      Binding("plan.pager", [.character("p")], tr("Open the plan in $PAGER"), group: tr("Plan")),
      Binding("plan.copy", [.character("y")], tr("Copy the plan"), group: tr("Plan")),
      Binding(
        "plan.command", [.character("$")], tr("Show the command that does the same"), hint: tr("as command"),
        group: tr("Plan")),
    ])

  var timings: [[PlanPreview.Timing]] {
    if case .success(let plans) = plans, refusal == nil { plans.map(\.timing) } else { [] }
  }

  func offers(_ action: ActionID) -> Bool {
    if action == "plan.steps", case .failure = plans { return false }
    return action == "plan.schedule" ? isSchedulable : action != "plan.again" || isOutdated
  }

  private var isSchedulable: Bool {
    guard case .success(let plans) = plans else { return changes.intents.first?.schedule != nil }
    return changes.file == nil && plans.allSatisfy { $0.operation?.isSchedulable == true && $0.settings == nil }
  }

  private func replanning(asksForWindow: Bool = false, _ change: (Intent) -> Intent) -> [Request] {
    var changes = changes
    changes.intents = changes.intents.map(change)
    // A page that is made anew would forget the schedule.
    let remake = changes.intents.first?.schedule == nil ? remake : nil
    var screen = PlanScreen(
      changes, title: title, confirm: confirm, tab: tab, typedName: ownName, preface: preface, remake: remake)
    screen.asksForWindow = asksForWindow
    return [.replace(screen)]
  }

  /// Whether refreshing the plan can change it.
  private var isOutdated: Bool { stale?.isFinal == false || refusal != nil }

  mutating func refresh(_ surroundings: Surroundings) {
    guard stale == nil, !isSubmitted, refusal == nil, let site = surroundings.site,
      var change = premises.lazy.compactMap({ $0.change(in: site) }).first
    else { return }
    if focus == .name, let typed, typed.hasPrefix(name.text) { unheard = typed.dropFirst(name.text.count) }
    // The file may contain other changes.
    if changes.file != nil { change.isFinal = false }
    stale = change
    focus = .cancel
    lines = compose(surroundings)
    pager.top = 0
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    guard plans == nil, basis == nil, let view = surroundings.site else { return [] }
    basis = view
    if case .changeCluster(let name, _, let expecting, _)? = changes.only?.unscheduled,
      let cluster = view.cluster(name),
      expecting == nil || expecting == cluster.metadata.generation
    {
      before = cluster.spec
    }
    return [changes.plan(detailed: false)]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .plans(let planned):
      let result = planned.map(\.plans)
      plans = result
      if case .success(let planned) = planned { changes.complete(planned.changes.intents) }
      if let basis, case .success(let plans) = result {
        premises = zip(changes.intents, plans).map { Premise($0, hosts: $1.hosts, in: basis) }
      }
      basis = nil
      if case .failure(let error) = result { return refuse(error, surroundings) }
      focus = typed == nil ? .cancel : .name
      refresh(surroundings)
    case .refused(let error) where error.is(.conflict) && changes.file == nil:
      // Another change was stored before the news of it arrived.
      let name = premises.lazy.compactMap(\.clusterName).first ?? ""
      stale = Premise.Change(words: tr("the definition of \(name) was changed by someone else"))
      isSubmitted = false
      focus = .cancel
      pager.top = 0
    case .refused(let error): return refuse(error, surroundings)
    case .returned: return perform("plan.again", surroundings)
    default: return []
    }
    lines = compose(surroundings)
    return []
  }

  private mutating func refuse(_ error: EaselError, _ surroundings: Surroundings) -> [Request] {
    refusal = Refusal(error, surroundings)
    isSubmitted = false
    focus = .cancel
    pager.top = 0
    lines = compose(surroundings)
    guard asksForWindow, error.is(.noWindow), refusal?.remedies.count == 1 else { return [] }
    return [.say(tr("\(error.message): set one, and the plan follows"), isProblem: false)]
      + perform("open", surroundings)
  }

  private mutating func compose(_ surroundings: Surroundings) -> [[Span]] {
    var lines = preface
    if case .success(let plans) = plans, plans.count == 1 { lines = PlanLines.head(plans[0]) + preface }
    if let stale {
      let why = tr("This plan is stale: \(stale.words).")
      let next =
        stale.isFinal
        ? tr("There is nothing left to plan.") : tr("It no longer applies. Refresh the plan with r.")
      lines = [[Span(why, .warning)], [Span("  " + (stale.advice ?? next))], []] + lines
    }
    if let refusal { lines = refusal.lines + (lines.isEmpty ? [] : [[]]) + lines }
    guard case .success(let plans) = plans else { return lines }
    for (number, plan) in plans.enumerated() {
      let learnt = surroundings.site.map { LearntTimes(plan.operation, in: $0.snapshot.operations) }
      if plans.count > 1 {
        lines += [[Span(tr("Change \(number + 1) of \(plans.count)"), .muted)]] + PlanLines.head(plan)
      }
      // Imports may come before it.
      if number == plans.count - 1, plans.firstIndex(where: { !$0.steps.isEmpty }) == number {
        wide = WidePlan(plan, head: lines, learnt: learnt)
      }
      lines += PlanLines.lines(plan, learnt: learnt)
      if number < plans.count - 1, lines.last?.isEmpty == false { lines.append([]) }
    }
    return lines
  }

  private var mayConfirm: Bool { awaitsConfirmation && isLastName && (typed == nil || name.text == typed) }

  /// Whether it can be confirmed, for linear mode.
  var awaitsConfirmation: Bool {
    guard case .success = plans else { return false }
    return !isSubmitted && !isDead
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if let next = unheard.popFirst(), key.typed == next { return [] }
    unheard = ""
    if refusal?.handle(key) == true { return [] }
    if focus == .name {
      switch key {
      case .enter where mayConfirm, .down where mayConfirm, .tab where mayConfirm: focus = .confirm
      case .enter where !isLastName && name.text == typed:
        namesTyped += 1
        name = TextField()
      case .enter where !name.text.isEmpty && name.text != typed:
        return [.say(tr("the name does not match: type \(typed ?? ""), or press Esc"), isProblem: true)]
      case .tab, .down, .enter: focus = .cancel
      case .backTab: focus = mayConfirm ? .confirm : .cancel
      case .pageDown, .pageUp: _ = scroll(key)
      case .escape: return nil
      default: return name.handle(key) ? [] : nil
      }
      return []
    }
    return scroll(key) ? [] : nil
  }

  private mutating func scroll(_ key: Key) -> Bool {
    wide?.scroll(key)
    return pager.handle(key)
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if let requests = refusal?.perform(action, surroundings) { return requests }
    switch action {
    case "tab.next", "tab.previous":
      switch focus {
      case .cancel: focus = mayConfirm ? .confirm : typed == nil ? .cancel : .name
      case .confirm: focus = typed == nil ? .cancel : .name
      case .name: focus = .cancel
      }
    case "open":
      if focus == .cancel { return [.back] }
      guard focus == .confirm, mayConfirm else { return [] }
      isSubmitted = true
      return [.submit(changes)]
    case "plan.again":
      guard isOutdated, let site = surroundings.site else {
        return [.say(stale?.advice ?? tr("this plan is up to date"), isProblem: false)]
      }
      if let again = remake?(site) { return [.replace(again)] }
      if !preface.isEmpty, case .changeCluster(let name, _, let expecting?, _)? = changes.only?.unscheduled,
        expecting != site.cluster(name)?.metadata.generation
      {
        // The text above the plan has the old values of the earlier definition.
        return [
          .back,
          .say(tr("\(name) was changed meanwhile: plan again to compare its values with yours"), isProblem: true),
        ]
      }
      return replanning { $0.unscheduled.onto(site, from: before).at($0.schedule) }
    case "plan.schedule":
      guard isSchedulable else {
        return [.say(tr("this change cannot wait for a window or an approval"), isProblem: false)]
      }
      let items = [
        Menu.Item("plan.now", tr("now"), key: .character("n")),
        Menu.Item("plan.window", tr("in the cluster's windows"), key: .character("w")),
        Menu.Item("plan.approval", tr("after an approval"), key: .character("a")),
      ]
      return [
        .menu(
          Menu(
            tr("Nodes are changed"), items,
            current: ActionID(rawValue: "plan.\(changes.intents.first?.schedule?.rawValue ?? "now")")))
      ]
    case "plan.now": return replanning { $0.at(nil) }
    case "plan.window": return replanning(asksForWindow: true) { $0.at(.window) }
    case "plan.approval": return replanning { $0.at(.approval) }
    case "plan.steps":
      guard case .success(let plans) = plans, plans.contains(where: { !$0.steps.isEmpty }) else {
        return [.say(tr("there are no steps to open"), isProblem: false)]
      }
      return [.open(PlanStepsScreen(changes, plans))]
    case "plan.compare":
      return compare(surroundings)
    case "plan.pager":
      return External.show(lines.map(\.plainText).joined(separator: "\n"), named: "plan.txt", surroundings)
    case "plan.copy":
      return External.copy(lines.map(\.plainText).joined(separator: "\n"))
    case "plan.command":
      let command = CommandText.text(
        changes, site: surroundings.site?.snapshot, definition: surroundings.files.definition)
      return command.contains(where: \.isNewline)
        ? [.open(TextScreen(command, title: tr("The command that does the same"), tab: tab))]
        : [.say("$ " + command, isProblem: false)]
    default: return compare(chosen: action, surroundings)
    }
    return []
  }

  mutating func paste(_ text: String) { if focus == .name { name.insert(text) } }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    if let refusal { return refusal.draw(lines, &pager, on: canvas) }
    let footer = typed == nil ? 2 : 3
    let text = canvas.part(Rect(x: 1, width: canvas.width - 1, height: max(0, canvas.height - footer)))
    if plans == nil {
      text.text(tr("Making the plan ..."), .muted)
    }
    let belowWide = stale == nil && WidePlan.fits(text) ? wide?.draw(&pager, on: text) : nil
    if belowWide == nil { Pager(lines).draw(&pager, on: text) }
    let below = belowWide ?? pager.linesBelow
    let bottom = canvas.part(Rect(x: 1, y: text.height, width: canvas.width - 1, height: canvas.height - text.height))
    if bottom.height > 1 {
      bottom.rule(y: 0)
      let more = tr(below, one: " \(below) more line: PgDn ", other: " \(below) more lines: PgDn ")
      if below > 0 { bottom.text(more, x: max(0, bottom.width - CellText.width(of: more) - 2), .accent) }
    }
    if let typed, bottom.height > 2 {
      let place = names.count > 1 ? " (\(namesTyped + 1)/\(names.count))" : ""
      let end = bottom.text(tr("Type \(typed) to confirm: ") + place, y: 1, .heading, width: bottom.width * 2 / 3)
      name.draw(x: end, y: 1, width: max(0, min(40, bottom.width - end)), hasFocus: focus == .name, on: bottom)
    }
    let y = bottom.height - 1
    let cancel = focus == .cancel
    let end = bottom.text(cancel ? tr("> Cancel <") : tr("[ Cancel ]"), y: y, cancel ? .selection : .plain)
    if isDead { return }
    let on = focus == .confirm
    let word = isSubmitted ? tr("submitting ...") : confirm
    bottom.text(
      on ? "> \(word) <" : "[ \(word) ]", x: end + 2, y: y, !mayConfirm ? .disabled : on ? .selection : .plain)
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    (plans == nil ? [[Span(tr("Making the plan ..."))]] : lines).map { PlainLine($0.plainText) }
      + (refusal?.choices ?? [])
  }

  mutating func select(_ row: Int, _ surroundings: Surroundings) { refusal?.selected = row }
}
