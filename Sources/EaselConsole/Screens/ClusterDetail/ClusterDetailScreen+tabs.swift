internal import EaselTerminal

extension ClusterDetailScreen {
  enum Tab: String, CaseIterable {
    case overview, nodes, workloads, volumes, etcd, backups, profile, progress, events, certificates, yaml

    var title: String {
      switch self {
      case .overview: tr("Overview")
      case .nodes: tr("Nodes")
      case .workloads: tr("Workloads")
      case .volumes: tr("Volumes")
      case .etcd: "etcd"
      case .backups: tr("Backups")
      case .profile: tr("Profile")
      case .progress: tr("Progress")
      case .events: tr("Events")
      case .certificates: tr("Certs")
      case .yaml: tr("YAML")
      }
    }
  }
}
