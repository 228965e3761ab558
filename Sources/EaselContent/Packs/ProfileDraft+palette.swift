internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

extension ProfileDraft {
  /// Converts a cluster profile that Palette has exported. `warnings` lists what could not be carried over.
  ///
  /// An export has the values of its packs, but not their charts: packs are replaced by those of the library.
  ///
  /// - Throws: `NotPalette`, or `NothingImported` with the reasons.
  package init(paletteExport bytes: [UInt8], file: String, library: PackLibrary) throws {
    guard let root = try YAMLReader.documents(bytes: bytes, file: file, dialect: .kubernetes).first?.root,
      ManifestReader.isPaletteExport(root)
    else {
      throw EaselError(
        .usage, .notPalette, "it has no spec.template.packs, as Palette's export of a profile has", file: file)
    }
    let export = root.json
    self.init(
      name: Self.label(export.metadata.name.string ?? "", limit: 40), version: export.spec.version.string ?? "1.0.0")
    for variable in export.spec.variables.array ?? [] { add(paletteVariable: variable) }
    let packs = (export.spec.template.packs.array ?? []).map { pack in (pack, values(of: pack)) }
    func priority(_ values: JSON) -> Int {
      let value = values.pack["spectrocloud.com/install-priority"]
      return value.int ?? value.string.flatMap { Int($0) } ?? 0
    }
    var ranges: [(name: String, range: String)] = []
    for (pack, values) in packs.sorted(by: { priority($0.1) < priority($1.1) }) {
      add(palettePack: pack, values: values, library, &ranges)
    }
    guard !layers.isEmpty else {
      throw EaselError(
        .usage, .nothingImported, "no layer can be carried over: \(omissions.joined(separator: "; "))", file: file)
    }
    // The version that Palette ran is usually older than today's packs allow.
    if let own = ranges.firstIndex(where: { $0.name.isEmpty }), let minor = KubernetesMinors(ranges[own].range)?.first,
      ranges.contains(where: { KubernetesMinors($0.range).map { !($0.first...$0.last).contains(minor) } ?? false })
    {
      omissions.append("Kubernetes \(ranges.remove(at: own).range): the packs do not support it")
    }
    try finish(ranges: ranges)
  }

  private static func label(_ text: String, limit: Int) -> String {
    let words = text.lowercased().split { !$0.isASCII || !($0.isLetter || $0.isNumber) }
    let label = words.joined(separator: "-").prefix(limit)
    return label.isEmpty ? "imported" : String(label.hasSuffix("-") ? label.dropLast() : label)
  }

  private mutating func add(paletteVariable json: JSON) {
    guard let name = json.name.string else { return }
    var variable = Profile.Variable(name: name, required: json.required == true, masked: json.isSensitive == true)
    variable.description = json["description"].string ?? json.displayName.string ?? ""
    variable.choices = (json.options.array ?? []).compactMap(\.value.string)
    variable.type =
      variable.choices.isEmpty ? Profile.Variable.Form(rawValue: json.format.string ?? "") ?? .string : .choice
    if let value = json.defaultValue.string, !value.isEmpty {
      if variable.masked { omissions.append("the default of the secret \(name)") } else { variable.default = value }
    }
    if json.regex.string?.isEmpty == false || json.immutable == true {
      omissions.append("the rules of the variable \(name)")
    }
    variables.append(variable)
  }

  /// Replaces each `{{ .spectro.NAME }}`; other templates stay.
  private static func replacingMacros(in text: String, with replacement: (String) -> String) -> String {
    var (result, rest) = ("", text[...])
    while let open = rest.firstRange(of: "{{"), let close = rest[open.upperBound...].firstRange(of: "}}") {
      let macro = rest[open.upperBound..<close.lowerBound].trimmed
      let isMacro = macro.hasPrefix(".spectro.")
      result += isMacro ? rest[..<open.lowerBound] + replacement(macro) : rest[..<open.upperBound]
      rest = rest[(isMacro ? close.upperBound : open.upperBound)...]
    }
    return result + rest
  }

  /// A macro without a counterpart becomes a variable that each cluster must set.
  private mutating func variable(for macro: String) -> String {
    if macro == ".spectro.system.cluster.name" { return "${vars.cluster.name}" }
    let rest = String(macro.dropFirst(".spectro.".count))
    let name = rest.hasPrefix("var.") ? String(rest.dropFirst("var.".count)) : Self.label(rest, limit: 40)
    if !variables.contains(where: { $0.name == name }) {
      variables.append(Profile.Variable(name: name, required: true, description: "Palette's \(macro)"))
      omissions.append("the value of {{\(macro)}}: set the variable \(name) for each cluster")
    }
    return "${vars.\(name)}"
  }

