/// The images of a profile's add-ons, as containerd names them. Pull, `wanted`, the plan and the import all use this list.
package struct ProfileImages: Sendable, Hashable {
  /// Those of containers, and those that layers list.
  package var required: [String] = []
  /// Those that other fields seem to name.
  package var likely: [String] = []
  /// By layer: those that the kubelet pulls even if the host has them.
  package var alwaysPulled: [String: [String]] = [:]
  /// By image: the variable without a value that its name contains.
  package var unresolved: [String: String] = [:]
  /// The layers with a chart whose images are not known.
  package var incomplete: [Profile.Layer] = []

  package var all: [String] { (required + likely).sorted() }
}

extension Profile.Spec {
  /// - Parameters:
  ///   - values: of a cluster's variables.
  ///   - forAnyChoice: also the images that other values of booleans and choices would need.
  package func images(values: [String: String], forAnyChoice: Bool = false) -> ProfileImages {
    var known = values
    for variable in variables where !variable.masked {
      known[variable.name] = values[variable.name] ?? variable.default ?? (variable.required ? nil : "")
    }
    var images = ProfileImages()
    var (required, likely) = (Set<String>(), Set<String>())
    for layer in addOns {
      if layer.chart != nil, layer.images.isEmpty, layer.content == nil || layer.content?.renderProblem != nil {
        images.incomplete.append(layer)
      }
      required.formUnion(layer.images.compactMap { try? ImageReference($0).description })
      for image in layer.content?.images ?? layer.manifests.flatMap(\.images) {
        guard forAnyChoice || (image.when ?? [:]).allSatisfy({ known[$0.key] == $0.value }) else { continue }
        var reference = image.reference
        if layer.content == nil || reference.utf8.contains(UInt8(ascii: "$")) {
          for (name, value) in known { reference = reference.replacing("${vars.\(name)}", with: value) }
          if let use = Profile.File(path: "", text: reference).variableUses.first, image.isLikely == nil {
            images.unresolved[image.reference] = use.name
          }
          guard let parsed = try? ImageReference(reference) else { continue }
          reference = parsed.description
        }
        if image.isLikely == true { likely.insert(reference) } else { required.insert(reference) }
        if image.isAlwaysPulled == true, layer.imagePullPolicy == nil {
          images.alwaysPulled[layer.name, default: []].append(reference)
        }
      }
    }
    (images.required, images.likely) = (required.sorted(), likely.subtracting(required).sorted())
    return images
  }
}

extension Profile.File {
  /// For a layer without content, whose objects were never read: the word after each `image:`.
  fileprivate var images: [Profile.Layer.Image] {
    let words = text.split { $0.isWhitespace || "{,\"'".contains($0) }
    var images: [Profile.Layer.Image] = []
    for (index, word) in words.enumerated() where word == "image:" || word == "image" {
      var rest = words[(index + 1)...]
      if word == "image", rest.popFirst() != ":" { continue }
      guard var name = rest.popFirst().map(String.init), !name.hasSuffix(":") || name.hasSuffix("$") else { continue }
      // The brace of a variable has split the name.
      while name.hasSuffix("$"), let next = rest.popFirst() { name += "{" + next }
      while name.hasSuffix("]") || name.count(where: { $0 == "}" }) > name.count(where: { $0 == "{" }) {
        name.removeLast()
      }
      images.append(Profile.Layer.Image(name, isLikely: true))
    }
    return images
  }
}
