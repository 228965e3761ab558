internal import EaselFiles
internal import EaselModel
internal import EaselYAML

/// Reads the objects of a profile's layers as a cluster would get them: finds what would fail there, and their images.
///
/// A cluster's values are not known yet. A variable is filled with a marker, which becomes the variable again in an image's name.
struct LayerInspection {
  private let variables: [Profile.Variable]
  private let rules: ManifestRules
  private var schemas: SchemaValidator
  private let minors: [Int]
  /// By variable. Valid as a name, a number or base64, wherever the variable's own values can be.
  private let markers: [String: String]
  private var apiVersions: Set<String> = []
  private var namespace = ""
  private var found: [String: Profile.Layer.Image] = [:]

  // Of the current layer.
  private(set) var objects: Set<String> = []
  /// The names of its objects by their kinds, also of a chart's.
  private var names: [String: Set<String>] = [:]
  private(set) var usedVariables: Set<String> = []
  private(set) var warnings: [EaselError] = []
  private(set) var renderProblem: String?

  var images: [Profile.Layer.Image] { found.values.sorted { $0.reference < $1.reference } }

  init(variables: [Profile.Variable], minors: KubernetesMinors?) {
    self.variables = variables + Profile.Variable.builtIn()
    let newest = KubernetesMinor.newest.number
    let last = min(minors?.last ?? newest, newest)
    self.minors = (min(minors?.first ?? KubernetesMinor.oldest.number, last)...last).reversed()
    markers = Dictionary(
      variables.enumerated().filter { $1.type != .boolean }.map { index, variable in
        (variable.name, variable.type == .number ? "\(987_650_000 + index)" : "easelv\(100_000 + index)")
      }, uniquingKeysWith: { first, _ in first })
    rules = ManifestRules(oldestMinor: minors?.first, markers: Array(markers.values))
    schemas = SchemaValidator(markers: Array(markers.values))
  }

  mutating func startLayer(namespace: String) {
    (self.namespace, found, objects, usedVariables, warnings, renderProblem) = (namespace, [:], [], [], [], nil)
    names = [:]
  }

  /// False if the current layer certainly has no object with this field.
  func mayContain(_ field: IgnoredField) -> Bool {
    if renderProblem != nil { return true }
    guard let names = names[field.kind] else { return false }
    return !usedVariables.isEmpty || field.name.map(names.contains) ?? true
  }

  /// - Throws: what is wrong in custom resources that precede their definitions.
  mutating func finishLayer() throws {
    if let error = EaselError.all(schemas.validateDeferred()) { throw error }
  }

  /// With the defaults, and a marker where a value must be given.
  private func values(_ given: [String: String] = [:]) -> ProfileValues {
    var values = given
    for variable in variables where values[variable.name] == nil && variable.default == nil {
      if variable.type == .boolean { values[variable.name] = "false" }
      if variable.type == .choice { values[variable.name] = variable.choices.first }
      if values[variable.name] == nil, variable.required { values[variable.name] = markers[variable.name] }
    }
    return ProfileValues(variables, values: values)
  }

  // MARK: Manifests

  /// - Throws: everything that would fail in a cluster.
  mutating func add(manifest bytes: [UInt8], file: String, hasVariables: Bool) throws {
    let values = values(markers)
    var problems: [EaselError] = []
    try DocumentStream.read(bytes, file: file) { document in
      guard problems.count < 100 else { return }
      warn(document.warnings)
      do {
        let root = hasVariables ? try values.fill(document, used: &usedVariables) : document.root
        for object in ManifestObject.all(in: root) {
          let result = rules.check(object, file: file)
          problems += result.problems.isEmpty ? schemas.validate(object, file: file) : result.problems
          warn(result.warnings)
          if result.problems.isEmpty { register(object, file: file) }
          record(scan(object.json))
        }
      } catch let error as EaselError { problems += error.each }
    }
    if let error = EaselError.all(problems) { throw error }
  }

  private mutating func register(_ object: ManifestObject, file: String) {
    let json = object.json
    noteDefinition(json)
    let name = "\(json.kind.string ?? "") \(json.metadata.name.string ?? "")"
    let key = "\(json.apiVersion.string ?? "") \(json.metadata.namespace.string ?? namespace) \(name)"
    guard !objects.insert(key).inserted else { return }
    warn([
      EaselError(
        .usage, .duplicateObject, "\(name) is defined again; the last one counts", file: file,
        line: object.node.mark.line)
    ])
  }

  /// - Returns: its images.
  private mutating func scan(_ object: JSON) -> [Profile.Layer.Image] {
    names[object.kind.string ?? "", default: []].insert(object.metadata.name.string ?? "")
    let (images, gaps) = ImageScan.images(in: object)
    // A chart is rendered several times.
    warn(gaps.filter { !warnings.contains($0) })
    return images
  }

  private mutating func noteDefinition(_ object: JSON) {
    guard object.kind == "CustomResourceDefinition" else { return }
    for version in object.spec.versions.array ?? [] {
      let apiVersion = "\(object.spec.group.string ?? "")/\(version.name.string ?? "")"
      let kind = "\(apiVersion)/\(object.spec.names.kind.string ?? "")"
      apiVersions.formUnion([apiVersion, kind])
      schemas.define(kind, openAPI: version.schema.openAPIV3Schema)
    }
  }

