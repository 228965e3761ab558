internal import EaselTerminal

extension OperationActions {
  static let bindings = [
    Binding(
      "operation.approve", [.character("&")], tr("Approve the operation, so that it continues now"),
      hint: tr("approve"),
      group: tr("Operation"), changes: true),
    Binding(
      "operation.retry", [.character("r")], tr("Retry the stopped steps"), hint: tr("retry"), group: tr("Operation"),
      changes: true),
    Binding(
      "operation.skip", [.character("z")], tr("Skip the step for the selected host"), hint: tr("skip"),
      group: tr("Operation"),
      changes: true),
    Binding(
      "operation.abort", [.character("A")], tr("Abort the operation after its running step"), hint: tr("abort"),
      group: tr("Operation"),
      changes: true),
    Binding(
      "operation.target", [.character("t")], tr("Go to the cluster or host that it changes"), hint: tr("target"),
      group: tr("Operation")
    ),
    Binding(
      "operation.engine", [.character("E")], tr("Start an engine if none is running"), hint: tr("start engine"),
      group: tr("Operation"), changes: true),
    Binding(
      "operation.compare", [.character("=")], tr("Compare the definition before and after"), group: tr("Operation")),
  ]
}
