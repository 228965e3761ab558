internal import EaselHostPlan
internal import EaselModel

/// The modes and owners that the CIS benchmark asks for. kubeadm and Easel's own steps write wider ones, so every plan that starts or
/// restarts services ends with this.
extension KubeadmPlan {
  func restrictPermissions() -> [PlanStep] {
    guard settings.values.hardened else { return [] }
    return [
      PlanStep(
        "restrict-permissions", "Let only root read the files of Kubernetes",
        .run(
          Self.restrict.command([isControlPlane && layout != .image ? "etcd" : ""]).editing([
            "/etc/systemd", "/etc/cni", "/etc/kubernetes/pki", Paths.kubeletConfiguration,
          ])),
        check: .idempotent(because: "it sets the same modes"))
    ]
  }

  /// `$1` is the owner of etcd's data, if it is to have one. A box gets no new user: that would hide the next image's list of users.
  private static let restrict = Script(
    #"""
    for file in \#(Paths.kubeletUnit) \#(Paths.kubeletUnit).d/*.conf \#(Paths.kubeletConfiguration) /etc/cni/net.d/* \
      /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt; do
      if [ -f "$file" ]; then chmod 600 "$file" || exit 1; fi
    done
    test -d /var/lib/etcd || exit 0
    chmod 700 /var/lib/etcd || exit 1
    test -n "$1" || exit 0
    { id "$1" >/dev/null 2>&1 || useradd --system --user-group --no-create-home --shell /sbin/nologin "$1"; } && chown "$1:$1" /var/lib/etcd
    """#)
}
