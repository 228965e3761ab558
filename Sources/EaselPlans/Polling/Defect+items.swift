internal import EaselHostPlan
package import EaselModel

/// What the engine needs to know of the item that a defect is about.
extension ClusterObservation.Defect {
  /// The subjects of the differences that the site finds itself, and that no baseline has.
  package static let revisionSubject = "revision"
  package static let kubeletVersionSubject = "kubelet-version"

  package var isInBaseline: Bool { ![Self.revisionSubject, Self.kubeletVersionSubject].contains(subject) }
  package var isEssential: Bool { MemberDeclaration.isEssential(subject) }
  package var isProgram: Bool { MemberDeclaration.programs.contains(subject) }
  package var isImage: Bool { subject.hasPrefix(MemberDeclaration.imagePrefix) }
  package var isHostsBlock: Bool { subject == MemberDeclaration.hostsBlock }
  package var isManifest: Bool { MemberDeclaration.isPath(subject, in: [Paths.manifests]) }
  /// Whether restoring it takes away something that a person has written.
  package var isWritten: Bool {
    [.changed, .duplicateManifest].contains(kind) || difference != nil || successor != nil
  }

  /// A certificate, a key or a kubeconfig.
  package var isCredential: Bool {
    subject.contains("/pki/") || subject.hasPrefix("/etc/kubernetes/") && subject.hasSuffix(".conf")
  }

  package var isNeededForBackup: Bool {
    let client = ["/etcdctl", "/healthcheck-client.crt", "/healthcheck-client.key"]
    // The other files there are those that the API server's flags name.
    let isConfiguration =
      subject.hasPrefix("/etc/kubernetes/") && !isManifest && !MemberDeclaration.owned.contains(subject)
    return isConfiguration || (ClusterKeys.files + client).contains(where: subject.hasSuffix)
  }

  /// The version of the control plane or of the kubelet, if someone has changed it.
  package var kubernetesVersion: KubernetesVersion? { componentVersion ?? kubeletVersion }
  package var componentVersion: KubernetesVersion? { subject == Paths.apiServerManifest ? mismatch?.version : nil }
  package var kubeletVersion: KubernetesVersion? {
    subject == Self.kubeletVersionSubject || subject.hasSuffix("/kubelet") ? mismatch?.version : nil
  }

  package func isEnforced(by automation: Site.Automation) -> Bool {
    MemberDeclaration.isPath(node == nil ? item : subject, in: automation.enforce ?? [])
  }

  /// Whether the item can name a version, a key or a data directory.
  var mayHoldData: Bool {
    isProgram
      || ["/etc/kubernetes/", "DaemonSet ", "Deployment ", "ConfigMap kube-system/kubeadm-config"].contains(
        where: subject.hasPrefix)
  }
}
