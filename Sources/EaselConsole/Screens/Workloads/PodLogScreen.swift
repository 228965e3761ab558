internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The live log of a container, or that of its run before this one.
struct PodLogScreen: ClusterLogScreen {
  let cluster: String
  private let pod: Pod
  private let container: Int
  private let isPrevious: Bool
  var log: UnitLog
  var polling = Polling()

  /// It begins with the container that fails. While that waits for a restart, its log is of the run that crashed.
  init(_ pod: Pod, of cluster: String, container: Int = 0, isPrevious: Bool = false) {
    (self.pod, self.cluster, self.container, self.isPrevious) = (pod, cluster, container, isPrevious)
    let name =
      pod.name + (pod.containers.count > 1 ? "." + pod.containers[container] : "") + (isPrevious ? ".previous" : "")
    log = UnitLog(HostUnit(name: name, title: name, state: "container"))
  }

  var title: String { isPrevious ? tr("Log of the previous run of \(pod.id)") : tr("Log of \(pod.id)") }
  var keyMap: KeyMap { Self.keys }
  static let keys = KeyMap(
    "pod-log",
    [
      Binding(
        "log.previous", [.character("N")], tr("The previous run, or the current one again"), hint: tr("previous run"),
        group: tr("Log")),
      Binding(
        "log.container", [.character("L")], tr("Log of the next container"), hint: tr("next container"),
        group: tr("Log")),
    ] + UnitLog.bindings)

  func offers(_ action: ActionID) -> Bool {
    action == "log.container" ? pod.containers.count > 1 : action != "log.previous" || pod.restarts > 0
  }
  func hint(_ action: ActionID) -> String? { action == "log.previous" && isPrevious ? tr("current run") : nil }

  static let pause = 3
  var request: Request {
    log.request { cursor, lines in
      var request = GetPodLog(cluster: cluster, pod: pod, container: pod.containers.dropFirst(container).first)
      (request.previous, request.cursor, request.lines) = (isPrevious, cursor, lines)
      return request
    }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "log.previous": [.replace(PodLogScreen(pod, of: cluster, container: container, isPrevious: !isPrevious))]
    case "log.container" where pod.containers.count > 1:
      [.replace(PodLogScreen(pod, of: cluster, container: (container + 1) % pod.containers.count))]
    case "log.container": [.say(tr("the pod has one container"), isProblem: false)]
    default: log.perform(action, of: cluster, surroundings)
    }
  }
}
