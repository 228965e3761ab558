internal import EaselFleet
internal import EaselModel
internal import EaselSiteAPI
package import EaselTerminal

extension ConsoleApp {
  package mutating func draw(on canvas: Canvas) {
    TimeWords.$current.withValue(times) { drawFrame(on: canvas) }
  }

  private mutating func drawFrame(on canvas: Canvas) {
    regions.hints = []
    guard canvas.height > 3, canvas.width > 19 else { return drawSmall(on: canvas) }
    drawTop(on: canvas.part(Rect(width: canvas.width, height: 1)))
    let messages = messageLines(width: canvas.width)
    let reserved = canvas.height >= 16 ? max(1, messages.count) : messages.count
    let bottom = min(reserved + 1, canvas.height - (canvas.height > 7 ? 4 : 2))
    let surroundings = surroundings
    drawBody(on: drawChrome(on: canvas, height: canvas.height - bottom, surroundings), surroundings)
    for (index, message) in messages.prefix(bottom - 1).enumerated() {
      drawMessage(message, on: canvas.part(Rect(y: canvas.height - bottom + index, width: canvas.width, height: 1)))
    }
    if messages.count > bottom - 1, let last = messages.last {
      drawMessage(last, on: canvas.part(Rect(y: canvas.height - 1, width: canvas.width, height: 1)))
    } else {
      drawHints(on: canvas.part(Rect(y: canvas.height - 1, width: canvas.width, height: 1)))
    }
    // Keep the line of hints visible if there is space.
    let over = canvas.part(Rect(y: 1, width: canvas.width, height: canvas.height - (canvas.height > 9 ? 2 : 1)))
    if prompt.isOpen {
      let hasHints = canvas.height > 9
      prompt.draw(on: canvas.part(Rect(width: canvas.width, height: canvas.height - (hasHints ? 1 : 0))), surroundings)
      if hasHints {
        let last = canvas.part(Rect(y: canvas.height - 1, width: canvas.width, height: 1))
        last.fill()
        drawHints(on: last)
      }
      // Completions cover the message line, so stale data is reported above it.
      if let first = messages.first, case .stale = first {
        drawMessage(first, on: canvas.part(Rect(y: 1, width: canvas.width, height: 1)))
      }
    }
    // A long menu scrolls rather than hide that the data is stale.
    let staleRows = stale != nil && canvas.height > 9 ? bottom - 1 : 0
    let belowTabs = canvas.height >= 16 ? 1 : 0
    menu?.draw(on: over.part(Rect(y: belowTabs, width: over.width, height: over.height - staleRows - belowTabs)))
    question?.dialog.draw(on: over)
  }

  private mutating func drawBody(on canvas: Canvas, _ surroundings: Surroundings) {
    if feed == nil, stale == nil, let glance, var screen = top as? OverviewScreen {
      var surroundings = surroundings
      surroundings.site = glance.view
      return screen.draw(on: canvas, surroundings)
    }
    if feed == nil, environment.hasSite {
      let text = stale.map { tr("The site has not responded yet: \($0.why)") } ?? tr("Reading the site's state ...")
      _ = canvas.part(canvas.bounds.inset(horizontal: 2, vertical: min(1, canvas.height - 1))).paragraph(
        text, stale == nil ? .muted : .warning)
      return
    }
    top.draw(on: canvas, surroundings)
  }

  /// One or two lines: the most urgent problem, and how to quit.
  private func drawSmall(on canvas: Canvas) {
    let worst =
      feed?.view.attention.first.map { "! \($0.subject): \($0.text)" }
      ?? (stack[0].screen as? FleetScreen)?.feed.findings.first?.text
    let name = feed?.view.siteName ?? "Easel"
    canvas.text(worst ?? tr("\(name): nothing needs attention"), y: 0, worst == nil ? .ok : .warning)
    if canvas.height > 1 { canvas.text(tr("window too small; Q quits"), y: 1, .muted) }
  }

  private enum MessageLine {
    case stale(String), note(String), problem(String, isFirst: Bool), footnote(String)
  }

