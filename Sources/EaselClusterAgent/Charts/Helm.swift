import CSys
import EaselFiles
import EaselKube
import EaselModel
import EaselProcess
import EaselYAML
import FoundationEssentials
import Glibc

/// Runs `helm`, so that its releases are real ones: `helm list` shows them, and others can go on with them.
struct Helm: Sendable {
  struct Revision: Sendable {
    var number: Int
    var status: String
    var description: String
  }

  /// The field manager of what it applies.
  static let manager = "helm"

  /// The program; nil if there is none.
  var program: String?
  /// The program that labels what a chart renders, with the arguments of `easel`; nil for this one.
  var labeller: String?

  /// Beside that of this process.
  var environment: [String: String] = [:]

  init(program: String? = findProgram("helm")) { self.program = program }

  /// Installs or upgrades the release of a layer, unless exactly this is installed.
  func install(_ rendered: Rendered, skippingDefinitions: Bool, in cluster: KubeClient) async throws {
    let (layer, namespace) = (rendered.layer, rendered.layer.namespace ?? "default")
    let last = try await history(layer.name, in: namespace).last
    if let last, last.status == "deployed", last.description.contains(rendered.digest) { return }
    if let last, last.status.hasPrefix("pending") {
      // Helm was killed and refuses everything until this is gone; what it has made stays and belongs to the next revision.
      try await cluster.delete(.secret, "sh.helm.release.v1.\(layer.name).v\(last.number)", in: namespace)
    }
    let renderer = try await PostRenderer(layer, helm: self, folder: rendered.folder)
    try await run(
      ["upgrade"] + arguments(rendered) + [
        "--install", "--create-namespace", "--description", "easel \(layer.version) \(rendered.digest)",
        "--history-max", "5",
      ] + (skippingDefinitions ? ["--skip-crds"] : []) + renderer.arguments, rendered.folder,
      environment: renderer.environment)
  }

  private func arguments(_ rendered: Rendered) throws -> [String] {
    [
      rendered.layer.name, rendered.chart ?? "", "--namespace", rendered.layer.namespace ?? "default", "--values",
      try rendered.folder.write("values.json", Array(rendered.values.text.utf8)),
    ]
  }

  /// The objects in the chart's `crds` folders. Helm would only create them, and never upgrade them.
  ///
  /// - Returns: `areComplete` is false if those of subcharts are left to Helm.
  func definitions(of rendered: Rendered) async throws -> (objects: [PendingObject], areComplete: Bool) {
    var chart = ChartFiles(rendered.layer.chart?.files.map { ($0.path, Array($0.text.utf8)) } ?? [])
    if let path = rendered.chart, path.hasSuffix(".tgz") {
      chart = try ChartFiles(
        archive: try InputFile.read(path, limit: TarReader.maxBytes) ?? [], named: rendered.layer.name
      ) {
        ChartFiles.isDefinition($0) || ChartFiles.isPackedSubchart($0)
      }
    }
    var files = chart.files.filter { ChartFiles.isDefinition($0.path) }.map { (path: $0.path, text: $0.bytes[...]) }
    var areComplete = !chart.hasDefinitionsInSubcharts()
    // Only Helm knows which subcharts the values enable.
    if !areComplete,
      let output = try? await bytes(["template"] + arguments(rendered) + ["--include-crds"], rendered.folder)
    {
      files = HelmOutput.sources(in: output).filter {
        "/\($0.path)".contains("/crds/") && !"/\($0.path)".contains("/templates/")
      }
      areComplete = true
    }
    let spool = try ObjectSpool(in: rendered.folder)
    var objects: [PendingObject] = []
    for file in files {
      try DocumentStream.read(file.text, file: "\(rendered.layer.name)/\(file.path)") {
        objects += try Rendered.objects(in: $0, of: rendered.layer, nil).map(spool.add)
      }
    }
    return (objects, areComplete)
  }

