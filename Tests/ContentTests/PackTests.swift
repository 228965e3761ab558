import EaselClusterAPI
import EaselSite
import EaselModel
import EaselYAML
import FoundationEssentials
import Testing

@testable import EaselContent

/// Packs, and the folders that are made from them.
@Suite struct PackTests {
  private let folder = TestFolder()
  private var library: PackLibrary { get throws { try .installed(environment: ["HOME": folder.path]) } }

  private func text(_ name: String) throws -> String {
    String(decoding: try folder.run("cat '\(name)'"), as: UTF8.self)
  }

  @Test func `a folder that could not be written whole is left empty`() throws {
    var draft = try ProfileDraft(name: "shop", version: "1", packs: ["cilium"], from: library)
    draft.files += [("a/first.yaml", [1]), ("../second.yaml", [1])]
    #expect(throws: EaselError.self) { try draft.write(to: folder.path + "/shop") }
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path + "/shop") == [])
  }

  @Test func `every file in assets is a built-in pack that makes a profile`() throws {
    let assets = "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/") + "/assets/packs"
    let files = try FileManager.default.contentsOfDirectory(atPath: assets)
    #expect(try Set(library.packs.map { "\($0.name).yaml" }) == Set(files))
    for pack in try library.packs {
      try ProfileDraft(name: "shop", version: "1", packs: [pack.name], from: library).write(
        to: "\(folder.path)/\(pack.name)")
      let definition = try text("\(pack.name)/profile.yaml")
      #expect(definition.contains(pack.versions[0]) && !definition.contains("{version}"))
    }
  }

  @Test(arguments: Environment.all.map(\.name).filter { $0 != "dev" })
  func `each environment has a built-in profile with a pod network`(name: String) throws {
    let draft = try #require(try ProfileDraft(builtIn: "\(name)-default", from: library))
    #expect(draft.layers[0].version.text == "v1.33-v1.36")
    for part in name == "maas" ? ["calico"] : ["calico", "cloud-provider", "-csi"] {
      #expect(draft.layers.count { $0.name.contains(part) } == 1, "\(part)")
    }
  }

  @Test func `an earlier version of a pack keeps its own range and images`() throws {
    let draft = try ProfileDraft(name: "shop", version: "1", packs: ["longhorn@1.12.1"], from: library)
    #expect(draft.layers[0].version.text == "v1.30-v1.38" && draft.notes == [])
    #expect(draft.layers[1].images?.contains("docker.io/longhornio/csi-provisioner:v5.3.0") == true)
    for pack in try library.packs { #expect(Set((pack.differences ?? [:]).keys) == Set(pack.versions.dropFirst())) }
  }

  @Test func `the profile edge promises storage, ingress and metrics, and has a load balancer only with addresses`()
    throws
  {
    let draft = try #require(try ProfileDraft(builtIn: "edge", from: library))
    #expect(Set(draft.layers.flatMap { $0.promises ?? [] }) == Set(ClusterCheck.Promise.allCases))
    #expect(draft.layers.filter { $0.onlyIf == "addresses" }.map(\.name) == ["metallb", "metallb-addresses"])
    #expect(draft.variables.map(\.required) == [false] && draft.notes == [])
  }

  @Test(arguments: ["check the network", "check the network; or, \(Advice.carry("--profile PROFILE"))"] as [Advice])
  func `a built-in profile that cannot be downloaded says once how to carry it`(advice: Advice) throws {
    let draft = try #require(try ProfileDraft(builtIn: "edge", from: library))
    let error = #expect(throws: EaselError.self) {
      try draft.withFolder { _ in throw EaselError(.failed, .downloadFailed, "404", advice: advice) }
    }
    #expect(error?.advice.ranges(of: "content pull").count == 1 && error?.advice.contains("--profile edge") == true)
  }

  @Test func `the pod network comes first and gets the cluster's addresses`() throws {
    let draft = try ProfileDraft(name: "shop", version: "1", packs: ["longhorn", "cilium", "argo-cd"], from: library)
    #expect(draft.layers.map(\.name) == ["kubernetes", "cilium", "longhorn", "argo-cd"])
    #expect(draft.layers[0].version.text == "v1.34-v1.36")
    try draft.write(to: folder.path + "/shop")
    #expect(try text("shop/cilium-values.yaml").contains("${vars.cluster.podCIDR}"))
    #expect(#expect(throws: EaselError.self) { try draft.write(to: folder.path + "/shop") }?.code == "FolderExists")
  }

  @Test(arguments: [
    (["cilium", "calico"], "PacksConflict"), (["traefik", "traefik@1"], "PacksConflict"), (["none"], "NoSuchPack"),
  ])
  func `packs that do not fit are refused`(packs: [String], code: String) {
    #expect(
      #expect(throws: EaselError.self) { try ProfileDraft(name: "shop", version: "1", packs: packs, from: library) }?
        .code == code)
  }

  @Test func `a user's pack replaces the built-in one`() throws {
    try folder.run("mkdir -p .config/easel/packs")
    try folder.run(
      "echo '{name: cilium, description: Ours, kind: network, versions: [1.10.0], chart: \"oci://a.example/c\"}' >.config/easel/packs/c.yaml"
    )
    #expect(try library.packs.filter { $0.name == "cilium" }.map(\.versions) == [["1.10.0"]])
  }

  @Test func `a profile of a site becomes a folder with the same layers`() throws {
    let example =
      "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/") + "/examples/edge-stack/1.0.0"
    let profile = try #require(try ProfileFolder.read(example)[0].record.as(Profile.self))
    let draft = try ProfileDraft(
      profile, version: "2", sources: ProfileSources())
    try draft.write(to: folder.path + "/next")
    let next = try #require(try ProfileFolder.read(folder.path + "/next")[0].record.as(Profile.self))
    #expect(
      next.name == "edge-stack@2" && next.spec.layers == profile.spec.layers
        && next.spec.variables == profile.spec.variables)
  }

  @Test func `an export of Palette lists what is not carried over`() throws {
    let export = #"""
      {"metadata": {"name": "My Shop"}, "spec": {"version": "2.0.0", "template": {"packs": [
        {"name": "ubuntu-aws", "layer": "os", "version": "22.04"},
        {"name": "cni-calico", "layer": "cni", "version": "3.26.1"},
        {"name": "istio", "layer": "addon", "version": "1.14.3"},
        {"name": "sign", "type": "manifest", "layer": "addon", "manifests": [{"name": "a", "content": "floor: {{ .spectro.var.floor }}"}]}
      ]}}}
      """#
    let draft = try ProfileDraft(paletteExport: Array(export.utf8), file: "export.json", library: library)
    #expect(draft.name == "my-shop" && draft.layers.map(\.name) == ["kubernetes", "calico", "sign"])
    #expect(draft.files.last.map { String(decoding: $0.bytes, as: UTF8.self) } == "floor: ${vars.floor}")
    for lost in ["ubuntu-aws", "cni-calico", "istio", "floor"] {
      #expect(draft.warnings.count { $0.contains(lost) } == 1, "\(lost)")
    }
  }

  @Test func `no pack adds an image without a version`() throws {
    for pack in try library.packs {
      #expect((pack.images ?? []).allSatisfy { $0.contains(":") && !$0.hasSuffix(":latest") }, "\(pack.name)")
    }
  }
}
