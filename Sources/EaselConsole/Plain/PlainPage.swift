internal import EaselTerminal

/// The last printed part of a page, and the numbers of its rows.
struct PlainPage {
  /// Lines per part: a few seconds at 9600 baud.
  static let length = 50

  /// The screen, tab and step of the page.
  struct Place: Equatable {
    var screen: Int
    var tab: Int?
    var step: String?
  }

  var place: Place?
  /// The first line of the part; nil for the start of the page.
  var first: Int?
  /// The printed lines.
  var body: [String] = []
  /// The lines without numbers, as returned by the screen.
  var texts: [String] = []
  /// The printed lines by number: a number refers to the printed row, even if rows have moved.
  var numbered: [Int: PlainLine] = [:]
  /// The number of numbered lines.
  var count = 0
}

extension String {
  /// Whether the input is a number, however large.
  var isDigits: Bool { allSatisfy { $0.isASCII && $0.isNumber } }
}

extension PlainConsole {
  func show(_ outcome: Outcome) {
    if case .said = outcome { return }
    TimeWords.$current.withValue(user.app.times) {
      if case .page = outcome { showPage(whole: true) } else { showPage(whole: false) }
    }
  }

  /// Moves to another part of the page.
  func turn(_ step: Int) -> Outcome {
    let count = TimeWords.$current.withValue(user.app.times) { currentLines().count }
    let first = start(of: count) + step * PlainPage.length
    guard first < count, first > -PlainPage.length, count > PlainPage.length else {
      say("  " + (step > 0 ? tr("this is the end of the page") : tr("this is the start of the page")))
      return .said
    }
    page.first = max(0, first)
    return .page
  }

  /// The current lines of the page.
  func currentLines() -> [PlainLine] {
    let app = user.app
    var screen = app.top
    return app.top.plainForm == nil ? screen.lines(app.surroundings) : []
  }

  private func start(of count: Int) -> Int {
    if let first = page.first, first < count { return first }
    return user.app.top.endsWithNewest ? max(0, count - PlainPage.length) : 0
  }

  private func showPage(whole: Bool) {
    let app = user.app
    if let asked = app.question { return show(asked) }
    if let menu = app.menu { return show(menu) }
    let place = PlainPage.Place(
      screen: app.stack[app.stack.count - 1].number, tab: app.tabs?.selected, step: app.top.flowStep)
    let isKnown = place == page.place
    let isNextStep = !isKnown && place.screen == page.place?.screen && place.tab == page.place?.tab
    if !isKnown { turnTo(place) }
    let before = page.body
    page.body = app.top.plainForm.map(lines(of:)) ?? list()
    let notes =
      (app.stale.map { ["  " + tr("WARNING: stale data: \($0.why)")] } ?? [])
      + (app.note.map { ["  " + ($0.isProblem ? tr("PROBLEM: \($0.text)") : $0.text)] } ?? [])
    if !whole, isKnown, let changed = changes(since: before) {
      let news = notes + (changed.isEmpty ? faults : changed)
      for text in news.isEmpty ? ["  " + tr("nothing has changed here")] : news { sayLines(text) }
      return
    }
    say("")
    say(tr("PAGE: \(head(app))"))
    if !whole, !before.isEmpty, app.top.plainForm == nil, let changed = changes(since: before) {
      let rest =
        changed.isEmpty
        ? tr("unchanged; Enter prints the whole page") : tr("the rest is unchanged; Enter prints the whole page")
      for text in notes + changed + ["  " + rest] { sayLines(text) }
      return
    }
    let intro = isNextStep && !(app.top is CommandScreen) ? nil : app.top.plainIntro.map { "  " + $0 }
    for text in notes + [intro].compactMap({ $0 }) + page.body { sayLines(text) }
    say("  " + tr("actions: \(actions(app))"))
  }

  /// The invalid fields, which prevent the form from continuing.
  private var faults: [String] {
    guard let form = user.app.top.plainForm else { return [] }
    return zip(form.fields, page.body).filter { $0.0.error != nil }.map(\.1)
  }

  /// Restores the printed state of a page after another one above it was closed.
  private func turnTo(_ place: PlainPage.Place) {
    let below = Set(user.app.stack.dropLast().map(\.number))
    left = (left + [page]).filter { page in page.place.map { below.contains($0.screen) || $0 == place } ?? false }
    page = left.last { $0.place == place } ?? PlainPage(place: place)
    left.removeAll { $0.place == place }
  }

