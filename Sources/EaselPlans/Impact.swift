internal import EaselModel

/// The effect of a task on its node or host, in the user's terms. Files and programs use `Effect` instead.
package enum Impact: String, Sendable, Hashable, CaseIterable, Spoken {
  /// Most severe first.
  case dataLost = "data-lost"
  case shutsDown = "shuts-down"
  case reboots = "reboots"
  case servicesRestart = "services-restart"
  case podsMove = "pods-move"
  case leavesCluster = "leaves-cluster"
  case leavesEtcd = "leaves-etcd"
  case joins = "joins-cluster"
  case starts = "starts"
  case softwareInstalled = "installs-software"
  case noNewPods = "no-new-pods"
  case takesPods = "schedulable"
  case settingsChange = "settings-change"
  case joinsSite = "joins-this-site"
  case none = "none"

  /// The width of the longest one.
  package static let width = allCases.map(\.words.count).max() ?? 0
}

extension Impact {
  /// The corresponding `Effect`.
  var effect: Effect {
    switch self {
    case .dataLost: .repave
    case .shutsDown: .halt
    case .reboots: .reboot
    case .servicesRestart, .joins, .starts, .softwareInstalled: .restart
    case .podsMove, .leavesCluster, .leavesEtcd, .noNewPods, .takesPods, .settingsChange, .joinsSite: .reload
    case .none: .none
    }
  }
}
