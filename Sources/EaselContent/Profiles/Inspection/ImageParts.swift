internal import EaselModel
internal import EaselYAML

/// Finds the images that an object names in several fields, variables or options, such as `repository`, `image` and `version`.
struct ImageParts {
  private enum Role { case registry, hub, repository, image, name, tag, digest }

  /// How the names of the parts end; a longer ending comes before one that it contains.
  private static let endings: [(text: String, role: Role)] = [
    ("registry", .registry), ("hub", .hub), ("repository", .repository), ("repo", .repository), ("baseimage", .image),
    ("imagename", .image), ("image", .image), ("name", .name), ("tag", .tag), ("version", .tag), ("digest", .digest),
  ]

  private(set) var images: [String] = []
  /// The texts that are only a part of an image.
  private(set) var fragments: Set<String> = []
  /// The parts that give no whole reference.
  private(set) var incomplete: [String] = []

  init(_ object: JSON) {
    for (key, value) in object.object ?? [:] where key != "metadata" && key != "status" {
      search(value, named: key, inherited: [:])
    }
  }

  /// - Parameter inherited: a hub and its tag also hold for the mappings below them.
  private mutating func search(_ value: JSON, named name: String, inherited: [Role: String]) {
    switch value {
    case .object(let fields) where value.enabled != false:
      var inherited = inherited
      let own = read(fields, named: name, inherited: inherited)
      if let hub = own[.hub] { (inherited[.hub], inherited[.tag]) = (hub, own[.tag] ?? inherited[.tag]) }
      let count = images.count
      for (key, field) in fields { search(field, named: key, inherited: inherited) }
      if let hub = own[.hub], own[.image] == nil, own[.tag] != nil, images.count == count { incomplete.append(hub) }
    case .array(let elements):
      _ = read(Self.settings(in: elements), named: "", inherited: [:])
      for element in elements { search(element, named: name, inherited: inherited) }
    case .string(let text) where Self.mayHoldParts(text):
      let documents = try? YAMLReader.documents(bytes: Array(text.utf8), file: "", dialect: .kubernetes)
      for root in (documents ?? []).map(\.root.json) where root.string == nil {
        search(root, named: name, inherited: [:])
      }
    default: break
    }
  }

  /// Most texts are no configuration, and some are large.
  private static func mayHoldParts(_ text: String) -> Bool {
    guard (20..<200_000).contains(text.utf8.count) else { return false }
    return text.utf8.split(separator: 58).dropLast().contains { before in
      let key = String(decoding: before.suffix(11), as: UTF8.self).lowercased().filter { $0 != "\"" }
      return ["image", "hub", "repository"].contains(where: key.hasSuffix)
    }
  }

  /// Environment variables and options as a mapping.
  private static func settings(in elements: [JSON]) -> [String: JSON] {
    var settings: [String: JSON] = [:]
    for (index, element) in elements.enumerated() {
      if let name = element.name.string { settings[name] = element.value }
      guard let option = element.string, option.hasPrefix("-") else { continue }
      let parts = option.split(separator: "=", maxSplits: 1).map(String.init)
      settings[parts[0]] = parts.count == 2 ? .string(parts[1]) : elements.dropFirst(index + 1).first
    }
    return settings
  }

  /// Joins the parts whose names begin alike, such as `AGENT_IMAGE` and `AGENT_IMAGE_TAG`.
  ///
  /// - Returns: the parts without such a beginning.
  private mutating func read(_ fields: [String: JSON], named name: String, inherited: [Role: String]) -> [Role: String]
  {
    var groups: [String: [Role: String]] = [:]
    var labelled: Set<String> = []
    for (key, value) in fields.sorted(by: { $0.key > $1.key }) {
      guard let text = Self.text(value) else { continue }
      let plain = key.lowercased().filter { $0.isLetter || $0.isNumber }
      guard let ending = Self.endings.first(where: { plain.hasSuffix($0.text) }) else { continue }
      var prefix = String(plain.dropLast(ending.text.count))
      if prefix.hasSuffix("image") { prefix.removeLast("image".count) }
      if plain.contains("image") || name.lowercased().contains("image") { labelled.insert(prefix) }
      // `tag` is the better one, and comes later than `version`.
      groups[prefix, default: [:]][ending.role] = text
    }
    for (prefix, parts) in groups {
      let isLabelled = labelled.contains(prefix)
      var parts = parts
      // Beside `image`, or outside of an image's mapping, a name is that of something else.
      if name.lowercased().contains("image"), parts[.image] == nil { parts[.image] = parts[.name] }
      if prefix.isEmpty, parts[.image] != nil { parts.merge(inherited) { own, _ in own } }
      join(parts, isLabelled: isLabelled)
    }
    return groups[""] ?? [:]
  }

  private mutating func join(_ parts: [Role: String], isLabelled: Bool) {
    let texts = [Role.registry, .hub, .repository, .image].compactMap { parts[$0] }
    guard parts[.image] != nil || parts[.repository] != nil else { return }
    // A later part with a host of its own is complete.
    let start = texts.lastIndex { $0.contains("/") && Self.startsWithHost($0) } ?? 0
    let name = texts[start...].map { $0.hasSuffix("/") ? String($0.dropLast()) : $0 }.joined(separator: "/")
    guard isLabelled || Self.startsWithHost(name), (try? ImageReference(name)) != nil,
      !ImageScan.isOtherFile(name[...])
    else { return }
    var reference = name
    if name.split(separator: "/").last?.contains(":") == true {
      if start == texts.count - 1 { return }
    } else if let version = parts[.digest] ?? parts[.tag] {
      reference += (version.hasPrefix("sha256:") ? "@" : ":") + version
    } else {
      // A single `image` without a tag means the latest one.
      guard isLabelled, start < texts.count - 1 || parts[.image] == nil else { return }
      incomplete.append(name)
      return fragments.formUnion(texts)
    }
    images.append(reference)
    fragments.formUnion(texts)
  }

  private static func startsWithHost(_ text: String) -> Bool {
    text.prefix { $0 != "/" }.contains { $0 == "." || $0 == ":" }
  }

  private static func text(_ value: JSON) -> String? {
    switch value {
    case .string(let text): (1...255).contains(text.utf8.count) ? text : nil
    case .int, .double: value.text
    default: nil
    }
  }
}
