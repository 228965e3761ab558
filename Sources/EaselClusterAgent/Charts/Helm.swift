import CSys
import EaselFiles
import EaselKube
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import Synchronization

/// Runs `helm`, so that its releases are real ones: `helm list` shows them, and others can go on with them.
struct Helm: Sendable {
  private final class VersionCache: Sendable { let versions = Mutex<[String?: String]>([:]) }

  /// The field manager of what it applies.
  static let manager = "helm"

  /// The program; nil if there is none.
  var program: String?
  /// The program that labels what a chart renders, with the arguments of `easel`; nil for this one.
  var labeller: String?

  /// Beside that of this process.
  var environment: [String: String] = [:]
  private let cache = VersionCache()

  init(program: String? = findProgram("helm")) { self.program = program }

  /// Installs or upgrades the release of a layer, unless exactly this is installed.
  ///
  /// - Parameters:
  ///   - isRollback: runs no hooks, as they have run for this version before.
  ///   - live: the values of the ignored fields.
  func install(
    _ rendered: Rendered, skippingDefinitions: Bool, isRollback: Bool, live: PostRendering.LiveFields,
    in cluster: KubeClient
  ) async throws {
    let (layer, namespace) = (rendered.layer, rendered.layer.namespace ?? "default")
    let last = try await StoredRelease.history(of: layer.name, in: namespace, cluster).first
    if let last, last.status == "deployed", last.manifest(withDigest: rendered.digest) != nil { return }
    if let last, last.status.hasPrefix("pending") {
      // Helm was killed and refuses everything until this is gone; what it has made stays and belongs to the next revision.
      try await last.delete(in: cluster)
    }
    // Helm upgrades no release whose removal has failed.
    if last?.status == "uninstalling" { try await forget(layer.name, in: namespace, cluster) }
    let renderer = try await PostRenderer(layer, helm: self, folder: rendered.folder)
    var variables = renderer.environment
    if !live.objects.isEmpty {
      variables[PostRendering.LiveFields.variable] = try rendered.folder.write("live.json", JSONWriter.encode(live))
    }
    var options = (skippingDefinitions ? ["--skip-crds"] : []) + (isRollback ? ["--no-hooks"] : [])
    // Helm 4 would also label a namespace that exists, which the layer that has it would take for drift.
    if (try? await cluster.get(.namespace, namespace)) == nil { options.append("--create-namespace") }
    try await run(
      ["upgrade"] + arguments(rendered, chart: rendered.chart ?? "") + [
        "--install", "--description", "easel \(layer.version) \(rendered.digest)", "--history-max", "5",
      ] + options + renderer.arguments, rendered.folder, environment: variables)
  }

  func arguments(_ rendered: Rendered, chart: String) throws -> [String] {
    [
      rendered.layer.name, chart, "--namespace", rendered.layer.namespace ?? "default", "--values",
      try rendered.folder.write("values.json", Array(rendered.values.text.utf8)),
    ]
  }

  /// Forgets a release whose objects stay.
  func forget(_ release: String, in namespace: String, _ cluster: KubeClient) async throws {
    for revision in try await StoredRelease.history(of: release, in: namespace, cluster) {
      try await revision.delete(in: cluster)
    }
  }

  func uninstall(_ release: String, from namespace: String, _ cluster: KubeClient) async throws {
    guard try await !StoredRelease.history(of: release, in: namespace, cluster).isEmpty else { return }
    try await run(["uninstall", release, "--namespace", namespace], try TemporaryFolder())
  }

  func version(_ folder: TemporaryFolder) async throws -> String {
    if let known = cache.versions.withLock({ $0[program] }) { return known }
    let version = String(decoding: try await run(["version", "--short"], folder), as: UTF8.self)
    cache.versions.withLock { $0[program] = version }
    return version
  }

  /// - Returns: what it prints.
  @discardableResult
  func run(
    _ arguments: [String], _ folder: TemporaryFolder, environment: [String: String] = [:]
  ) async throws -> [UInt8] {
    guard let program else {
      throw EaselError(
        .failed, .helmMissing, "the agent's image does not contain helm, which charts need",
        advice: "build the image with `easel image --helm PATH`")
    }
    var launch = ChildProcess.Launch([program] + arguments)
    var variables = ProcessEnvironment.current()
    for name in ["CACHE", "CONFIG", "DATA"] { variables["HELM_\(name)_HOME"] = "\(folder.path)/helm" }
    variables["HELM_DRIVER"] = "secret"
    // Go collects garbage rarely until it nears this limit, which is a soft one.
    variables.merge(["GOGC": "400", "GOMEMLIMIT": "96MiB"]) { given, _ in given }
    variables.merge(self.environment.merging(environment) { $1 }) { $1 }
    (launch.environment, launch.output, launch.errors) = (variables, .pipe, .pipe)
    let child: ChildProcess
    do { child = try ChildProcess(launch) } catch {
      throw EaselError(.failed, .helmFailed, "starting helm: \(error.reason)")
    }
    return try await withTaskCancellationHandler {
      async let errors = child.errors?.text() ?? ""
      let output = try await child.output?.all() ?? []
      let complaint = try await errors
      let status = await child.wait()
      try Task.checkCancellation()
      guard status == .exited(0) else {
        let reason = SecretFilter.ofProgram(HelmOutput.error(in: complaint))
        throw EaselError(.failed, .helmFailed, "helm \(arguments[0]): \(reason.isEmpty ? "\(status)" : reason)")
      }
      return output
    } onCancel: {
      // Whoever leads now may run it as well.
      child.signal(SIGKILL)
    }
  }
}
