internal import EaselTerminal

/// What a command is about to do, above the buttons of a plan. The button that declines has the focus.
struct ReviewPage {
  let lines: [[Span]]
  var cancel = tr("Cancel")
  var confirm = tr("Confirm")
  var isConfirmFocused = false
  var pager = PagerState(wraps: true)

  static let keys = KeyMap(
    "review",
    PlanScreen.keys.filtered {
      ["open", "tab.next", "tab.previous", "plan.pager", "plan.copy", "plan.command"].contains($0)
    }.bindings)

  mutating func draw(on canvas: Canvas) {
    let height = max(0, canvas.height - 2)
    Pager(lines).draw(&pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: height)))
    let bottom = canvas.part(Rect(x: 1, y: height, width: canvas.width - 1, height: 2))
    bottom.rule(y: 0)
    if case let count = pager.linesBelow, count > 0 {
      let more = tr(count, one: " \(count) more line: PgDn ", other: " \(count) more lines: PgDn ")
      bottom.text(more, x: max(0, bottom.width - CellText.width(of: more) - 2), .accent)
    }
    bottom.spans(
      [button(cancel, hasFocus: !isConfirmFocused), Span("  "), button(confirm, hasFocus: isConfirmFocused)], y: 1)
  }

  private func button(_ label: String, hasFocus: Bool) -> Span {
    hasFocus ? Span("> \(label) <", .selection) : Span("[ \(label) ]")
  }
}

extension PlainConsole {
  func confirm(_ review: ReviewPage, _ words: String) async -> Outcome {
    guard words == "yes" || words == "no" else {
      say("  " + tr("nothing was done: type yes to confirm, or back"))
      return .said
    }
    await press(review.isConfirmFocused == (words == "yes") ? [.enter] : [.tab, .enter])
    return .page
  }
}
