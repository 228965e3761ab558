internal import EaselFiles
internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// The folder of a profile before it is written.
package struct ProfileDraft {
  package var name: String
  package var version: String
  var variables: [Profile.Variable] = []
  var layers: [ProfileForm.Layer] = []
  var files: [(path: String, bytes: [UInt8])] = []
  var notes: [String] = []
  /// The parts of Palette's export that it lacks.
  var omissions: [String] = []

  /// What the user should know or do, a sentence each.
  package var warnings: [String] { notes + omissions.map { "not carried over from Palette: \($0)" } }

  init(name: String, version: String) { (self.name, self.version) = (name, version) }

  /// The files that a user may want to edit: the values and other files of the layers, in their order.
  package var editableFiles: [String] {
    layers.flatMap { [$0.values, $0.patches].compactMap(\.self) + ($0.manifests ?? []).filter { !$0.contains("://") } }
      + [ProfileFolder.definition]
  }

  /// What the layers need of the hosts, a line each.
  package var needs: [String] {
    layers.compactMap { layer in
      let all = (layer.requires ?? []).map(\.description) + (layer.needs ?? [])
      return all.isEmpty ? nil : "\(layer.name), on the hosts: \(all.joined(separator: "; "))"
    }
  }

  /// - Throws: `FolderExists` unless the folder is new or empty.
  package func write(to folder: String) throws {
    let spec = Profile.Spec(version: version, distribution: "kubeadm")
    if let error = EaselError.all(ProfileValidation.check(name: name, spec: spec)) { throw error }
    guard ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).isEmpty else {
      throw EaselError(.conflict, .folderExists, "\(folder) is not empty", advice: "choose another folder")
    }
    let form = ProfileForm(version: version, variables: variables, layers: layers)
    let definition = Array(try ManifestWriter.definition(ofProfile: name, form).utf8)
    do {
      try Self.write(files + [(ProfileFolder.definition, definition)], to: folder)
    } catch {
      // The folder was empty, and a second attempt needs it so.
      for name in (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] {
        try? FileManager.default.removeItem(atPath: "\(folder)/\(name)")
      }
      throw error
    }
  }

  private static func write(_ files: [(String, [UInt8])], to folder: String) throws {
    for (path, bytes) in files {
      guard !path.split(separator: "/").contains("..") else {
        throw EaselError(.usage, .outsideFolder, "the path \(path) leaves the profile's folder")
      }
      try makeFolder(EaselFiles.folder(of: "\(folder)/\(path)"))
      try writeDurably(bytes, to: "\(folder)/\(path)")
    }
  }

  /// Gives a layer with a chart a values file.
  mutating func addValues(_ text: String?, to layer: inout ProfileForm.Layer) {
    let path = "\(layer.name)-values.yaml"
    layer.values = path
    files.append(
      (path, Array(("# Values for the chart of \(layer.name); they replace the chart's own.\n" + (text ?? "")).utf8)))
  }
}

extension ProfileDraft {
  /// A layer for each pack: those of the network first, otherwise in the given order.
  ///
  /// - Parameter packs: `NAME` or `NAME@VERSION`.
  package init(name: String, version: String, packs: [String], from library: PackLibrary) throws {
    self.init(name: name, version: version)
    var chosen: [Pack] = []
    for text in packs {
      let parts = text.split(separator: "@", maxSplits: 1).map(String.init)
      let pack = try library.pack(named: parts.first ?? "")
      if let other = chosen.first(where: { $0.name == pack.name || $0.provides != nil && $0.provides == pack.provides })
      {
        throw EaselError(
          .usage, .packsConflict,
          other.name == pack.name
            ? "\(pack.name) is listed twice" : "\(other.name) and \(pack.name) both provide the \(pack.provides ?? "")",
          advice: "choose one of them")
      }
      let version = parts.count > 1 ? parts[1] : pack.versions[0]
      chosen.append(pack.at(version))
      add(pack, version: version)
    }
    try finish(ranges: chosen.compactMap { pack in pack.kubernetes.map { (pack.name, $0) } })
  }

  /// - Parameter values: instead of the pack's.
  mutating func add(_ pack: Pack, version: String, values: String? = nil) {
    let pack = pack.at(version)
    func filled(_ text: String) -> String { text.replacing("{version}", with: version) }
    if !pack.versions.contains(version) {
      notes.append("\(pack.name) \(version) is not known; known: \(pack.versions.joined(separator: ", "))")
    }
    var layer = ProfileForm.Layer(name: pack.name, kind: pack.kind, version: version)
    (layer.namespace, layer.repository, layer.chart) = (pack.namespace, pack.repository, pack.chart.map(filled))
    layer.manifests = pack.manifests?.map(filled)
    // Another version has other helpers.
    layer.images = pack.images?.filter { pack.versions.contains(version) || $0.contains("{version}") }.map(filled)
    if let objects = pack.objects {
      layer.manifests = (layer.manifests ?? []) + ["\(pack.name).yaml"]
      files.append(("\(pack.name).yaml", Array(filled(objects).utf8)))
    }
    if let patches = pack.patches {
      layer.patches = "\(pack.name)-patches.yaml"
      files.append(("\(pack.name)-patches.yaml", Array(filled(patches).utf8)))
    }
    // A pack's ports can be any text, and other values can need other ports.
    if pack.kind == .network, values == nil, pack.ports?.allSatisfy({ NodePort($0) != nil }) == true {
      layer.ports = pack.ports
    }
    if pack.chart != nil { addValues(values ?? pack.values.map(filled), to: &layer) }
    let needs =
      (pack.hostNeeds ?? []) + (pack.ports.map { $0.isEmpty ? [] : ["the ports \($0.joined(separator: ", "))"] } ?? [])
    layer.needs = needs.isEmpty ? nil : needs
    layer.requires = pack.requires
    layer.promises = pack.promises
    // Other values can depend on anything.
    let earlier = layers.filter {
      pack.dependsOn?.contains($0.name) == true || $0.kind == .storage && pack.dependsOn?.contains("storage") == true
    }
    layer.dependsOn = pack.dependsOn == nil || values != nil ? nil : earlier.map(\.name)
    variables += (pack.variables ?? []).filter { new in !variables.contains { $0.name == new.name } }
    layers.append(layer)
  }

  /// Orders the layers, and adds that of Kubernetes with the minors that all ranges allow.
  mutating func finish(ranges: [(name: String, range: String)]) throws {
    layers = layers.filter { $0.kind == .network } + layers.filter { $0.kind != .network }
    let minors = ranges.compactMap { KubernetesMinors($0.range) }
    guard let first = minors.map(\.first).max(), let last = minors.map(\.last).min() else { return }
    guard first <= last else {
      throw EaselError(
        .usage, .packsConflict,
        "no Kubernetes version fits all: " + ranges.map { "\($0.name) \($0.range)" }.joined(separator: ", "),
        advice: "leave one of them out")
    }
    let range = first == last ? "v1.\(first)" : "v1.\(first)-v1.\(last)"
    layers.insert(ProfileForm.Layer(name: "kubernetes", kind: .kubernetes, version: range), at: 0)
  }
}
