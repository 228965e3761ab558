import EaselModel
import FoundationEssentials
import TestServers
import Testing

@testable import EaselContent
@testable import EaselPlans

/// From the projects' places to a stick, and from there to a site.
@Suite struct PullTests {
  private let folder = TestFolder()
  private var stick: String { folder.path + "/stick" }
  private var site: String { folder.path + "/site" }

  @Test func `a pulled folder holds all that a cluster is made of, on any file system`() throws {
    let upstream = try Upstream()
    let result = try upstream.pull("v1.35").run(to: stick)
    #expect(result.versions == ["v1.35.6"])
    let directory = try ContentDirectory(path: stick)
    let version = KubernetesVersion("v1.35.6")!
    #expect(directory.index.missing(for: version).isEmpty)
    #expect(directory.index.hasCoreDNS(for: version, arch: "amd64"))
    #expect(directory.index.imageRepository(for: version, arch: "amd64") == "registry.k8s.io")
    #expect(directory.present == directory.index.items)
    #expect(directory.index.releases?.first?.files.count == directory.index.items.count)
    #expect(try Verification(directory, progress: Progress(), tick: {}).faults.isEmpty)
    let names = folder.files("stick")
    #expect(Set(names.map { $0.lowercased() }).count == names.count)
    #expect(names.allSatisfy { $0.allSatisfy { $0.isASCII && !"\\:*?\"<>|".contains($0) } })
    #expect(names.count == directory.index.items.count + 1)
  }

  @Test func `a pull that is repeated fetches nothing and writes nothing`() throws {
    let upstream = try Upstream()
    _ = try upstream.pull("v1.35.6").run(to: stick)
    let before = try ContentDirectory(path: stick).bytes
    upstream.server.forgetRequests()
    let result = try upstream.pull("v1.35.6").run(to: stick)
    #expect(result.fetched.isEmpty && result.size == 0)
    #expect(try ContentDirectory(path: stick).bytes == before)
    #expect(!upstream.server.requests.contains { $0.path.contains("/blobs/") || $0.path.hasSuffix("/kubelet") })
  }

