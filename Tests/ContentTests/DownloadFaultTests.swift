import EaselHostPlan
import EaselModel
import EaselPlans
import EaselProcess
import FoundationEssentials
import TestServers
import Testing

@testable import EaselContent

@Suite struct DownloadFaultTests {
  private let folder = TestFolder()

  private func image(at port: some CustomStringConvertible, name: String = "pause:3.10.1", arch: String = "amd64")
    throws -> RegistryImage
  {
    var reader = ResumingReader()
    reader.retry.maxAttempts = 1
    let reference = try ImageReference("registry.k8s.io/\(name)")
    return try RegistryImage(
      reference, arch: arch, addresses: ["http://127.0.0.1:\(port)/k8s/\(reference.repository)"],
      registry: RegistryClient(http: HTTPClient(), logins: RegistryLogins()), reader: reader, belongsTo: "")
  }

  private func entries(_ upstream: Upstream) throws -> [JSON] {
    try JSON(parsing: upstream.published(below: "/v2/k8s/pause/manifests").last?.bytes ?? []).manifests.array ?? []
  }

  @Test(arguments: [
    (401, "credential helpers are not asked"), (429, "mirror in sources.yaml, or wait"), (407, "proxy:"),
    (200, "login portal"),
  ])
  func `the advice follows the cause`(status: Int, advice: String) throws {
    let server = try TestServer { _ in
      .init(status: status, headers: ["Content-Type: text/html"], body: Array("<html>".utf8))
    }
    #expect(#expect(throws: EaselError.self) { try image(at: server.port) }?.advice.contains(advice) == true)
  }

  @Test func `every entry for the architecture is taken, and none for a later processor`() throws {
    let upstream = try Upstream(architectures: ["amd64", "arm64", "s390x"])
    var all = try entries(upstream)
    all[0]["platform"]["variant"] = "v2"
    for index in 1...2 { all[index]["platform"]["architecture"] = "amd64" }
    upstream.put("/v2/k8s/pause/manifests/mixed", Array((["manifests": .array(all)] as JSON).text.utf8))
    let headers = try image(at: upstream.server.port, name: "pause:mixed").parts.flatMap { part -> [UInt8] in
      if case .bytes(let bytes) = part { bytes } else { [] }
    }
    let text = String(decoding: headers, as: UTF8.self)
    #expect(all.map { text.contains("blobs/sha256/" + ($0.digest.string ?? "").dropFirst(7)) } == [false, true, true])
  }

  @Test func `a lone image of another architecture is refused`() throws {
    let upstream = try Upstream()
    let name = "pause@\(try entries(upstream)[1].digest.string ?? "")"
    _ = try image(at: upstream.server.port, name: name, arch: "arm64")
    #expect(
      #expect(throws: EaselError.self) { try image(at: upstream.server.port, name: name) }?.advice == "available: arm64"
    )
  }

  @Test func `a redirect to a registry with tokens of its own is followed`() throws {
    let upstream = try Upstream()
    upstream.requireToken(login: nil)
    let port = upstream.server.port
    let front = try TestServer { .init(status: 307, headers: ["Location: http://127.0.0.1:\(port)\($0.path)"]) }
    #expect(try image(at: front.port).digest == image(at: port).digest)
  }

  @Test func `the proxy of sources.yaml is used, also one that does not implement HEAD`() throws {
    let upstream = try Upstream()

    let proxy = try TestServer { request in

      var inner = request
      inner.path = String(request.path.dropFirst().drop { $0 != "/" })
      return request.method == "HEAD" ? .init(status: 501) : upstream.answer(inner)
    }
    let file = folder.path + "/sources.yaml"
    try Data((upstream.sourcesText + "\nproxy: http://127.0.0.1:\(proxy.port)\n").utf8).write(to: URL(filePath: file))
    let pull = Pull(
      versions: [try VersionWish("v1.35.6")], architectures: ["amd64"],
      sources: try Sources(file: file, environment: [:]), environment: [:])
    #expect(try pull.run(to: folder.path + "/content").versions == ["v1.35.6"])
    #expect(upstream.server.requests.isEmpty)
    let exceptions = HTTPClient.Proxy(url: "p", exceptions: [".example.com"])
    #expect(["https://a.example.com:8443/x", "https://notexample.com/"].map(exceptions.url) == ["", "p"])
  }

  @Test func `the bill of materials names each file, and the modules that scanners know`() throws {
    let upstream = try Upstream()
    _ = try withExtendedLifetime(upstream) { try upstream.pull("v1.35.6").run(to: folder.path) }
    let index = try ContentDirectory(path: folder.path).index
    let packages = index.billOfMaterials(created: .zero).packages.array ?? []
    #expect(Set(packages.map { $0.checksums.array?[0].checksumValue }) == Set(index.items.map { .string($0.sha256) }))
    #expect(packages.allSatisfy { $0.supplier.string?.hasPrefix("Organization: ") == true && $0.versionInfo != .null })
    let urls = packages.compactMap { $0.externalRefs.array?[0].referenceLocator.string }
    #expect(urls.count == index.items.count { $0.role != "source" })
    #expect(
      urls.contains("pkg:golang/k8s.io/kubernetes@v1.35.6")
        && urls.contains { $0.hasPrefix("pkg:golang/github.com/containerd/containerd/v2@") })
  }
}
