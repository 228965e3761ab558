import EaselHostPlan
import EaselModel
import EaselPlans
import FoundationEssentials
import TestServers
import Testing

@testable import EaselContent

@Suite struct RegistryTests {
  private let folder = TestFolder()

  @Test(arguments: [
    ("nginx", "docker.io/library/nginx:latest"), ("grafana/grafana:11.2", "docker.io/grafana/grafana:11.2"),
    ("registry.k8s.io/coredns/coredns:v1.13.1", "registry.k8s.io/coredns/coredns:v1.13.1"),
    ("localhost:5000/a", "localhost:5000/a:latest"), ("quay.io/a/b:1@sha256:00", "quay.io/a/b@sha256:00"),
  ])
  func `an image is understood as docker and containerd do`(text: String, full: String) throws {
    #expect(try ImageReference(text).description == full)
  }

  @Test(arguments: ["", "a//b", "Registry/../x", "a b", "-o", "x:$(id)"])
  func `what is no image is refused`(text: String) { #expect(throws: EaselError.self) { try ImageReference(text) } }

  private func pullPause(_ upstream: Upstream, _ logins: RegistryLogins) throws -> RegistryImage {
    let pull = try upstream.pull("v1.35.6", logins: logins)
    return try RegistryImage(
      ImageReference("registry.k8s.io/pause:3.10.1"), arch: "amd64",
      addresses: pull.sources.addresses(of: "registry.k8s.io/pause"), registry: pull.registry, reader: pull.reader,
      belongsTo: "")
  }

  @Test func `a registry that wants a token gets one, with the login that podman or docker keeps`() throws {
    let upstream = try Upstream()
    upstream.requireToken(login: nil)
    _ = try pullPause(upstream, RegistryLogins())
    upstream.requireToken(login: "YWxpY2U6cHc=")
    let refused = #expect(throws: EaselError.self) { try pullPause(upstream, RegistryLogins()) }
    #expect(refused?.message.contains("login required") == true)
    let file = #"{"auths":{"127.0.0.1:\#(upstream.server.port)/k8s":{"auth":"YWxpY2U6cHc="}}}"#
    try Data(file.utf8).write(to: URL(filePath: folder.path + "/auth.json"))
    let logins = RegistryLogins(environment: ["REGISTRY_AUTH_FILE": folder.path + "/auth.json", "HOME": folder.path])
    _ = try pullPause(upstream, logins)
  }

  @Test func `an image becomes one archive that keeps the original index`() throws {
    let upstream = try Upstream()
    let image = try pullPause(upstream, RegistryLogins())
    let file = PartialFile(path: folder.path + "/pause.tar")
    let (digest, size) = try file.complete(image.parts, Progress())
    #expect(size == image.size)
    let names = String(decoding: try folder.run("tar tf pause.tar"), as: UTF8.self).split(separator: "\n")
    #expect(names.prefix(2) == ["oci-layout", "index.json"])
    #expect(names.count == 6)
    for name in names.dropFirst(2) {
      let bytes = try folder.run("tar xOf pause.tar \(name)")
      #expect(name == "blobs/sha256/\(SHA256.hex(bytes))")
    }
    let top = try JSONDecoder().decode(ImageManifest.self, from: Data(folder.run("tar xOf pause.tar index.json")))
    #expect(top.manifests?.first?.digest == image.digest)
    #expect(top.manifests?.first?.annotations?["io.containerd.image.name"] == "registry.k8s.io/pause:3.10.1")
    #expect(names[2].hasSuffix(image.digest.dropFirst(7)))

    // Cut at any byte, it goes on to the same file.
    let whole = FileManager.default.contents(atPath: file.path)!
    for length in stride(from: 0, to: whole.count, by: 7_001) {
      try whole.prefix(length).write(to: URL(filePath: file.path))
      #expect(try file.complete(image.parts, Progress()).sha256 == digest, "cut after \(length)")
    }
  }

  @Test func `a manifest with another digest than the index names is refused`() throws {
    let upstream = try Upstream()
    let manifests = upstream.server
    _ = try pullPause(upstream, RegistryLogins())
    let path = manifests.requests.last { $0.path.contains("/manifests/sha256:") }!.path
    manifests.spoil(path, .wrongByte)
    let error = #expect(throws: EaselError.self) { try pullPause(upstream, RegistryLogins()) }
    #expect(error?.code == "ContentDigest")
  }

  @Test func `an image that does not exist for an architecture says for which it does`() throws {
    let upstream = try Upstream(architectures: ["amd64", "arm64"])
    let error = #expect(throws: EaselError.self) {
      try upstream.pull("v1.35.6", architectures: ["s390x"]).run(to: folder.path + "/stick")
    }
    #expect(error?.each.contains { $0.advice == "available: amd64, arm64" } == true)
  }
}
