package import EaselModel

/// A part of a cluster's settings that differs between two definitions, and what applying it does.
package struct SettingsChange: Sendable, Hashable {
  package var part: NodeSettings.Part
  package var effect: Effect
  /// What changes and what will be noticed, in one line.
  package var text: String

  package static func between(_ old: Cluster.Spec, _ new: Cluster.Spec, for role: Machine.Role = .controlPlane)
    -> [SettingsChange]
  {
    let (before, after) = (NodeSettings(old), NodeSettings(new))
    return after.parts(differingFrom: before.digests(for: role), for: role).map { part in
      let (effect, text) = consequence(of: part, after)
      return SettingsChange(part: part, effect: effect, text: "\(part.words): \(text)")
    }
  }

  private static func consequence(of part: NodeSettings.Part, _ new: NodeSettings) -> (Effect, String) {
    let section = "apiServer in the ConfigMap kubeadm-config is replaced, and a copy saved in \(HandEdits.directory)"
    return switch part {
    case .containerd, .logins: (.restart, "containerd restarts if its configuration changes; containers keep running")
    case .images: (.reload, "listed images are imported; others may be garbage-collected")
    case .kubelet: (.restart, "the kubelet restarts; containers keep running")
    case .dns: (.restart, "the kubelet restarts, then the pods of CoreDNS are replaced")
    case .certificate: (.reload, "the API server gets a new certificate; \(section)")
    case .controllerManager, .scheduler, .etcd:
      (.restart, "it restarts, and its section in the ConfigMap kubeadm-config is replaced")
    case .encryptionKey: (.reload, "every control plane gets a new key")
    case .encryption:
      (.restart, "the API servers restart again, and every Secret is stored again; this cannot be turned off")
    case .permissions:
      (
        .reload,
        new.values.hardened ? "only root can read the files of Kubernetes" : "the modes of files stay as they are"
      )
    case .kubeProxy: (.reload, "its ConfigMap and its pods are replaced")
    case .files: (.reload, "listed files are written; for others, what they replaced is put back")
    case .apiServer: (.restart, "the API server restarts; \(section)")
    case .virtualIP:
      (
        .reload,
        (new.virtualIP.map { "kube-vip serves \($0)" } ?? "kube-vip is removed") + "; get a new kubeconfig afterwards"
      )
    case .scheduling:
      (
        .reload,
        new.schedulable ? "the taint is removed" : "the taint is set; pods that run there stay until they are replaced"
      )
    }
  }
}

extension NodeSettings.Part {
  package var words: String {
    switch self {
    case .containerd: "registries, proxy and containerd settings"
    case .logins: "registry logins"
    case .images: "extra images"
    case .kubelet: "kubelet settings"
    case .dns: "upstream DNS"
    case .certificate: "certificate names"
    case .apiServer: "API server settings"
    case .controllerManager: "controller manager settings"
    case .scheduler: "scheduler settings"
    case .etcd: "etcd settings"
    case .kubeProxy: "kube-proxy settings"
    case .files: "files on hosts"
    case .permissions: "permissions of files"
    case .encryptionKey: "key for Secrets"
    case .encryption: "encryption of Secrets"
    case .virtualIP: "virtual IP"
    case .scheduling: "workloads on control planes"
    }
  }
}