  @Test(arguments: ["kubeadm", "kube-proxy", "runc"])
  func `a source cannot replace a file whose digest an order names`(name: String) throws {
    let upstream = try Upstream()
    var pull = try upstream.pull("v1.35.6")
    _ = try pull.run(to: stick)
    pull.pinned = try ContentDirectory(path: stick).index.items
    _ = try pull.run(to: stick)
    pull.pinned[try #require(pull.pinned.firstIndex { $0.name == name })].digest = "sha256:other"
    let error = #expect(throws: EaselError.self) { try pull.run(to: site) }
    #expect(error?.code == "ContentDigest")
    #expect((try? ContentDirectory(path: site))?.index.items.contains { $0.name == name } != true)
  }

  @Test func `the same release gives the same bytes wherever it is pulled`() throws {
    let upstream = try Upstream()
    _ = try upstream.pull("v1.35.6").run(to: stick)
    _ = try upstream.pull("v1.35.6").run(to: site)
    #expect(try ContentDirectory(path: stick).bytes == ContentDirectory(path: site).bytes)
  }

  @Test func `one file that cannot be had keeps none of the others, and the next pull brings it alone`() throws {
    let upstream = try Upstream()
    let kubelet = "/dl.k8s.io/release/v1.35.6/bin/linux/amd64/kubelet"
    upstream.server.spoil(kubelet, .status(200), .wrongByte, .wrongByte)
    let error = #expect(throws: EaselError.self) { try upstream.pull("v1.35.6").run(to: stick) }
    #expect(error?.message.contains("kubelet v1.35.6 amd64") == true, "\(String(describing: error))")
    let partly = try ContentDirectory(path: stick)
    #expect(partly.index.releases?.isEmpty != false)
    #expect(partly.index.items.count > 15 && partly.present == partly.index.items)
    upstream.server.repair()
    #expect(try upstream.pull("v1.35.6").run(to: stick).fetched == ["kubelet v1.35.6 amd64"])
  }

  @Test func `several architectures lie side by side, and kubeadm is asked where it can run`() throws {
    let upstream = try Upstream()
    _ = try upstream.pull("v1.35.6", architectures: ["arm64"]).run(to: stick)
    #expect(try Set(ContentDirectory(path: stick).index.items.map(\.arch)) == ["arm64", ""])
    #expect(!folder.files("stick").contains { $0.hasPrefix("partial") })
    _ = try upstream.pull("v1.35.6", architectures: ["amd64", "arm64"]).run(to: stick)
    let index = try ContentDirectory(path: stick).index
    for arch in ["amd64", "arm64"] { #expect(index.missing(for: KubernetesVersion("v1.35.6")!, arch: arch).isEmpty) }
  }

  @Test func `a way from minor to minor has every stop`() throws {
    let way = try VersionWish.path(from: VersionWish("v1.33.2"), to: VersionWish("v1.36.1"))
    #expect(way.map(\.description) == ["v1.33", "v1.34", "v1.35", "v1.36.1"])
    #expect(throws: EaselError.self) { try VersionWish.path(from: VersionWish("v1.36"), to: VersionWish("v1.35")) }
  }

  @Test func `what a site lacks is fetched, and no byte more`() throws {
    let upstream = try Upstream(releases: ["v1.35.6", "v1.35.7"], newest: [35: "v1.35.7"])
    _ = try upstream.pull("v1.35.6").run(to: site)
    let wanted = Wanted(
      versions: [try VersionWish("v1.35")], architectures: ["amd64"], here: try ContentDirectory(path: site).present)
    var pull = try upstream.pull("v1.35")
    pull.here = wanted.here
    _ = try pull.run(to: stick)
    let difference = try ContentDirectory(path: stick)
    #expect(
      Set(difference.index.items.map(\.name)) == [
        "kubeadm", "kubelet", "kubectl", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy",
      ])
    let result = try Carry(from: difference).run(to: site)
    #expect(result.releases == ["v1.35.7 amd64"])
    #expect(try ContentDirectory(path: site).index.missing(for: KubernetesVersion("v1.35.7")!).isEmpty)
    // Another site lacks more.
    let other = #expect(throws: EaselError.self) { try Carry(from: difference).run(to: folder.path + "/other") }
    #expect(other?.code == "ContentIncomplete")
  }

  @Test func `helm comes with a profile that has charts, also alone`() throws {
    let upstream = try Upstream()
    var pull = try upstream.pull("v1.35.6")
    #expect(!pull.hosts.isEmpty)
    _ = try pull.run(to: stick)
    #expect(try ContentDirectory(path: stick).index.helm(arch: "amd64") == nil)
    pull.includesHelm = true
    #expect(try pull.estimate().size > 0)
    #expect(try pull.run(to: stick).fetched == ["helm v4.3.2 amd64"])
    let release = try #require(try ContentDirectory(path: stick).index.releases?.first)

    upstream.server.forgetRequests()
    pull = try Pull(FetchItem("helm-arm64"), sources: upstream.sources, environment: [:])
    #expect(try pull.run(to: site).versions.isEmpty)
    let index = try ContentDirectory(path: site).index
    #expect(index.items.map(\.title) == ["helm v4.3.2 arm64"] && index.releases?.isEmpty == true)
    #expect(index.items[0].source == "https://get.helm.sh/helm-v4.3.2-linux-arm64.tar.gz")
    #expect(upstream.server.requests.allSatisfy { $0.path.hasPrefix("/get.helm.sh/helm-v4.3.2-linux-arm64.tar.gz") })

    // It belongs to no version, so it goes to a site with the others and stays when they are removed.
    #expect(!release.files.contains(try #require(ContentDirectory(path: stick).index.helm(arch: "amd64")).sha256))
    _ = try Carry(from: ContentDirectory(path: stick)).run(to: site)
    _ = try ContentRemoval.remove("v1.35.6", from: site)
    #expect(try ContentDirectory(path: site).index.helm(arch: "amd64") != nil)
  }

  @Test func `adding goes on after a cut, and refuses a damaged stick`() throws {
    let upstream = try Upstream()
    _ = try upstream.pull("v1.35.6").run(to: stick)
    let source = try ContentDirectory(path: stick)
    let item = source.index.items[3]
    let file = "\(stick)/\(item.path)"
    let good = FileManager.default.contents(atPath: file)!
    var bad = good
    bad[bad.count / 2] ^= 1
    try bad.write(to: URL(filePath: file))
    let error = #expect(throws: EaselError.self) { try Carry(from: source).run(to: site) }
    #expect(error?.code == "ContentDigest" && error?.message.contains(item.path) == true)
    #expect(try ContentDirectory(path: site).index.items.count == source.index.items.count - 1)
    try good.write(to: URL(filePath: file))
    #expect(try Carry(from: source).run(to: site).added == [item.title])
    #expect(try ContentDirectory(path: site).bytes == source.bytes)
  }

  @Test func `a version is removed with what only it needs`() throws {
    let upstream = try Upstream(releases: ["v1.35.6", "v1.35.7"], newest: [:])
    _ = try upstream.pull("v1.35.6", "v1.35.7").run(to: stick)
    let removed = try ContentRemoval.remove("v1.35.6", from: stick)
    #expect(removed.count == 7)
    let directory = try ContentDirectory(path: stick)
    #expect(directory.index.missing(for: KubernetesVersion("v1.35.7")!).isEmpty)
    #expect(folder.files("stick").count == directory.index.items.count + 1)
    #expect(throws: EaselError.self) { try ContentRemoval.remove("v1.35.6", from: stick) }
  }

  @Test func `a medium that is too small is refused before the first byte`() throws {
    let error = #expect(throws: EaselError.self) { try requireSpace(1 << 60, at: folder.path) }
    #expect(error?.code == "ContentDiskFull")
  }
}
