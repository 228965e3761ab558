internal import EaselHostPlan
internal import EaselModel

/// A new minor of etcd takes over only the data of late patch releases, which kubeadm's previous minor does not always install. The
/// members then run such a release first, one by one.
extension KubeadmPlan {
  private static let etcdManifest = "\(Paths.manifests)/etcd.yaml"

  /// Nil if the version has no such step, or the content lacks its image.
  private var etcdStepImage: String? {
    guard !rules.etcdStep.isEmpty else { return nil }
    return content.items(role: "image", name: "etcd", for: context.version, arch: architecture).flatMap(\.images)
      .first { $0.hasSuffix(":\(rules.etcdStep)") }
  }

  /// Before anything changes.
  var etcdVersionChecks: [PlanStep] {
    guard isControlPlane, !rules.etcdMinimum.isEmpty, etcdStepImage == nil else { return [] }
    let remedy =
      rules.etcdStep.isEmpty
      ? "upgrade etcd first" : "bring etcd \(rules.etcdStep) with: easel content pull \(context.version)"
    return [
      require(
        "etcd", "Check that etcd can be upgraded",
        Self.etcdIsAtLeast.reading(
          [rules.etcdMinimum] + layout.etcdctl(["endpoint", "status", "--cluster", "-w", "json"])),
        "EtcdTooOld",
        "the etcd of Kubernetes \(context.version) takes over only the data of \(rules.etcdMinimum) or later: \(remedy)"
      )
    ]
  }

  func stepEtcd() -> [PlanStep] {
    guard let image = etcdStepImage else {
      return [
        .nothing("Keep etcd, as the content has no release in between")
      ]
    }
    let isNewEnough = Self.manifestIsAtLeast.check([Self.etcdManifest, rules.etcdStep])
    return quorumCheck(unless: isNewEnough) + [
      evictionThresholdCheck(unless: isNewEnough),
      PlanStep(
        "replace-image", "Let etcd run \(image)",
        .run(Self.replaceEtcdImage.command([Self.etcdManifest, image]).editing(Paths.etcdManifestFiles)),
        check: isNewEnough),
      PlanStep(
        "wait-for-image", "Wait until etcd runs that image",
        .run(Self.awaitManifestImage.command([Self.etcdManifest, "etcd-\(member.nodeName)"] + kubectl([]))),
        check: .idempotent(because: "it ends at once if etcd runs that image"), timeLimitSeconds: 600),
      PlanStep(
        "wait-for-etcd", "Wait until every member of etcd is healthy",
        .wait(.reading(layout.etcdctl(["endpoint", "health", "--cluster"])), everySeconds: 1), timeLimitSeconds: 600),
      waitForAPI,
    ]
  }

  static let etcdIsAtLeast = Script(
    #"""
    least=$1; shift
    versions=$("$@" | grep -oE '"version":"[0-9.]+"' | cut -d '"' -f 4)
    test -n "$versions" || { echo "etcd does not respond" >&2; exit 1; }
    for version in $versions; do
      test "$(printf '%s\n' "$least" "$version" | sort -V | head -n 1)" = "$least" || { echo "etcd is $version" >&2; exit 1; }
    done
    """#)

  static let manifestIsAtLeast = Script(
    #"""
    tag=$(sed -n 's/^ *image: .*:v\{0,1\}//p' "$1")
    test "$(printf '%s\n' "${2%-*}" "${tag%-*}" | sort -V | head -n 1)" = "${2%-*}"
    """#)

  /// The kubelet would take sed's temporary file for a second manifest, so the file is edited elsewhere.
  private static let replaceEtcdImage = Script(
    #"""
    new=/etc/kubernetes/etcd.new; sum=\#(Paths.checksums)$1
    before=$(sha256sum <"$1")
    (umask 077 && sed "s|^\( *image: \).*|\1$2|" "$1" >$new) && sync $new && mv -f $new "$1" || exit 1
    test "$before" != "$(cat "$sum" 2>/dev/null)" || sha256sum <"$1" >"$sum"
    """#)

  /// The kubelet replaces the mirror pod only after the former pod has ended. containerd may know the image by another of its names.
  private static let awaitManifestImage = Script(
    #"""
    \#(APIServerWatchdog.start)
    image=$(sed -n 's/^ *image: //p' "$1"); pod=$2; shift 2
    until [ "$("$@" -n kube-system get pod "$pod" -o 'jsonpath={.spec.containers[0].image}')" = "$image" ]; do sleep 1; done
    """#)
}