  /// The new lines of the page; nil if most are new and the whole page should be printed.
  private func changes(since before: [String]) -> [String]? {
    guard before.count == page.body.count else { return nil }
    let changed = zip(before, page.body).filter { $0 != $1 }.map(\.1)
    return changed.count * 2 <= page.body.count || user.app.top.plainForm != nil ? changed : nil
  }

  private func sayLines(_ text: String) { for line in text.split(separator: "\n") { say(String(line)) } }

  private func head(_ app: ConsoleApp) -> String {
    var place: [String] = []
    if let site = app.surroundings.site {
      place.append(site.siteName)
      if site.isSimulated { place.append(tr("SIMULATED")) }
      place.append(Words.clockAndZone(site.now))
    }
    place.append(app.top.title)
    if let step = app.top.flowStep { place.append(step) }
    if let tabs = app.tabs, tabs.titles[tabs.selected] != app.top.title {
      place.append(tr("tab \(tabs.titles[tabs.selected])"))
    }
    return place.joined(separator: ", ")
  }

  private func show(_ asked: Question) {
    say("")
    say(tr("QUESTION: \(asked.dialog.title)"))
    for line in asked.dialog.body where !line.isEmpty { say("  " + line.plainText) }
    let (confirm, cancel) = (asked.dialog.confirm, asked.dialog.cancel)
    let how =
      asked.dialog.typedName.map { tr("type \($0) to confirm; anything else: \(cancel)") }
      ?? tr("yes: \(confirm); anything else: \(cancel)")
    say("  " + (asked.dialog.obstacle == nil ? how : tr("anything: \(cancel)")))
  }

  private func show(_ menu: Menu) {
    say("")
    say(tr("MENU: \(menu.title)"))
    for (number, item) in menu.items.enumerated() {
      if !item.group.isEmpty, number == 0 || menu.items[number - 1].group != item.group { say("  \(item.group):") }
      let name = item.action == menu.current ? item.label + ", " + tr("chosen") : item.label
      let label = item.disabledReason.map { tr("\(name) (not now: \($0))") } ?? name
      say("  \(number + 1). \(label)")
    }
    say("  " + tr("actions: \(tr("a number, back"))"))
  }

  /// The current part of the page, with numbered choices.
  private func list() -> [String] {
    let lines = currentLines()
    let first = start(of: lines.count)
    let end = min(lines.count, first + PlainPage.length)
    var number = lines[..<first].count { $0.choice != nil }
    page.count = lines[first...].count { $0.choice != nil } + number
    var said = state()
    page.texts = lines[first..<end].map(\.text)
    let isPlan = user.app.top is PlanScreen
    for (line, text) in zip(lines[first..<end], page.texts) {
      guard line.choice != nil else {
        // The number of a step is no choice.
        if !text.isEmpty { said.append("  " + (isPlan ? Self.step(text) : text)) }
        continue
      }
      number += 1
      page.numbered[number] = line
      said.append("  \(number). \(text)")
    }
    guard lines.count > PlainPage.length else { return said }
    let part = tr("\(first + 1) to \(end) of \(lines.count)")
    let ways = (end < lines.count ? [tr("more: next page")] : []) + (first > 0 ? [tr("less: previous page")] : [])
    return said + ["  " + ([part] + ways).joined(separator: ", ")]
  }

  /// A line that starts with a step number, written so that it is not read as a choice.
  private static func step(_ text: String) -> String {
    let rest = text.drop { $0 == " " }
    let digits = rest.prefix { $0.isASCII && $0.isNumber }
    guard !digits.isEmpty, rest.dropFirst(digits.count).hasPrefix(". ") else { return text }
    return tr("step \(String(digits)): \(String(rest.dropFirst(digits.count + 2)))")
  }

  /// Information that the lines do not contain.
  private func state() -> [String] {
    let top = user.app.top
    var said: [String] = []
    if let error = top.plainList?.filter.error { said.append("  " + tr("WRONG: \(error)")) }
    if let (text, shown, all) = top.plainFilter {
      said.append("  " + tr("filter \(text): \(shown) of \(all) shown; / without text shows all"))
    }
    if let table = top.plainList?.table, let column = table.sortColumn {
      said.append("  " + (table.ascending ? tr("sorted by \(column)") : tr("sorted by \(column), descending")))
    }
    return said
  }

  // Help