  private mutating func warn(_ new: [EaselError]) { warnings += new.prefix(max(0, 20 - warnings.count)) }

  private mutating func record(_ images: [Profile.Layer.Image], when: [String: String]? = nil) {
    for var image in images {
      let template = markers.reduce(image.reference) { $0.replacing($1.value, with: "${vars.\($1.key)}") }
      guard let parsed = try? ImageReference(image.reference) else {
        if image.isLikely == nil {
          warn([EaselError(.usage, .invalidImage, "\"\(template)\" is not an image reference")])
        }
        continue
      }
      image.reference = template == image.reference ? parsed.description : template
      if let known = found[image.reference] {
        if when != nil {
          if known.when != when { found[image.reference]?.when = nil }
          continue
        }
        image.isLikely = known.isLikely == nil ? nil : image.isLikely
        image.isAlwaysPulled = known.isAlwaysPulled ?? image.isAlwaysPulled
      }
      image.when = when
      found[image.reference] = image
    }
  }

  // MARK: Charts

  mutating func add(values document: YAMLDocument) throws {
    warn(document.warnings)
    _ = try values(markers).fill(document, used: &usedVariables)
  }

  /// - Throws: what would fail in a cluster. If that is not certain, the chart is accepted with `renderProblem`.
  mutating func add(
    _ chart: PackedChart, release: String, values document: YAMLDocument?, helm: () throws -> TemporaryProgram
  ) throws {
    var names: Set<String> = []
    if let document { _ = try values(markers).fill(document, used: &names) }
    let used = variables.filter { names.contains($0.name) }
    do {
      let renderer = ChartRenderer(
        helm: try helm(), chart: chart, release: release, namespace: namespace, minors: minors, apiVersions: apiVersions
      )
      // In a template, a marker need not have the type that the variable's values get.
      let defaults = try render(renderer, document, [:], validates: used.allSatisfy { $0.default != nil })
      let marked = used.filter { $0.type == .string || $0.type == .number }.compactMap { variable in
        variable.required && variable.default == nil ? nil : markers[variable.name].map { (variable, $0) }
      }
      let given = Dictionary(marked.map { ($0.name, $1) }, uniquingKeysWith: { first, _ in first })
      // With markers, the names that depend on a variable are found. They replace what the defaults give.
      let templates = (marked.isEmpty ? [] : (try? render(renderer, document, given)) ?? []).filter { image in
        marked.contains { image.reference.contains($1) }
      }
      func withDefaults(_ image: Profile.Layer.Image) -> String {
        marked.reduce(image.reference) { $0.replacing($1.1, with: $1.0.default ?? "") }
      }
      let explained = templates.filter { template in defaults.contains { $0.reference == withDefaults(template) } }
      record(explained + defaults.filter { image in !explained.contains { withDefaults($0) == image.reference } })
      for variable in used where variable.type == .boolean || variable.type == .choice {
        let choices = variable.type == .boolean ? ["false", "true"] : variable.choices
        for choice in choices.prefix(16) where choice != variable.default ?? choices[0] {
          let images = (try? render(renderer, document, [variable.name: choice])) ?? []
          let new = images.filter { image in !defaults.contains { $0.reference == image.reference } }
          record(new, when: [variable.name: choice])
        }
      }
    } catch var error as EaselError {
      // A marker need not pass the chart's own checks, nor an empty value where clusters give one.
      if error.category == .usage, !error.is(.helmFailed), !used.contains(where: { $0.default == nil }) {
        throw error
      }
      renderProblem = error.message
      error.message = "the chart's images are not known: \(error.message)"
      if error.advice.isEmpty { error.remedy = "list them in the layer's images" }
      warnings += error.each.prefix(1)
    }
  }

  private mutating func render(
    _ renderer: ChartRenderer, _ document: YAMLDocument?, _ given: [String: String], validates: Bool = false
  ) throws -> [Profile.Layer.Image] {
    let filled = try document.map { try values(given).fill($0).json } ?? [:]
    let output = try renderer.render(values: filled)
    if given.isEmpty, let warning = try ReleaseSize.warning(for: renderer.chart, values: filled, output: output) {
      warnings.append(warning)
    }
    var (images, problems) = ([Profile.Layer.Image](), [EaselError]())
    for (path, text) in HelmOutput.sources(in: output) {
      let file = "\(renderer.chart.shown)/\(path)"
      try DocumentStream.read(text, file: "\(file), as rendered") { document in
        for object in ManifestObject.all(in: document.root) where object.json.kind != .null {
          // Lines of the output are not those of the template.
          problems += rules.check(object, file: file, isRendered: true).problems.map { problem in
            var problem = problem
            (problem.line, problem.column) = (nil, nil)
            return problem
          }
          // Hooks for a deletion or a rollback do not stop an installation.
          if validates, object.json.metadata.annotations["helm.sh/hook"].string?.contains("install") ?? true {
            problems += schemas.validate(object, file: file, isRendered: true)
          }
          noteDefinition(object.json)
          images += scan(object.json)
        }
      }
    }
    if let error = EaselError.all(problems) { throw error }
    return images
  }
}