  /// Forgets a release whose objects stay.
  func forget(_ release: String, in namespace: String, _ cluster: KubeClient) async throws {
    for secret in try await cluster.list(.secret, in: namespace, labels: "owner=helm,name=\(release)").objects {
      try await cluster.delete(.secret, secret.name, in: namespace)
    }
  }

  func uninstall(_ release: String, from namespace: String) async throws {
    guard try await !history(release, in: namespace).isEmpty else { return }
    try await run(["uninstall", release, "--namespace", namespace], try TemporaryFolder())
  }

  /// The objects of the stored release with this digest, as Helm has applied them; nil if there is none.
  func objects(of layer: Profile.Layer, digest: String, in folder: TemporaryFolder) async throws -> [PendingObject]? {
    let namespace = layer.namespace ?? "default"
    guard let revision = try await history(layer.name, in: namespace).last(where: { $0.description.contains(digest) })
    else {
      return nil
    }
    let text = try await bytes(
      ["get", "manifest", layer.name, "--namespace", namespace, "--revision", "\(revision.number)"], folder)
    let spool = try ObjectSpool(in: folder)
    var objects: [PendingObject] = []
    try DocumentStream.read(text, file: layer.name) { document in
      for var object in ManifestObject.all(in: document.root).map({ KubeObject($0.json) }) where !object.name.isEmpty {
        object.metadata.labels["app.kubernetes.io/managed-by"] = "Helm"
        object.metadata.annotations["meta.helm.sh/release-name"] = .string(layer.name)
        object.metadata.annotations["meta.helm.sh/release-namespace"] = .string(namespace)
        objects.append(try spool.add(object))
      }
    }
    return objects
  }

  /// Oldest first; empty if there is no such release.
  private func history(_ release: String, in namespace: String) async throws -> [Revision] {
    do {
      let text = try await run(
        ["history", release, "--namespace", namespace, "--output", "json"], try TemporaryFolder())
      return (try JSON(parsing: Array(text.utf8)).array ?? []).map { entry in
        Revision(
          number: entry.revision.int ?? 0, status: entry.status.string ?? "",
          description: entry.description.string ?? "")
      }
    } catch let error as EaselError where error.message.contains("release: not found") {
      return []
    }
  }

  /// - Returns: what it prints.
  @discardableResult
  func run(
    _ arguments: [String], _ folder: TemporaryFolder, environment: [String: String] = [:]
  ) async throws -> String {
    String(decoding: try await bytes(arguments, folder, environment: environment), as: UTF8.self)
  }

  private func bytes(
    _ arguments: [String], _ folder: TemporaryFolder, environment: [String: String] = [:]
  ) async throws -> [UInt8] {
    guard let program else {
      throw EaselError(
        .failed, "HelmMissing", "the agent's image does not contain helm, which charts need",
        advice: "build the image with `easel image --helm PATH`")
    }
    var launch = ChildProcess.Launch([program] + arguments)
    var variables = ProcessEnvironment.current()
    for name in ["CACHE", "CONFIG", "DATA"] { variables["HELM_\(name)_HOME"] = "\(folder.path)/helm" }
    variables.merge(self.environment.merging(environment) { $1 }) { $1 }
    (launch.environment, launch.output, launch.errors) = (variables, .pipe, .pipe)
    let child: ChildProcess
    do { child = try ChildProcess(launch) } catch {
      throw EaselError(.failed, "HelmFailed", "starting helm: \(error.reason)")
    }
    return try await withTaskCancellationHandler {
      async let errors = child.errors?.text() ?? ""
      let output = try await child.output?.all() ?? []
      let complaint = try await errors
      let status = await child.wait()
      try Task.checkCancellation()
      guard status == .exited(0) else {
        let reason = HelmOutput.error(in: complaint)
        throw EaselError(.failed, "HelmFailed", "helm \(arguments[0]): \(reason.isEmpty ? "\(status)" : reason)")
      }
      return output
    } onCancel: {
      // Whoever leads now may run it as well.
      child.signal(SIGKILL)
    }
  }
}