  /// The available commands in one line.
  private func actions(_ app: ConsoleApp) -> String {
    let leave = app.stack.count > 1 ? "back" : "quit"
    if let plan = app.top as? PlanScreen {
      let ahead = plan.awaitsConfirmation ? [plan.typed.map { tr("\($0) to confirm") } ?? tr("yes to confirm")] : []
      let remedies = page.count == 0 ? [] : [tr("a number opens")]
      return (ahead + remedies + planWords(app) + ["back"]).joined(separator: ", ")
    }
    if (app.top as? CommandScreen)?.review != nil { return tr("yes to confirm") + ", back" }
    guard app.top.plainForm == nil else {
      let words =
        (app.top.steps.hasPrevious ? ["previous"] : [])
        + (app.top.draft != nil && app.top.offers("form.clear") ? ["clear"] : [])
        + (app.top.plainForm?.fields.contains { $0.path != nil } == true ? ["browse"] : [])
      return ([tr("a number to fill in a field"), "next"] + words + ["again", leave]).joined(separator: ", ")
    }
    var words = page.count == 0 ? [] : [tr("a number opens")]
    if let enter = enterBinding { words.append("enter \(enter.hint)") }
    for binding in typedBindings where !binding.hint.isEmpty {
      guard let key = binding.keys.first(where: { $0.typed != nil }) else { continue }
      words.append(
        app.top.actsOnRow(binding.action) ? "\(key.label) N \(binding.hint)" : "\(key.label) \(binding.hint)")
    }
    if let tabs = app.tabs {
      let titles = tabs.titles.map { $0.lowercased() }.joined(separator: " ")
      words.append(tr("tabs \(titles)"))
    }
    if app.top is OperationDetailScreen || app.top.plainLog(after: nil) != nil { words.append("watch") }
    return (words + ["help", leave]).joined(separator: ", ")
  }

  /// How commands are typed here, and the actions of the page.
  func explain() -> Outcome {
    let app = user.app
    if app.question != nil || app.menu != nil { return .page }
    var rules: [String]
    if let plan = app.top as? PlanScreen {
      rules = [
        plan.awaitsConfirmation
          ? plan.typed.map { tr("\($0): confirm the plan; this cannot be undone") }
            ?? tr("yes: confirm this plan")
          : tr("this plan cannot be applied"),
        tr("back: cancel; nothing is changed"), tr("more, less: the next or previous part of a long page"),
        tr("save FILE: write the page to a file"),
      ]
      for word in planWords(app) { rules.append("\(word): \(binding(word)?.help ?? "")") }
    } else if app.top.plainForm != nil {
      rules = [
        tr("a number edits that field"),
        app.top.steps.hasPrevious ? tr("next continues, previous goes back a step") : tr("next continues"),
        tr("again prints the page again"),
      ]
      if app.top.draft != nil { rules.append(tr("clear empties the form; typed again, it restores your input")) }
      rules.append(app.top.draft == nil ? tr("back leaves") : tr("back leaves; your input is kept"))
    } else if app.environment.isStartPage {
      rules = [tr("a number creates that site"), tr("quit: leave Easel")]
    } else {
      rules = [
        tr("a number opens that row"),
        tr("a letter runs the action listed below; N stands for the number of a row: R 3"),
        tr(
          "words open a page or run an action: hosts, cluster edge, upgrade edge, filter TEXT, sort COLUMN, save FILE"),
        tr("more, less: the next or previous part of a long page; Enter prints the page again"),
      ]
      if app.top is OperationDetailScreen {
        rules.append(tr("watch: follow it until it ends; Enter stops"))
      }
      if app.top.plainLog(after: nil) != nil {
        rules.append(tr("watch: follow the log; Enter stops"))
      }
      if app.top.plainList?.hasMarks == true {
        rules.append(
          tr("mark 2 4: mark rows for the next letter without a number; unmark clears the marks"))
      }
    }
    for rule in rules { say("  " + rule) }
    guard app.top.plainForm == nil, !(app.top is PlanScreen), !app.environment.isStartPage else { return .said }
    if let enter = enterBinding { say("  enter: \(enter.help)") }
    for binding in typedBindings {
      guard let key = binding.keys.first(where: { $0.typed != nil }) else { continue }
      say("  \(key.label)\(app.top.actsOnRow(binding.action) ? " N" : ""): \(binding.help)")
    }
    return .said
  }
}
