import EaselClusterAPI
import EaselHostPlan
import EaselModel
import EaselPlans
import TestServers
import Testing

@testable import EaselContent

/// Providers of Cluster API on their way from GitHub to a site. Their files are samples.
@Suite struct ProviderTests {
  private let folder = TestFolder()
  private var stick: String { folder.path + "/stick" }
  private let releases: [ProviderRelease]
  private let upstream: Upstream

  init() throws {
    releases = try Environment.named("dev").releases
    upstream = try Upstream(releases: [], newest: [:])
    for release in releases { try upstream.publish(release) }
  }

  private func pull(withImages: Bool = true) throws -> Pull {
    var pull = try upstream.pull()
    pull.providers = releases
    if withImages { pull.admitsImages = { _ in } }
    return pull
  }

  @Test func `a provider is pulled with all that it needs, and with its images`() throws {
    let result = try pull().run(to: stick)
    let directory = try ContentDirectory(path: stick)
    // One file for each of five releases, the metadata of Cluster API, and an image for each.
    #expect(result.fetched.count == 11 && directory.present.count == 11)
    #expect(folder.files("stick/providers").contains("cluster-api-v1.14.3/core-components.yaml"))
    for release in releases {
      let components = try directory.components(of: release) { _ in nil }
      #expect(components.images.allSatisfy { image in directory.index.items.contains { $0.images == [image] } })
    }
    #expect(try Verification(directory, progress: Progress(), tick: {}).faults.isEmpty)

    upstream.server.forgetRequests()
    #expect(try pull().run(to: stick).fetched.isEmpty)
    #expect(!upstream.server.requests.contains { $0.path.hasSuffix(".yaml") || $0.path.contains("/blobs/") })

    let site = folder.path + "/site"
    _ = try Carry(from: directory).run(to: site)
    #expect(try releases.allSatisfy(ContentDirectory(path: site).has))
  }

  @Test func `a site that installs a provider fetches no images`() throws {
    _ = try pull(withImages: false).run(to: stick)
    #expect(try ContentDirectory(path: stick).index.items.allSatisfy { $0.role == "provider" })
  }

  @Test func `images are refused before they are fetched`() throws {
    var pull = try pull()
    pull.admitsImages = { hosts in throw EaselError(.refused, reported: "Asked", hosts.joined(separator: " ")) }
    let error = #expect(throws: EaselError.self) { try pull.run(to: stick) }
    #expect(error?.code == "Asked" && error?.message == host(of: upstream.server.address))
    #expect(!upstream.server.requests.contains { $0.path.hasPrefix("/v2/") })
  }

  @Test func `a changed file is refused, at its source and at the site`() throws {
    let file = "/github.com/kubernetes-sigs/cluster-api/releases/download/v1.14.3/core-components.yaml"
    upstream.put(file, Array("kind: Other".utf8))
    let error = #expect(throws: EaselError.self) { try pull().run(to: stick) }
    #expect(error?.code == "ContentDigest")
    try upstream.publish(releases[1])
    _ = try pull(withImages: false).run(to: stick)
    try folder.run("sed -i s/cluster-api/cluster-apx/ stick/providers/cluster-api-v1.14.3/core-components.yaml")
    let directory = try ContentDirectory(path: stick)
    #expect(throws: EaselError.self) { try directory.components(of: releases[1]) { _ in nil } }
  }
}

extension Upstream {
  /// Publishes a release with one image, and GitHub's description of all files of its project.
  fileprivate func publish(_ release: ProviderRelease) throws {
    let image = "registry.k8s.io/\(release.name)/controller:\(release.version)"
    let components = """
      apiVersion: v1
      kind: Namespace
      metadata: {name: \(release.name)}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: controller, namespace: \(release.name)}
      spec: {template: {spec: {containers: [{name: manager, image: "\(image)"}]}}}
      """
    let metadata = "releaseSeries: [{major: 1, minor: 14, contract: v1beta2}]"
    let base = "/github.com/\(release.repository)/releases/download/\(release.version)/"
    put(base + release.file, Array(components.utf8))
    put(base + "metadata.yaml", Array(metadata.utf8))
    let assets = published(below: String(base.dropLast())).map { file in
      #"{"name": "\#(file.path.dropFirst(base.count))", "digest": "sha256:\#(SHA256.hex(file.bytes))"}"#
    }
    put(
      "/api.github.com/repos/\(release.repository)/releases/tags/\(release.version)",
      Array(#"{"assets": [\#(assets.joined(separator: ", "))]}"#.utf8))
    try self.image(ImageReference(image), ["amd64"])
  }
}
