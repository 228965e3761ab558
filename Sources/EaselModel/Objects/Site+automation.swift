extension Site {
  /// What a site does to its clusters on hosts and boxes without being asked.
  package struct Automation: Codable, Sendable, Hashable {
    package enum Repairs: String, Codable, Sendable, CaseIterable {
      case off
      /// Puts back the files, objects and routes that are missing, and starts stopped services.
      case drift
      /// Also restarts what hangs, frees disks and repairs etcd.
      case all
    }

    package var renewCertificates = false
    package var repair = Repairs.off
    /// How long a repair waits where the cluster still works; nil for `defaultRepairMinutes`.
    package var repairAfterMinutes: Int?
    /// The items whose changes are undone too; nil for none.
    package var enforce: [String]?
    package var followAddresses = false
    /// Minutes after which a dead machine is replaced with a free host; 0 for never.
    package var replaceAfterMinutes = 0
    /// Whether every rolling operation checks the cluster between nodes. Scheduled ones and patches always do.
    package var healthGate = false

    package init() {}

    package static let defaultRepairMinutes = 60

    /// No data depends on these items, and restoring them stops no pod.
    package static let enforceable: [String] = [
      "/etc/cni/net.d/00-easel.conflist", "/etc/containerd/config.toml", "/etc/containerd/certs.d",
      "/etc/modules-load.d/easel.conf", "/etc/NetworkManager/conf.d/90-easel.conf", "/etc/sysctl.d/90-easel.conf",
      "/var/lib/kubelet/config.yaml", "ConfigMap/kube-system/coredns", "ConfigMap/kube-system/kube-proxy",
    ]

    /// What a new site has.
    package static let standard = {
      var automation = Automation()
      (automation.renewCertificates, automation.repair, automation.healthGate) = (true, .drift, true)
      return automation
    }()

    /// What a definition leaves out is off.
    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      renewCertificates = try fields.decodeIfPresent(Bool.self, forKey: .renewCertificates) ?? false
      repair = try fields.decodeIfPresent(Repairs.self, forKey: .repair) ?? .off
      repairAfterMinutes = try fields.decodeIfPresent(Int.self, forKey: .repairAfterMinutes)
      enforce = try fields.decodeIfPresent([String].self, forKey: .enforce)
      followAddresses = try fields.decodeIfPresent(Bool.self, forKey: .followAddresses) ?? false
      replaceAfterMinutes = try fields.decodeIfPresent(Int.self, forKey: .replaceAfterMinutes) ?? 0
      healthGate = try fields.decodeIfPresent(Bool.self, forKey: .healthGate) ?? false
    }
  }
}

extension Actor {
  /// Who requests the changes of `Site.Automation`.
  package static let automation = Actor(name: "the site's automation")
}

extension Site.Spec {
  package static let engineAdvice =
    "the site acts automatically only while an engine runs: systemctl enable --now easel-engine"

  /// Whether it relies on an engine that keeps running.
  package var actsByItself: Bool {
    simulation == nil
      && (automation.renewCertificates || automation.repair != .off || automation.followAddresses
        || automation.replaceAfterMinutes > 0
        || backupTargets != nil || !receivers.isEmpty || metricsFile != nil)
  }
}
