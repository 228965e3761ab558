internal import EaselModel
internal import EaselYAML

/// Finds the images in an object: those of its containers, and likely ones in any other text.
enum ImageScan {
  /// The references are as they are written.
  ///
  /// - Returns: `gaps` are warnings about images that the object needs, but does not name whole.
  static func images(in object: JSON) -> (images: [Profile.Layer.Image], gaps: [EaselError]) {
    guard !["CustomResourceDefinition", "Secret"].contains(object.kind.string) else { return ([], []) }
    let parts = ImageParts(object)
    var gaps = Set(parts.incomplete).sorted().map { "names only a part of an image: \($0)" }
    var images: [Profile.Layer.Image] = []
    if let path = object.podSpecPath {
      let pod = path.reduce(object) { $0[$1] }
      let uses =
        JSON.containerLists.flatMap { pod[$0].array ?? [] }.map { ($0.image, $0.imagePullPolicy) }
        + (pod.volumes.array ?? []).map { ($0.image.reference, $0.image.pullPolicy) }
      // As the operator of KubeVirt, which derives the names of the others from it.
      let knowsOwnImage = (pod.containers.array ?? []).contains { container in
        container.image != .null && (container.env.array ?? []).contains { $0.value == container.image }
      }
      if knowsOwnImage { gaps.append("is told its own image, so it may start others whose names are built in") }
      // Istio replaces `auto` when the pod is created.
      for case (.string(let name), let policy) in uses where name != "auto" {
        let isLatest = (try? ImageReference(name))?.version == "latest"
        images.append(
          Profile.Layer.Image(name, isAlwaysPulled: policy == "Always" || isLatest && policy.string?.isEmpty != false))
      }
    }
    var likely: [Substring] = []
    for (key, value) in object.object ?? [:] where key != "metadata" && key != "status" {
      search(value, named: key, &likely)
    }
    let others = likely.map(String.init).filter { !parts.fragments.contains($0) } + parts.images
    let subject = "\(object.kind.string ?? "") \(object.metadata.name.string ?? "")"
    return (
      images + others.map { Profile.Layer.Image($0, isLikely: true) },
      gaps.map {
        EaselError(.usage, .imagesIncomplete, "\(subject) \($0)", advice: "list what it needs in the layer's images")
      }
    )
  }

  /// - Parameter name: the field, variable or option that the value belongs to.
  private static func search(_ value: JSON, named name: String, _ found: inout [Substring]) {
    switch value {
    case .object(let fields):
      for (key, field) in fields { search(field, named: key == "value" ? value.name.string ?? key : key, &found) }
    case .array(let elements):
      var option: String?
      for element in elements {
        search(element, named: option ?? name, &found)
        option = element.string.flatMap { $0.hasPrefix("-") && !$0.contains("=") ? $0 : nil }
      }
    case .string(let text): search(text, named: name, &found)
    default: break
    }
  }

  private static func search(_ text: String, named name: String, _ found: inout [Substring]) {
    // Most texts are large, or contain no reference.
    for line in text.utf8.split(separator: 10) where line.contains(where: { $0 == 58 || $0 == 47 }) && line.count < 4096
    {
      let words = line.split { $0 <= 32 || "\"',={}[]".utf8.contains($0) }.map(Substring.init).filter { $0 != ":" }
      for (index, word) in words.enumerated() {
        let label = index == 0 ? name[...] : words[index - 1]
        // Only a field of an embedded manifest can be trusted to name `busybox`.
        let isField = index > 0 && label == "image:" && index == words.count - 1
        if isImage(word, isLabelled: label.lowercased().contains("image"), mayBeShort: isField) { found.append(word) }
      }
    }
  }

  /// Pictures and disks are called images too.
  static func isOtherFile(_ word: Substring) -> Bool {
    [".png", ".jpg", ".jpeg", ".svg", ".gif", ".ico", ".webp", ".iso", ".img", ".qcow2"].contains(where: word.hasSuffix)
  }

  private static func isImage(_ word: Substring, isLabelled: Bool, mayBeShort: Bool) -> Bool {
    let hasPath = word.utf8.contains(47)
    let hasVersion = word.utf8.reversed().prefix { $0 != 47 }.contains(58)
    guard isLabelled ? mayBeShort || hasPath || hasVersion : hasPath && hasVersion, !word.contains("//"),
      let image = try? ImageReference(String(word)), image.repository.contains(where: \.isLetter)
    else { return false }
    if isOtherFile(word) || ["true", "false", "null", "auto"].contains(word) { return false }
    // `kubernetes.io/role:master` is a label.
    let isRelease = image.version == "latest" || image.version.contains(where: \.isNumber)
    return isLabelled ? mayBeShort || isRelease || hasPath : isRelease && word.hasPrefix(image.registry + "/")
  }
}
