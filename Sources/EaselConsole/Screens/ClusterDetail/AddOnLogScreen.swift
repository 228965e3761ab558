internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The live logs of an add-on's pods.
struct AddOnLogScreen: ClusterLogScreen {
  let cluster: String
  var log: UnitLog
  var polling = Polling()

  init(_ addOn: String, of cluster: String) {
    self.cluster = cluster
    log = UnitLog(HostUnit(name: addOn, title: addOn, state: "container"))
  }

  var title: String { tr("Log of \(log.unit.name)") }
  var keyMap: KeyMap { Self.keys }
  static let keys = KeyMap("addon-log", UnitLog.bindings)

  /// Four seconds, because kubectl is started for each request, and its host records it.
  static let pause = 8
  var request: Request { log.request { GetAddOnLog(addOn: log.unit.name, cluster: cluster, cursor: $0, lines: $1) } }
}