  private func values(of pack: JSON) -> JSON {
    // Macros are no YAML; as words they survive until the part that is carried over is known.
    let text = Self.replacingMacros(in: pack.values.string ?? "") { Self.macroStart + $0 + Self.macroEnd }
    return (try? YAMLReader.documents(bytes: Array(text.utf8), file: "", dialect: .kubernetes))?.first?.root.json
      ?? .null
  }

  private static let (macroStart, macroEnd) = ("easel-macro-start", "-easel-macro-end")

  private mutating func restored(_ text: String) -> String {
    let original = text.replacing(Self.macroStart, with: "{{").replacing(Self.macroEnd, with: "}}")
    return Self.replacingMacros(in: original.replacing("${vars.", with: "$${vars.")) { variable(for: $0) }
  }

  private mutating func add(
    palettePack pack: JSON, values: JSON, _ library: PackLibrary, _ ranges: inout [(name: String, range: String)]
  ) {
    let (name, version) = (pack.name.string ?? "", pack.version.string ?? pack.tag.string ?? "1.0.0")
    let title = "\(name) \(version)"
    if pack.layer == "os" { return omissions.append("\(title): the system is the hosts' own, or an appliance image") }
    if pack.layer == "k8s" {
      ranges.append(("", "v" + version.drop { $0 == "v" }.split(separator: ".").prefix(2).joined(separator: ".")))
      return omissions.append("the values of \(title): Kubernetes' settings belong to the cluster")
    }
    if values == .null, pack.values.string?.trimmed.isEmpty == false, pack.type != "manifest" {
      omissions.append("the values of \(title): they are not valid YAML")
    }
    var texts = (pack.manifests.array ?? []).map { ($0.name.string ?? name, $0.content.string ?? "") }
    if name == "spectro-byo-manifest" {
      texts += values.manifests["byo-manifest"].contents.string.map { [(name, $0)] } ?? []
    }
    if let known = library.packs.first(where: { $0.name == name || $0.palette?.contains(name) == true }),
      pack.type != "manifest", !layers.contains(where: { $0.name == known.name })
    {
      let used = add(known, palette: title, version: version, values: values)
      if let range = known.kubernetes, known.versions.contains(used) { ranges.append((known.name, range)) }
    } else if texts.isEmpty || pack.type != "manifest" && name != "spectro-byo-manifest" {
      let attached = texts.isEmpty ? "" : ", with its \(texts.count) attached manifests"
      return omissions.append("\(title)\(attached): there is no such pack; add a layer with its chart or manifests")
    } else {
      var unique = Self.label(name, limit: 46)
      if layers.contains(where: { $0.name == unique }) { unique += "-\(layers.count)" }
      let kind: Profile.Layer.Kind = pack.layer == "cni" ? .network : pack.layer == "csi" ? .storage : .addon
      layers.append(ProfileForm.Layer(name: unique, kind: kind, version: version.isEmpty ? "1.0.0" : version))
      layers[layers.count - 1].namespace = values.pack.namespace.string.flatMap {
        Syntax.labelProblem($0) == nil ? $0 : nil
      }
    }
    for (index, (title, text)) in texts.enumerated() {
      let path = "\(layers[layers.count - 1].name)/\(index + 1)-\(Self.label(title, limit: 50)).yaml"
      files.append((path, Array(restored(text).utf8)))
      layers[layers.count - 1].manifests = (layers[layers.count - 1].manifests ?? []) + [path]
    }
  }

  /// If Palette's pack wraps the project's chart, its version and values are kept. Other values fit nothing here.
  ///
  /// - Returns: the version.
  private mutating func add(_ pack: Pack, palette title: String, version: String, values: JSON) -> String {
    let chart = pack.chart.flatMap { $0.split(separator: "/").last.map(String.init) }
    let charts = values.charts.object ?? [:]
    guard let chart, let own = charts[chart], let text = try? ManifestWriter.yaml(value: own) else {
      omissions.append(
        "the version and the values of \(title): it is replaced by the pack \(pack.name) \(pack.versions[0])")
      add(pack, version: pack.versions[0])
      return pack.versions[0]
    }
    let kept = (pack.versions[0].hasPrefix("v") ? "v" : "") + version.drop { $0 == "v" }
    add(pack, version: kept, values: restored(text))
    if let namespace = values.pack.namespace.string, Syntax.labelProblem(namespace) == nil {
      layers[layers.count - 1].namespace = namespace
    }
    let others = charts.keys.filter { $0 != chart } + (values.manifests.object ?? [:]).keys
    if !others.isEmpty {
      omissions.append("parts of \(title) that are Palette's own: \(others.sorted().joined(separator: ", "))")
    }
    return kept
  }
}
