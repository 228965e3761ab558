internal import EaselModel
internal import EaselTerminal

/// The question of an upgrade's form: when may nodes be disrupted?
enum ScheduleField {
  static let id = "when"

  static func field(for cluster: Cluster, chosen: Operation.Schedule? = nil) -> Field {
    let maintenance = cluster.spec.maintenance
    let options = [
      Option("now", tr("Now")),
      Option(
        Operation.Schedule.window.rawValue, tr("In a window"),
        detail: maintenance.hasWindows ? maintenance.windowsText : tr("the next page asks for its time")),
      Option(Operation.Schedule.approval.rawValue, tr("After an approval")),
    ]
    return Field(
      id, tr("When"), .choice(Choice(options, chosen: [chosen?.rawValue ?? "now"])),
      help: tr("No node is disrupted before that time."))
  }

  static func schedule(in form: Form) -> Operation.Schedule? { Operation.Schedule(rawValue: form.text(of: id)) }
}
