internal import EaselHostPlan
internal import EaselModel

/// The images that a cluster's definition lists, and kube-vip's. They are pinned while they are listed.
extension KubeadmPlan {
  private static let extraLabel = "easel.internal/extra"

  /// - Throws: `ContentMissing`.
  func importExtraImages() throws -> [PlanStep] {
    let images = settings.images(for: member.role)
    var steps: [PlanStep] = []
    for (index, image) in images.enumerated() {
      guard let item = content.item(withImage: image, arch: architecture) else {
        throw EaselError(
          .refused, .contentMissing, "the content directory is missing the image \(image) for \(architecture)",
          advice: "bring it with: \(easel: "content pull --image \(image) --arch \(architecture)"), then retry")
      }
      let archive = "\(Paths.archives)/\(item.name)-\(item.sha256.prefix(12)).tar"
      let isThere = Script.printsSomething.check([
        "ctr", "-n", "k8s.io", "images", "ls", "-q",
        "name==\"\(image)\",labels.\"\(Self.extraLabel)\"==\"\(item.sha256)\"",
      ])
      steps += [
        PlanStep(
          "place-extra-image-\(index + 1)", "Copy the archive of \(image)",
          .place(ContentReference(sha256: item.sha256, size: item.size, name: item.path), path: archive, mode: 0o400),
          check: isThere, undo: .remove([archive]), timeLimitSeconds: 600),
        PlanStep(
          "import-extra-image-\(index + 1)", "Import \(image)",
          .run(Self.importExtra.command([archive, image, item.sha256])),
          check: isThere, undo: .run(Command(["ctr", "-n", "k8s.io", "images", "rm", image])), timeLimitSeconds: 900),
      ]
    }
    return steps
  }

  func releaseExtraImages() -> PlanStep {
    PlanStep(
      "release-extra-images", "Release the images that are no longer listed",
      .run(Self.unpinOtherExtras.command(settings.images(for: member.role)).writing([WriteScope.images])),
      check: .idempotent(because: "an image that is not pinned is left as it is"))
  }

  private static let importExtra = Script(
    #"""
    ctr -n k8s.io images import "$1" &&
      ctr -n k8s.io images label "$2" io.cri-containerd.pinned=pinned "\#(extraLabel)=$3" && rm -f "$1"
    """#)

  /// An image that Kubernetes or an add-on needs as well stays pinned.
  static let unpinOtherExtras = Script(
    #"""
    shared=$(ctr -n k8s.io images ls -q 'labels."easel.internal/content"' 'labels."easel.internal/addons"')
    ctr -n k8s.io images ls -q 'labels."\#(extraLabel)"' | while read -r name; do
      case " $* " in *" $name "*) continue ;; esac
      if echo "$shared" | grep -qxF -e "$name"; then pin=pinned; else pin=; fi
      ctr -n k8s.io images label "$name" "io.cri-containerd.pinned=$pin" \#(extraLabel)= >/dev/null || exit 1
    done
    """#)
}

extension ContentIndex {
  package func item(withImage image: String, arch: String) -> Item? {
    items.last { $0.images.contains(image) && $0.arch == arch }
  }
}
