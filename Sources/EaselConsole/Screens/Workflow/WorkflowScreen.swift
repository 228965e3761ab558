internal import EaselTerminal

/// Asks for the arguments that a workflow declares, then opens its plan.
struct WorkflowScreen: FormScreen {
  /// The choice that leaves an argument out. No object has this name.
  static let unset = "-"

  let title: String
  var form: Form
  let plan: @Sendable (_ arguments: [String: String]) -> PlanScreen
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }

  /// Every choice is valid.
  mutating func validate() {}

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next" else { return [] }
    let given = form.fields.filter { $0.text != Self.unset }
    return [.open(plan(Dictionary(uniqueKeysWithValues: given.map { ($0.id, $0.text) })))]
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.spans([Span(tr("You see the plan before anything changes."), .muted)], x: 1)
    form.draw(on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 2)))
  }
}
