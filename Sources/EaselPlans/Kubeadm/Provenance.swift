internal import EaselHostPlan
internal import EaselModel

/// What tells Easel's writes from those of people.
extension KubeadmPlan {
  /// The certificates with their keys, and the kubeconfig files, that `kubeadm certs renew all` and an upgrade write.
  var renewedFiles: [String] {
    guard isControlPlane else { return [] }
    let kept = MemberDeclaration.authorities + ["/etc/kubernetes/pki/sa.", Paths.manifests]
    return MemberDeclaration.controlPlaneFiles.filter { !kept.contains(where: $0.hasPrefix) }
      + ["/etc/kubernetes/super-admin.conf"]
  }

  /// What `kubeadm upgrade` writes for the kubelet.
  static let kubeletFiles: [String] = ["config.yaml", "instance-config.yaml", "kubeadm-flags.env"].map {
    "/var/lib/kubelet/\($0)"
  }

  /// The same kubeadm command, for one that writes objects. An API server names a writer after its user agent, which client-go takes
  /// from the name that the program was started under.
  static func attributed(_ kubeadm: [String]) -> [String] { runUnderOwnName.command(kubeadm).arguments }

  private static let runUnderOwnName = Script(
    #"link=\#(Paths.run)/\#(MemberDeclaration.fieldManager); mkdir -p -m 700 "${link%/*}" && ln -sf "$1" $link && shift && exec $link "$@""#
  )
}

extension PlanStep {
  /// The same step, skipped if someone has written one of the items that it would change.
  var unlessEdited: PlanStep {
    guard let scope = action.scope else { return self }
    var step = self
    step.check = .command(MemberVerb.edited.command(scope.items))
    return step
  }

  /// The same for a step that replaces files as the definition has them. Other steps stay as they are.
  var keepingEdits: PlanStep {
    switch action {
    case .write, .block, .remove: check == .none ? unlessEdited : self
    default: self
    }
  }
}
