package import EaselHostPlan
internal import EaselModel

extension HostPlan {
  fileprivate static let importStep = "import-images"

  /// The steps up to the import of images, and the rest; nil if the rest needs no content that could arrive meanwhile.
  package var splitAfterImport: (first: HostPlan, rest: HostPlan)? {
    guard let index = steps.firstIndex(where: { $0.name == Self.importStep }) else { return nil }
    var (first, rest) = (self, self)
    (first.steps, rest.steps) = (Array(steps[...index]), Array(steps[(index + 1)...]))
    return rest.steps.contains { if case .place = $0.action { true } else { false } } ? (first, rest) : nil
  }
}

/// Images on a host: imported from archives under the digest of the archive, and pinned, so that the kubelet's cleaning never takes
/// one that no registry would give back.
extension KubeadmPlan {
  private static let pin = "io.cri-containerd.pinned"
  /// An image's label that holds the digest of the archive that it came from.
  private static let origin = "easel.internal/content"

  private var images: [ContentIndex.Item] {
    content.images(for: member.role, version: context.version, arch: architecture)
  }

  /// The archives are imported while whatever runs keeps running; one that containerd has already is not even copied. At the end the
  /// version's kubeadm says whether all is there that it wants.
  ///
  /// - Parameter programs: steps that place programs. They follow the import, so that their files can arrive during it.
  func importImages(for kubeadm: String, isUpgrade: Bool = false, then programs: [PlanStep] = []) -> [PlanStep] {
    let images = content.images(for: member.role, version: context.version, arch: architecture, isUpgrade: isUpgrade)
      .map { item in
        (
          item: item, archive: "\(Paths.archives)/\(item.name)-\(item.sha256.prefix(12)).tar",
          isImported: Self.isImported.check([item.sha256] + item.images)
        )
      }
    var steps = images.map { item, archive, isImported in
      PlanStep(
        "place-image-\(item.name)\(item.version.isEmpty ? "-" + item.sha256.prefix(6) : "")",
        "Copy the archive of \(item.images.joined(separator: ", "))",
        .place(ContentReference(sha256: item.sha256, size: item.size, name: item.path), path: archive, mode: 0o400),
        check: isImported, undo: .remove([archive]), timeLimitSeconds: 300)
    }
    steps.append(
      PlanStep(
        HostPlan.importStep, "Import the images",
        .run(
          Self.importArchives.command(
            images.map { ([$0.archive, $0.item.sha256] + $0.item.images).joined(separator: " ") })),
        check: .all(images.map(\.isImported)),
        undo: .run(Command(["ctr", "-n", "k8s.io", "images", "rm"] + images.flatMap(\.item.images))),
        timeLimitSeconds: 1800))
    var names = ["kube-proxy", "pause"] + (hasCoreDNS ? ["coredns"] : [])
    if isControlPlane { names += ContentIndex.controlPlaneImages }
    let repository = content.imageRepository(for: context.version, arch: architecture)
    return steps + programs + [
      PlanStep("remove-archives", "Remove the imported archives", .remove([Paths.archives]), timeLimitSeconds: 60),
      PlanStep(
        "check-images", "Check that all images of kubeadm \(context.version) exist",
        .require(
          Self.wantedAreThere.reading([kubeadm, "\(context.version)", repository, names.joined(separator: "|")]),
          code: "ImageMissing",
          message: "the content holds other images than kubeadm \(context.version) wants: bring them with "
            + "easel content pull \(context.version), then retry"), timeLimitSeconds: 60),
    ]
  }

  /// Images that came from content and that this version does not use may be cleaned away from now on.
  func releaseImages() -> PlanStep {
    let kept = images.flatMap(\.images)
    return PlanStep(
      "release-images", "Let go of the images of other versions",
      .run(Self.unpinOthers.command(kept).writing([WriteScope.images])),
      check: .idempotent(because: "an image that is not pinned is left as it is"), timeLimitSeconds: 60)
  }

  static let isImported = Script(
    #"""
    sum=$1; shift
    for name in "$@"; do
      what="name==\"$name\",labels.\"\#(origin)\"==\"$sum\",labels.\"\#(pin)\"==\"pinned\""
      test -n "$(ctr -n k8s.io images ls -q "$what")" || exit 1
    done
    """#)

  /// Two at a time: much of an import is the work of a single thread. An archive is missing when its images were there already.
  private static let importArchives = Script(
    #"""
    printf '%s\n' "$@" | xargs -P 2 -L 1 /bin/sh -c '
      archive=$1; sum=$2; shift 2
      test -e "$archive" || exit 0
      ctr -n k8s.io images import "$archive" || exit 1
      for name in "$@"; do
        ctr -n k8s.io images label "$name" \#(pin)=pinned "\#(origin)=$sum" || exit 1
      done' easel
    """#)

  static let unpinOthers = Script(
    #"""
    ctr -n k8s.io images ls -q 'labels."\#(origin)"' | while read -r name; do
      case " $* " in
        *" $name "*) ;;
        *) ctr -n k8s.io images label "$name" \#(pin)= \#(origin)= >/dev/null || exit 1 ;;
      esac
    done
    """#)

  static let wantedAreThere = Script(
    #"""
    wanted=$("$1" config images list --kubernetes-version "$2" --image-repository "$3" 2>/dev/null) || {
      echo "$1 does not say which" >&2; exit 1; }
    there=$(ctr -n k8s.io images ls -q)
    missing=$(echo "$wanted" | grep -E "/($4):" | grep -vxF -e "$there")
    test -z "$missing" || { echo $missing >&2; exit 1; }
    """#)
}