  private func messageLines(width: Int) -> [MessageLine] {
    var lines: [MessageLine] = []
    if let stale, environment.client.remoteName != nil, let answeredAt {
      lines.append(.stale(tr("data is \(Words.age(answeredAt, at: environment.clock())) old, retrying: \(stale.why)")))
    } else if let stale, environment.hasSite {
      lines.append(
        .stale(
          stale.since.map { tr("stale data since \(Words.clockAndZone($0)): \(stale.why); retrying") }
            ?? tr("stale data: \(stale.why); retrying")))
    }
    if let why = feed?.view.copyNotice { lines.append(.stale(why)) }
    if let note {
      // In full if there is space.
      let most = size.height >= 16 ? (width < 60 ? 5 : 3) : size.height >= 10 ? 4 : 1
      var parts = CellText.wrap(note.text, width: max(1, width - 3))
      if parts.count > most {
        parts = Array(parts.prefix(most - 1)) + [parts.dropFirst(most - 1).joined(separator: " ")]
      }
      lines += parts.enumerated().map { place, text in
        note.isProblem ? .problem(text, isFirst: place == 0) : .note(text)
      }
    }
    if lines.isEmpty, size.height >= 16, let text = top.footnote {
      lines += CellText.wrap(text, width: max(1, width - 2)).prefix(2).map { .footnote($0) }
    }
    return lines
  }

  private func drawMessage(_ message: MessageLine, on canvas: Canvas) {
    canvas.fill()
    switch message {
    case .stale(let text): canvas.banner(text, alert: true)
    case .problem(let text, let isFirst): canvas.banner(text, alert: true, goesOn: !isFirst)
    case .footnote(let text): canvas.text(text, x: 1, .muted)
    case .note(let text): canvas.text(text, x: 1, .accent)
    }
  }

  private mutating func drawHints(on canvas: Canvas) {
    var hints = offeredHints
    if prompt.isOpen {
      hints = [
        KeyHint(key: Key.enter.label, text: tr("go")), KeyHint(key: Key.tab.label, text: tr("complete")),
        KeyHint(key: Key.escape.label, text: tr("cancel")), KeyHint(key: Key.up.label, text: tr("history")),
        KeyHint(key: Key.control("n").label, text: tr("next entry")),
      ]
    } else if question?.dialog.obstacle != nil {
      hints = [KeyHint(key: "Enter", text: tr("close"))]
    } else if question != nil {
      hints = [
        KeyHint(key: "Tab", text: tr("choose")), KeyHint(key: "Enter", text: tr("press")),
        KeyHint(key: "Esc", text: tr("cancel")),
      ]
    } else if menu != nil {
      hints = [KeyHint(key: "Enter", text: tr("run")), KeyHint(key: "Esc", text: tr("cancel"))]
    } else if top.isTyping, top.isFiltering {
      hints = [
        KeyHint(key: "Enter", text: tr("keep")), KeyHint(key: "Tab", text: tr("complete")),
        KeyHint(key: "Esc", text: tr("show all")),
      ]
    } else if top.isTyping {
      // Characters are typed into the field if it accepts text.
      let top = top
      let map = FormKeys.of(book[top.keyMap.name], top)
      let own = (top.takesText ? map.untyped : map).hints(top.hint, where: top.offers)
      let global = top.takesText ? book["global"].untyped : book["global"]
      hints = [KeyHint(key: "Esc", text: tr("leave"))] + own
      if top.plainForm?.focused?.completes == true {
        hints.insert(KeyHint(key: "Tab", text: tr("complete")), at: 0)
      } else if own.isEmpty, !(top is any FormScreen) {
        hints.insert(KeyHint(key: "Enter", text: tr("keep")), at: 0)
      } else if let form = top.plainForm, form.fields.count > 1 {
        hints.append(KeyHint(key: "Tab", text: tr("next field")))
      }
      hints += global.hints
    } else if stack.count > 1 {
      hints.insert(KeyHint(key: book["global"].keys(for: "back").first?.label ?? "", text: tr("back")), at: 0)
    }
    if feed?.view.details.user?.role != .administrator {
      let surroundings = surroundings
      for index in hints.indices {
        hints[index].isDimmed = hints[index].action.flatMap(surroundings.missingRole) != nil
      }
      // What the user may do comes first, where the line is too short for all.
      hints = hints.filter { !$0.isDimmed } + hints.filter(\.isDimmed)
    }
    // The menu has all the keys that do not fit.
    if let index = hints.firstIndex(where: { $0.action == "actions" }) {
      let hint = hints.remove(at: index)
      if !top.isTyping, !top.isFlow { hints.insert(hint, at: min(index, stack.count > 1 ? 2 : 1)) }
    }
    // The help key is more important than one more other key.
    let help =
      prompt.isOpen ? nil : (top.takesText ? book["global"].untyped : book["global"]).keys(for: "help").first?.label
    regions.hints = canvas.part(Rect(x: 1, width: canvas.width - 1, height: 1)).hints(hints, keeping: help)
  }
}
