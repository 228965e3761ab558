internal import EaselClusterAPI
internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel
internal import EaselYAML

/// Reads the files that a `profile.yaml` names into an archive for each layer, and collects everything that is wrong in them.
final class ProfileReading {
  private let definition: ProfileDefinition
  private let files: ProfileFiles
  private let sources: ProfileSources
  private let variables: [Profile.Variable]
  private var lock = ProfileLock()
  private var inspection: LayerInspection
  /// Of the layer that is being read.
  private var patches: ManifestPatches?
  private var problems: [EaselError] = []
  /// Fields whose files could not be read: that nothing came from them is no second error.
  private var unread: [String] = []

  init(_ definition: ProfileDefinition, _ files: ProfileFiles, _ sources: ProfileSources) {
    (self.definition, self.files, self.sources) = (definition, files, sources)
    variables = (definition.form.variables ?? []).map(\.variable)
    let minors = definition.form.layers?.first { $0.kind == .kubernetes }.flatMap { KubernetesMinors($0.version.text) }
    inspection = LayerInspection(variables: variables, minors: minors)
  }

  func manifest() throws -> Manifest {
    let form = definition.form
    let lockFile = "\(files.folder)/\(ProfileLock.fileName)"
    if files.exists(ProfileLock.fileName) {
      lock = try ProfileLock(bytes: files.bytes(ProfileLock.fileName), file: lockFile)
    }
    let layers = try (form.layers ?? []).enumerated().map { try layerOrPlaceholder($1, "spec.layers[\($0)]") }
    if layers.isEmpty {
      problems.append(
        definition.error("spec.layers", .noLayers, "the profile has no layers", advice: "list them in spec.layers"))
    }
    let spec = Profile.Spec(
      version: form.version.text, distribution: form.distribution ?? "kubeadm", layers: layers, variables: variables)
    let manifest = definition.manifest(spec)
    problems += ProfileValidation.check(name: definition.name, spec: spec)
      .filter { problem in !unread.contains { $0.hasPrefix(problem.field ?? "-") } }
      .flatMap { manifest.placed($0).each }
    if let error = EaselError.all(Array(problems.prefix(100))) { throw error }
    if sources.locks, lock.isChanged {
      do { try writeDurably(try lock.bytes(), to: lockFile) } catch {
        sources.warnings.append(
          EaselError(.failed, .notLocked, "the digests of its sources were not saved", file: lockFile))
      }
    }
    return manifest
  }

  // MARK: Layers

  /// Only a failed download is forgiven: an error in the layer's own files remains one.
  private func layerOrPlaceholder(_ form: ProfileForm.Layer, _ field: String) throws -> Profile.Layer {
    let earlier = problems.count
    var layer = try layer(form, field)
    guard sources.allowsPlaceholders, problems.count > earlier,
      problems[earlier...].allSatisfy({ $0.is(.downloadFailed, .contentMissing) }), Self.isPack(form)
    else { return layer }
    problems.removeSubrange(earlier...)
    unread.removeAll { $0.hasPrefix(field) }
    let file = Profile.Layer.placeholder(for: form.name)
    let archive = try TarBuilder()
    try archive.add(LayerArchive.manifest(0), Array(file.text.utf8))
    let bytes = try archive.finish()
    layer.manifests = [Profile.File(path: file.path, fingerprintOf: file.text)]
    layer.chart = nil
    layer.patches = nil
    layer.content = Profile.Layer.Content(sha256: SHA256.hex(bytes), size: bytes.count)
    layer.content?.bytes = bytes
    sources.warnings.append(
      EaselError(
        .failed, .simulatedSite, "\(form.name) could not be downloaded: this simulated site uses a placeholder for it"))
    return layer
  }

  /// Whether a layer has the addresses of a known version of a pack, so that none of them is mistyped.
  private static func isPack(_ form: ProfileForm.Layer) -> Bool {
    guard let pack = try? PackLibrary.installed().pack(named: form.name), pack.versions.contains(form.version.text)
    else { return false }
    var draft = ProfileDraft(name: form.name, version: form.version.text)
    draft.add(pack, version: form.version.text)
    return draft.layers.contains {
      $0.chart == form.chart && $0.repository == form.repository && $0.manifests == form.manifests
    }
  }

