package import EaselModel
internal import EaselPlans

/// What an administrator has written on a simulated host.
package struct HandEdit: Codable, Sendable, Hashable {
  package enum Kind: String, Codable, Sendable, CaseIterable {
    case runtimeSetting, encryptionKey, dataDirectory, componentVersion, kubeletVersion

    package var path: String {
      switch self {
      case .runtimeSetting: "/etc/containerd/config.toml"
      case .encryptionKey: NodeSettings.encryptionFile
      case .dataDirectory: "/etc/kubernetes/manifests/etcd.yaml"
      case .componentVersion: "/etc/kubernetes/manifests/kube-apiserver.yaml"
      case .kubeletVersion: "/usr/local/bin/kubelet"
      }
    }
  }

  static let dataDirectory = "/srv/etcd"

  package let kind: Kind
  package var isAccepted = false
  let mismatch: Mismatch?
}

/// A simulated agent does what it is asked without a check of its own, so tests show what the engine protects.
extension SimulatedWorld {
  /// A version is raised by one patch release.
  package mutating func editByHand(_ kind: HandEdit.Kind, on uid: UID) {
    edit(host: uid) { host in
      func raise(_ name: String, _ version: inout KubernetesVersion?) -> Mismatch? {
        guard let old = version else { return nil }
        let new = KubernetesVersion(major: old.major, minor: old.minor, patch: old.patch + 1)
        version = new
        return Mismatch(name, version: new, expected: old)
      }
      let mismatch: Mismatch? =
        switch kind {
        case .runtimeSetting: nil
        case .encryptionKey: Mismatch(.newEncryptionKey, "it has a new encryption key")
        case .dataDirectory:
          Mismatch(.otherData, "etcd's data directory is \(HandEdit.dataDirectory), not /var/lib/etcd")
        case .componentVersion: raise("kube-apiserver", &host.components)
        case .kubeletVersion: raise("kubelet", &host.kubelet)
        }
      host.edits = (host.edits ?? []).filter { $0.kind != kind } + [HandEdit(kind: kind, mismatch: mismatch)]
    }
    guard let host = hosts[uid], let kubelet = host.kubelet else { return }
    edit(cluster: host.owner ?? "") { $0.nodes[host.name]?.kubelet = kubelet }
  }

  package mutating func undoByHand(_ kind: HandEdit.Kind, on uid: UID) {
    edit(host: uid) { $0.edits?.removeAll { $0.kind == kind } }
    pollSoon(hosts[uid]?.owner)
  }

  package mutating func setLogin(_ isLoggedIn: Bool, on uid: UID) {
    edit(host: uid) { $0.login = isLoggedIn ? "bash, simulated" : nil }
    pollSoon(hosts[uid]?.owner)
  }

  /// What a task does to the edits on its host.
  mutating func applyToEdits(_ task: SimulatedHost.Running, on uid: UID) {
    guard var edits = hosts[uid]?.edits else { return }
    func isChosen(_ edit: HandEdit) -> Bool { task.others?.contains(edit.kind.path) ?? true }
    switch task.verb {
    case .acceptChanges: for index in edits.indices where isChosen(edits[index]) { edits[index].isAccepted = true }
    case .restoreHost: edits.removeAll { !$0.isAccepted && isChosen($0) }
    case .rebuildEtcd, .rejoinEtcd: edits.removeAll { $0.kind == .dataDirectory }
    case .upgradeComponents: edits.removeAll { [.dataDirectory, .componentVersion].contains($0.kind) }
    case .upgradeKubelet: edits.removeAll { [.runtimeSetting, .kubeletVersion].contains($0.kind) }
    case .reset: edits = []
    default: return
    }
    edit(host: uid) { $0.edits = edits }
  }
}

extension SimulatedHost {
  func reportHandWork(in report: inout MemberReport) {
    report.probe.login = login
    for edit in edits ?? [] {
      if edit.kind == .dataDirectory { report.probe.dataDirectory = HandEdit.dataDirectory }
      guard !edit.isAccepted else { continue }
      var defect = ClusterObservation.Defect(.changed, edit.kind.path, on: report.probe.node)
      defect.digest = edit.kind.rawValue
      defect.difference = ["+ \(edit.kind.rawValue) (simulated)"]
      defect.mismatch = edit.mismatch
      report.defects.append(defect)
    }
  }
}
