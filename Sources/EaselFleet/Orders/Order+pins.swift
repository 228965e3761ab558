import EaselModel
import EaselYAML

/// The fields in a site's own files. They win over those of its groups.
extension Order {
  private var groupLayers: ManifestLayers {
    get throws {
      try ManifestLayers(files.filter { !$0.path.hasPrefix("sites/\(site)/") || $0.path.hasPrefix(overlayFolder) })
    }
  }

  /// The fields of its groups that have no effect at this site, a sentence each.
  ///
  /// - Parameter earlier: an order whose groups' values are left out.
  func overrides(changedSince earlier: Order?) throws -> [String] {
    let (all, before) = (try layers().specs, try? earlier?.groupLayers.specs)
    var found = files.filter { $0.path.hasPrefix(overlayFolder) && earlier == nil }.map {
      "a rollout has left its own version of \($0.path.dropFirst(overlayFolder.count)), until it ends or you run: easel fleet unpin SITE"
    }
    for (key, spec) in try groupLayers.specs where spec != before?[key] {
      for path in spec.fieldPaths
      where spec[path: path] != before?[key]?[path: path] && spec[path: path] != all[key]?[path: path] {
        let field = path.joined(separator: ".")
        found.append(
          "the site's own files override \(key) \(field) of its groups (easel fleet unpin SITE --field \(field))")
      }
    }
    return found.sorted()
  }

  /// Defines a cluster as its site has reported it, with only the fields that differ from its groups and from the defaults.
  mutating func define(_ name: String, as reported: JSON) throws -> [String: String] {
    let manifests = try layers().manifests().filter { $0.record.kind == .cluster && $0.record.name == name }
    let groups = try manifests.flatMap { try OrderPart.all(of: $0, for: nil) }.first?.named ?? .null
    var own = try JSON(encoding: reported.decoded(as: Cluster.Spec.self).withoutDerivedFields(of: name, groups: groups))
    func result(_ spec: JSON) -> Cluster.Spec? { try? JSON.null.overlaid(with: groups).merged(with: spec).decoded() }
    let wanted = result(own)
    func prune(_ value: JSON, put: (JSON) -> JSON) -> JSON {
      var kept = value
      for key in (value.object ?? [:]).keys.sorted() {
        var without = kept
        without[key] = .null
        guard wanted == nil || result(put(without)) != wanted else {
          kept = without
          continue
        }
        kept[key] = prune(kept[key]) { field in
          without[key] = field
          return put(without)
        }
      }
      guard var elements = value.array else { return kept }
      for index in elements.indices where elements[index].object != nil {
        elements[index] = prune(elements[index]) { element in
          put(.array(elements[..<index] + [element] + elements[(index + 1)...]))
        }
      }
      return .array(elements)
    }
    own = prune(own) { $0 }
    return own == [:] ? [:] : append(try Self.document(name, own), to: "sites/\(site)/cluster-\(name).yaml")
  }

  /// Removes fields from the site's own files: those below the given paths that a group names, or else all that repeat a group or a default.
  ///
  /// - Parameter keepsOverlay: false also removes the site's versions of its groups' files, unless there are paths.
  /// - Returns: the new texts, with nil for a file that has nothing left.
  mutating func unpin(_ fields: [[String]], keepsOverlay: Bool) throws -> [String: String?] {
    var texts: [String: String?] = [:]
    for file in files where file.path.hasPrefix(overlayFolder) && fields.isEmpty && !keepsOverlay {
      texts[file.path] = .some(nil)
    }
    // What repeats such a version need not repeat the group's own file.
    guard texts.isEmpty else { return texts }
    for path in files.map(\.path) where path.hasPrefix("sites/") && !path.hasPrefix(overlayFolder) {
      guard var editor = text(of: path).map(SpecEditor.init) else { continue }
      let groups = try groupLayers.specs
      for pin in try editor.fields() {
        let isChosen =
          fields.contains { pin.path.starts(with: $0) } && groups[pin.key]?[path: pin.path] ?? .null != .null
        guard isChosen || fields.isEmpty, let edited = try editor.removing(pin) else { continue }
        var changed = self
        changed.write(edited.text, to: path)
        guard try isChosen || (try? changed.meaning()) == meaning() else { continue }
        self = changed
        editor = edited
        texts[path] = try edited.isEmpty() ? .some(nil) : edited.text
      }
    }
    return texts
  }

  /// A whole definition means the same with and without its defaults; other parts mean the fields that they name.
  private func meaning() throws -> [String: JSON] {
    try manifests().flatMap { try OrderPart.all(of: $0, for: nil) }.reduce(into: [:]) { all, part in
      let spec = try part.kind == .cluster ? part.definition?.decoded(as: Cluster.Spec.self) : nil
      all[part.key] = try spec.map { try JSON(encoding: $0) } ?? part.definition ?? part.named
    }
  }
}

extension JSON {
  /// As layers are merged: a list is replaced as a whole.
  fileprivate func merged(with later: JSON) -> JSON {
    guard object != nil, let fields = later.object else { return later }
    return fields.reduce(into: self) { $0[$1.key] = self[$1.key].merged(with: $1.value) }
  }
}

extension Cluster.Spec {
  /// Without what Easel sets, and what it gives every new cluster unless a group says otherwise.
  fileprivate func withoutDerivedFields(of name: String, groups: JSON) -> Self {
    var spec = self
    if controlPlane.endpoint == "api.\(name).easel.internal:6443", groups.controlPlane.endpoint == .null {
      spec.controlPlane.endpoint = nil
    }
    if settings.encryptSecrets == true, groups.settings.encryptSecrets == .null { spec.settings.encryptSecrets = nil }
    for login in settings.logins { spec.settings[login: login.host].loginRevision = 0 }
    spec.infrastructure?.revision = nil
    spec.infrastructure?.machineRevision = nil
    spec.infrastructure?.networkPorts = nil
    spec.infrastructure?.osLayer = nil
    spec.infrastructure?.osLayerImage = nil
    return spec
  }
}