  private func layer(_ form: ProfileForm.Layer, _ field: String) throws -> Profile.Layer {
    var layer = Profile.Layer(name: form.name, kind: form.kind, version: form.version.text, namespace: form.namespace)
    layer.images = form.images ?? []
    layer.waitsForHealth = form.waitsForHealth ?? layer.waitsForHealth
    layer.dependsOn = form.dependsOn
    layer.onlyIf = form.onlyIf
    layer.requires = form.requires
    layer.promises = form.promises
    layer.drift = form.drift ?? layer.drift
    layer.onFailure = form.onFailure ?? layer.onFailure
    (layer.ignoreFields, layer.machineImages) = (form.ignoreFields, form.machineImages)
    for key in (form.machineImages ?? [:]).keys.sorted() {
      attempt("\(field).machineImages") { try Environment.check(imageKey: key) }
    }
    (layer.imagePullPolicy, layer.needs) = (form.imagePullPolicy, form.needs)
    for (index, image) in layer.images.enumerated() {
      attempt("\(field).images[\(index)]") { _ = try ImageReference(image) }
    }
    let chartFields = [
      ("values", form.values), ("repository", form.repository), ("chartVersion", form.chartVersion?.text),
    ]
    for (name, value) in chartFields where value != nil && form.chart == nil {
      problems.append(
        definition.error(
          "\(field).\(name)", .invalidProfile, "\(name) is only used with a chart", advice: "add chart: DIR"))
    }

    let archive = try TarBuilder()
    inspection.startLayer(namespace: form.namespace ?? "default")
    (layer.ports, patches) = (form.ports, nil)
    if let path = form.patches {
      attempt("\(field).patches") {
        let file = Profile.File(path: path, text: try files.text(path))
        (layer.patches, patches) = (
          file, try ManifestPatches(file, in: files.folder, namespace: form.namespace ?? "default")
        )
      }
    }
    for (index, path) in (form.manifests ?? []).enumerated() {
      attempt("\(field).manifests[\(index)]") { try addManifests(path, to: &layer, archive) }
    }
    for patch in patches?.unused ?? [] where !unread.contains(where: { $0.hasPrefix(field) }) {
      problems.append(
        definition.error(
          "\(field).patches", .invalidPatch, "the patch for \(patch) matches no object",
          advice: "patches change the manifests that the layer names by URL"))
    }
    if form.chart == nil, !layer.manifests.isEmpty, inspection.objects.isEmpty,
      !unread.contains(where: { $0.hasPrefix(field) })
    {
      problems.append(definition.error("\(field).manifests", .noObjects, "its files contain no object"))
    }
    if form.chart != nil {
      var values: YAMLDocument?
      var valuesFile: Profile.File?
      if let path = form.values { attempt("\(field).values") { (valuesFile, values) = try addValues(path, archive) } }
      let canRender = form.values == nil || valuesFile != nil
      attempt("\(field).chart") { layer.chart = try addChart(form, values: values, renders: canRender, archive) }
      layer.chart?.values = valuesFile
    }
    attempt(field) { try inspection.finishLayer() }
    // Whoever lists images has looked into it.
    sources.warnings += inspection.warnings.filter { !$0.is(.imagesIncomplete) || layer.images.isEmpty }.map {
      placed($0, field)
    }
    for (index, ignored) in (form.ignoreFields ?? []).enumerated() where !inspection.mayContain(ignored) {
      sources.warnings.append(
        definition.error(
          "\(field).ignoreFields[\(index)]", .unusedField,
          "the layer has no \(ignored.kind)\(ignored.name.map { " \($0)" } ?? "")", advice: "check kind and name"))
    }
    guard !layer.manifests.isEmpty || layer.chart != nil else { return layer }
    let bytes = try archive.finish()
    var content = Profile.Layer.Content(sha256: SHA256.hex(bytes), size: bytes.count)
    (content.variables, content.images) = (inspection.usedVariables.sorted(), inspection.images)
    (content.renderProblem, content.bytes) = (inspection.renderProblem, bytes)
    layer.content = content
    return layer
  }

  private func attempt(_ field: String, _ read: () throws -> Void) {
    do { try read() } catch {
      unread.append(field)
      problems += EaselError(wrapping: error).each.map { placed($0, field) }
    }
  }

