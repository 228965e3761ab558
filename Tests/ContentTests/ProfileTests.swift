import EaselModel
import EaselYAML
import FoundationEssentials
import Testing

@testable import EaselContent

/// Folders of profiles: what is read from them, and what is wrong in them.
@Suite struct ProfileTests {
  private let folder = TestFolder()

  private static let examples = "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/") + "/examples"

  private static let definition = """
    apiVersion: easel.internal/v1
    kind: Profile
    metadata: {name: shop}
    spec:
      version: 1.10
      variables:
        - {name: replicas, type: number, default: 2}
      layers:
        - {name: kubernetes, kind: kubernetes, version: v1.33-v1.35}
        - {name: web, kind: addon, version: 2.0, manifests: [web.yaml]}
    """
  private static let manifest = """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {template: {metadata: {annotations: {count: "${vars.replicas}"}}}}
    """

  private func put(_ name: String, _ text: String) throws {
    try folder.run("mkdir -p \"$(dirname '\(name)')\"")
    try Data(text.utf8).write(to: URL(filePath: "\(folder.path)/\(name)"))
  }

  private func profiles(_ path: String? = nil) throws -> [Profile] {
    try ProfileFolder.read(path ?? folder.path).compactMap { $0.record.as(Profile.self) }
  }

  /// What is wrong, as `FILE:LINE:COLUMN CODE`.
  private func faults() throws -> [String] {
    do {
      _ = try profiles()
      return []
    } catch let error as EaselError {
      return error.each.map { problem in
        let file = (problem.file ?? "-").replacing(folder.path + "/", with: "")
        return "\(file):\(problem.line ?? 0)" + (problem.column.map { ":\($0)" } ?? "") + " \(problem.code)"
      }
    }
  }

  @Test func `the example has two versions of five layers`() throws {
    let found = try profiles(Self.examples + "/edge-stack")
    #expect(found.map(\.name) == ["edge-stack@1.0.0", "edge-stack@1.1.0"])
    #expect(found[0].spec.layers.map(\.name) == ["kubernetes", "local-volumes", "web", "sensors", "journal"])
    #expect(found[1].spec.layers.map(\.name) == ["kubernetes", "local-volumes", "web", "journal", "heartbeat"])
    #expect(try #require(found[0].spec.minors).contains(KubernetesVersion(major: 1, minor: 33, patch: 6)))
    let chart = try #require(found[0].spec.layers[2].chart)
    #expect(chart.files.map(\.path).contains("templates/server.yaml") && chart.values?.path == "web-values.yaml")
    #expect(found[0].spec.layers[3].manifests.map(\.path) == ["sensors/definition.yaml", "sensors/engine-room.yaml"])
    #expect(try profiles(Self.examples + "/edge-stack/1.1.0/").map(\.name) == ["edge-stack@1.1.0"])
  }

  @Test func `versions are texts as they are written`() throws {
    try put("profile.yaml", Self.definition)
    try put("web.yaml", Self.manifest)
    let profile = try profiles()[0]
    #expect(profile.name == "shop@1.10" && profile.spec.layers[1].version == "2.0")
    #expect(profile.spec.variables[0].default == "2")
    #expect(profile.spec.layers[1].manifests.map(\.path) == ["web.yaml"])
  }

  @Test(arguments: [
    ("{replicas: \"${vars.size}\"}", "web.yaml:4:18 UnknownVariable"),
    ("{replicas: 1}\n---\nkind: Service\nmetadata: {}", "web.yaml:6:1 InvalidManifest, web.yaml:7:11 InvalidManifest"),
    ("{replicas: [1}", "web.yaml:4:20 InvalidYAML"), ("\u{0}", "profile.yaml:10:58 BinaryFile"),
  ])
  func `what is wrong in a manifest has its place`(spec: String, fault: String) throws {
    try put("profile.yaml", Self.definition)
    try put("web.yaml", Self.manifest.replacing(/\{template: .*/, with: spec))
    let found = try faults().joined(separator: ", ")
    #expect(found == fault)
  }

  @Test(arguments: [
    ("web.yaml", "none.yaml", "profile.yaml:10:58 FileUnreadable"),
    ("web.yaml", "../web.yaml", "profile.yaml:10:58 OutsideFolder"),
    ("web.yaml", "/etc/hostname", "profile.yaml:10:58 OutsideFolder"),
    ("web.yaml", "link.yaml", "profile.yaml:10:58 OutsideFolder"),
    ("web.yaml", ".", "profile.yaml:10:58 OutsideFolder"),
    ("web.yaml", "circle", "profile.yaml:10:58 TooLarge"),
    ("web.yaml", "pipe", "profile.yaml:10:58 FileUnreadable"),
    ("web.yaml", "empty", "profile.yaml:10:58 NoObjects"),
    ("manifests: [web.yaml]", "chart: empty", "profile.yaml:10:46 InvalidChart"),
    ("manifests: [web.yaml]", "chart: web.yaml", "profile.yaml:10:46 InvalidChart"),
    ("manifests: [web.yaml]", "manifests: [web.yaml], values: web.yaml", "profile.yaml:10:69 InvalidProfile"),
    ("manifests: [web.yaml]", "colour: red", "profile.yaml:10:46 UnknownField"),
    ("name: web", "name: kubernetes", "profile.yaml:10:8 DuplicateLayer"),
    ("v1.33-v1.35", "1.33", "profile.yaml:9:44 InvalidVersion"),
    ("default: 2", "default: two", "profile.yaml:7:38 InvalidValue"),
    ("kind: Profile", "kind: Cluster", "profile.yaml:1:1 InvalidProfile"),
  ])
  func `what is wrong in the definition has its place`(old: String, new: String, fault: String) throws {
    try put("profile.yaml", Self.definition.replacing(old, with: new))
    try put("web.yaml", Self.manifest)
    try folder.run("mkdir empty && ln -s /etc/hostname link.yaml && mkfifo pipe")
    try folder.run("mkdir circle && ln -s . circle/a && ln -s . circle/b")
    let found = try faults()
    #expect(found == [fault])
  }

  @Test func `all faults of all versions are told at once`() throws {
    try put("1/profile.yaml", Self.definition)
    try put("1/web.yaml", "kind: [")
    try put("2/profile.yaml", Self.definition.replacing("web.yaml", with: "none.yaml"))
    try put("README.md", "text")
    let found = try faults()
    #expect(found == ["1/web.yaml:2:1 InvalidYAML", "2/profile.yaml:10:58 FileUnreadable"])
  }

  @Test func `a variable does not make a label too long`() throws {
    let label = String(repeating: "a", count: 60) + "-${vars.replicas}"
    try put("profile.yaml", Self.definition)
    try put("web.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: web, labels: {size: '\(label)'}}}")
    #expect(try ProfileFolder.read(folder.path).count == 1)
  }

  @Test func `a copied folder needs a new version`() throws {
    for name in ["1", "2"] {
      try put("\(name)/profile.yaml", Self.definition)
      try put("\(name)/web.yaml", Self.manifest)
    }
    let found = try faults()
    #expect(found == ["2/profile.yaml:5:3 DuplicateProfile"])
  }

  @Test(arguments: ["web", "-C web ."]) func `a chart can be a packed one`(files: String) throws {
    try put("profile.yaml", Self.definition.replacing("manifests: [web.yaml]", with: "chart: web.tgz"))
    try folder.run(
      "mkdir web && echo '{apiVersion: v2, name: web, version: 1.0.0}' > web/Chart.yaml && tar czf web.tgz \(files)")
    let layer = try profiles()[0].spec.layers[1]
    #expect(layer.chart?.path == "web.tgz" && layer.content?.bytes?.isEmpty == false)
  }
}