  /// An error without a place gets that of the field.
  private func placed(_ problem: EaselError, _ field: String) -> EaselError {
    guard problem.file == nil else { return problem }
    var error = definition.error(field, .invalidValue, problem.message, advice: problem.remedy)
    error.code = problem.code
    if problem.category != .notFound { error.category = problem.category }
    return error
  }

  // MARK: Files

  private func fetch(_ source: RemoteSource) throws -> [UInt8] {
    let bytes = try sources.fetch(source, lock: &lock)
    try files.count(bytes: Int64(bytes.count))
    return bytes
  }

  /// A file, a URL, or all files of a folder that can be manifests.
  private func addManifests(_ path: String, to layer: inout Profile.Layer, _ archive: TarBuilder) throws {
    let isRemote = path.contains("://")
    var found: [EaselError] = []
    for name in isRemote || (try? files.isFolder(path)) != true ? [path] : try manifests(in: path) {
      let text = try isRemote ? ProfileFiles.text(try fetch(.manifest(name)), named: name) : files.text(name)
      var bytes = Array(text.utf8)
      if isRemote, let patched = try patches?.apply(to: bytes, file: name) {
        try archive.add(LayerArchive.original(layer.manifests.count), bytes)
        bytes = patched
      }
      do {
        try inspection.add(manifest: bytes, file: isRemote ? name : "\(files.folder)/\(name)", hasVariables: !isRemote)
      } catch let error as EaselError { found += error.each }
      try archive.add(LayerArchive.manifest(layer.manifests.count), bytes)
      layer.manifests.append(Profile.File(path: name, fingerprintOf: text))
    }
    if let error = EaselError.all(found) { throw error }
  }

  private func manifests(in folder: String) throws -> [String] {
    func name(_ path: String) -> Substring { path.split(separator: "/").last ?? "" }
    let paths = try files.files(below: folder) { path, isFolder in
      isFolder
        ? name(path).hasPrefix(".")
        : name(path) != "Kustomization" && ![".yaml", ".yml", ".json"].contains(where: path.hasSuffix)
    }
    if let path = paths.first(where: {
      ["kustomization.yaml", "kustomization.yml", "Kustomization"].contains(name($0))
    }) {
      throw ManifestRules.kustomization(file: "\(files.folder)/\(path)")
    }
    // kubectl reads hidden files too, but most belong to editors and other tools.
    let manifests = paths.filter { path in
      guard name(path).hasPrefix(".") else { return true }
      let first = try? YAMLReader.documents(bytes: files.bytes(path), file: path, dialect: .kubernetes).first?.root
      return first?["apiVersion"] != nil && first?["kind"] != nil
    }
    guard !manifests.isEmpty else {
      throw EaselError(.usage, .noObjects, "the folder \(folder) contains no .yaml, .yml or .json file")
    }
    return manifests
  }

  private func addValues(_ path: String, _ archive: TarBuilder) throws -> (Profile.File, YAMLDocument?) {
    let text = try files.text(path)
    let documents = try YAMLReader.documents(
      bytes: Array(text.utf8), file: "\(files.folder)/\(path)", dialect: .kubernetes)
    for document in documents { try inspection.add(values: document) }
    if let wrong = documents.first(where: { $0.root.json.object == nil }) {
      throw EaselError(
        .usage, .invalidValues, "values are a mapping of fields", file: wrong.file, line: wrong.root.mark.line)
    }
    try archive.add(LayerArchive.values, Array(text.utf8))
    return (Profile.File(path: path, fingerprintOf: text), YAMLDocument(merging: documents))
  }

  private func addChart(
    _ form: ProfileForm.Layer, values: YAMLDocument?, renders: Bool, _ archive: TarBuilder
  ) throws -> Profile.Chart {
    let path = form.chart ?? ""
    let reader = ChartReader(files: files, fetch: fetch)
    let source = try RemoteSource.chart(
      path, repository: form.repository, version: (form.chartVersion ?? form.version).text)
    let packed =
      try source.map { try reader.chart(archive: try fetch($0), path: path, shown: path) } ?? reader.chart(at: path)
    if renders { try inspection.add(packed, release: form.name, values: values, helm: sources.helm) }
    try archive.add(LayerArchive.chart, packed.archive)
    var chart = Profile.Chart(path: path, files: packed.files)
    (chart.repository, chart.version) = (form.repository, form.chartVersion?.text)
    return chart
  }
}
