import EaselHostPlan
import EaselModel
import EaselPlans
import FoundationEssentials
import Glibc
import Synchronization
import TestServers

@testable import EaselContent

/// The places that Kubernetes is published at, on loopback: dl.k8s.io, github.com, get.helm.sh and a registry. What they serve is made up; kubeadm
/// is a stand-in that prints a list of images.
final class Upstream: Sendable {
  private struct State {
    var files: [String: [UInt8]] = [:]
    var types: [String: String] = [:]
    /// What a registry's requests must carry.
    var token: String?
    /// What the token is given for; nil gives it to everybody.
    var login: String?
  }

  private let state: Shared
  let server: TestServer

  private final class Shared: Sendable { let value = Mutex(State()) }

  /// - Parameter newest: what `stable-1.X.txt` says, by minor.
  init(
    releases: [String] = ["v1.35.6"], newest: [Int: String] = [35: "v1.35.6"],
    architectures: [String] = ["amd64", "arm64"]
  )
    throws
  {
    let state = Shared()
    self.state = state
    server = try TestServer { request in Self.answer(request, state.value.withLock { $0 }) }
    for (minor, version) in newest { put("/dl.k8s.io/release/stable-1.\(minor).txt", Array(version.utf8)) }
    for version in releases { try publish(version, architectures) }
  }

  var sources: Sources {
    get throws {
      let file = TestFolder()
      try Data(sourcesText.utf8).write(to: URL(filePath: file.path + "/sources.yaml"))
      return try Sources(file: file.path + "/sources.yaml", environment: [:])
    }
  }

  var sourcesText: String {
    """
    mirrors:
      dl.k8s.io: ["\(server.address)/dl.k8s.io"]
      github.com: ["\(server.address)/github.com"]
      api.github.com: ["\(server.address)/api.github.com"]
      get.helm.sh: ["\(server.address)/get.helm.sh"]
      registry.k8s.io: ["\(server.address)/k8s"]
    """
  }

  /// A pull that waits for nothing.
  func pull(_ versions: String..., architectures: [String] = ["amd64"], logins: RegistryLogins = RegistryLogins())
    throws -> Pull
  {
    var pull = Pull(
      versions: try versions.map(VersionWish.init), architectures: architectures, sources: try sources,
      http: HTTPClient(limits: HTTPClient.Limits(connectSeconds: 5, stallSeconds: 5)), logins: logins)
    pull.reader.wait = { _ in }
    return pull
  }

  func put(_ path: String, _ bytes: [UInt8], type: String = "application/octet-stream") {
    state.value.withLock { state in
      state.files[path] = bytes
      state.types[path] = type
    }
  }

  /// Blobs first, an index last: as a registry wants them pushed.
  func published(below path: String) -> [(path: String, bytes: [UInt8], type: String)] {
    func order(_ path: String) -> Int { path.contains("/blobs/") ? 0 : path.contains("sha256:") ? 1 : 2 }
    return state.value.withLock { state in
      state.files.filter { $0.key.hasPrefix(path + "/") }.map { ($0.key, $0.value, state.types[$0.key] ?? "") }
    }.sorted { (order($0.0), $0.0) < (order($1.0), $1.0) }
  }

  /// From now on the registry wants a token, which is given for a login.
  func requireToken(login: String?) {
    state.value.withLock { ($0.token, $0.login) = ("secret", login) }
  }

  func answer(_ request: TestServer.Request) -> TestServer.Answer {
    Self.answer(request, state.value.withLock { $0 })
  }

  private static func answer(_ request: TestServer.Request, _ state: State) -> TestServer.Answer {
    if request.path == "/token" {
      let isKnown = state.login.map { request.headers["authorization"] == "Basic \($0)" } ?? true
      return isKnown && request.query.contains("scope=repository:k8s/")
        ? TestServer.Answer(body: Array(#"{"token":"\#(state.token ?? "")"}"#.utf8)) : TestServer.Answer(status: 401)
    }
    if request.path.hasPrefix("/v2/"), let token = state.token, request.headers["authorization"] != "Bearer \(token)" {
      let realm = "http://\(request.headers["host"] ?? "")/token"
      return TestServer.Answer(
        status: 401, headers: [#"WWW-Authenticate: Bearer realm="\#(realm)",service="test""#])
    }
    guard let bytes = state.files[request.path] else { return TestServer.Answer(status: 404) }
    return TestServer.Answer(headers: ["Content-Type: \(state.types[request.path] ?? "")"], body: bytes)
  }

  // What is published

  static func images(_ version: String) -> [String] {
    ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy"].map {
      "registry.k8s.io/\($0):\(version)"
    }
      + ["registry.k8s.io/coredns/coredns:v1.13.1", "registry.k8s.io/pause:3.10.1", "registry.k8s.io/etcd:3.6.6-0"]
  }

  private func publish(_ version: String, _ architectures: [String]) throws {
    for arch in architectures {
      let folder = "/dl.k8s.io/release/\(version)/bin/linux/\(arch)"
      let kubeadm = """
        #!/bin/sh
        # A stand-in for kubeadm \(version) on \(arch), for tests.
        test "$*" = "config images list --kubernetes-version \(version)" || exit 1
        printf '%s\\n' \(Self.images(version).joined(separator: " "))

        """
      file("\(folder)/kubeadm", Array(kubeadm.utf8))
      for name in ["kubelet", "kubectl"] { file("\(folder)/\(name)", Self.bytes("\(name) \(version) \(arch)", 50_000)) }
      let tools = Toolset.versions(for: .init(version)!, etcd: "3.6.6-0", replaced: [:])
      for (name, version) in tools { try tool(Publication.tool(name, version, arch)) }
      for name in ["helm", "restic"] {
        try tool(Publication.tool(name, Toolset.version(of: name, replaced: [:]), arch))
      }
    }
    for image in Self.images(version) { try self.image(ImageReference(image), architectures) }
  }

  private func file(_ path: String, _ bytes: [UInt8]) {
    put(path, bytes)
    put(path + ".sha256", Array(SHA256.hex(bytes).utf8))
  }

  private func tool(_ tool: Publication) throws {
    var bytes = Self.bytes(tool.title, 20_000)
    if tool.isArchive {
      let folder = TestFolder()
      for item in tool.items {
        try Data(Self.bytes(item.title, 10_000)).write(to: URL(filePath: "\(folder.path)/\(item.name)"))
      }
      let packer = tool.place.hasSuffix(".bz2") ? "bzip2 -c" : "tar czf - --sort=name --mtime=@0"
      bytes = try folder.run("\(packer) \(tool.items.map(\.name).joined(separator: " "))")
    }
    let name = tool.place.split(separator: "/").last!
    put("/" + tool.place, bytes)
    let before = state.value.withLock { $0.files["/" + tool.checksum] } ?? []
    let line = Array("\(SHA256.hex(bytes))  \(name)\n".utf8)
    put("/" + tool.checksum, before.contains(subsequence: line) ? before : before + line)
  }

  /// An image as `docker buildx` pushes it: an index with a manifest for each architecture, and one of another kind.
  func image(_ reference: ImageReference, _ architectures: [String]) throws {
    let base = "/v2/k8s/\(reference.repository)"
    func blob(_ bytes: [UInt8], _ type: String, _ folder: String = "blobs") -> String {
      let digest = "sha256:" + SHA256.hex(bytes)
      put("\(base)/\(folder)/\(digest)", bytes, type: type)
      return #""mediaType":"\#(type)","digest":"\#(digest)","size":\#(bytes.count)"#
    }
    let manifests = try architectures.map { arch in
      let folder = TestFolder()
      try Data(Self.bytes("\(reference) \(arch)", 40_000)).write(to: URL(filePath: folder.path + "/program"))
      let layer = try folder.run("tar cf - --owner=0 --group=0 --mtime=@0 program")
      let config =
        #"{"architecture":"\#(arch)","os":"linux","config":{"Entrypoint":["/program"]},"#
        + #""rootfs":{"type":"layers","diff_ids":["sha256:\#(SHA256.hex(layer))"]}}"#
      let manifest =
        #"{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":{"#
        + blob(Array(config.utf8), "application/vnd.oci.image.config.v1+json") + #"},"layers":[{"#
        + blob(layer, "application/vnd.oci.image.layer.v1.tar") + "}]}"
      let entry = blob(Array(manifest.utf8), "application/vnd.oci.image.manifest.v1+json", "manifests")
      return #"{\#(entry),"platform":{"architecture":"\#(arch)","os":"linux"}}"#
    }
    let index =
      #"{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":["#
      + manifests.joined(separator: ",") + "]}"
    put("\(base)/manifests/\(reference.version)", Array(index.utf8), type: "application/vnd.oci.image.index.v1+json")
  }

  /// Bytes that depend on the text alone and do not compress.
  static func bytes(_ text: String, _ count: Int) -> [UInt8] {
    var state = SHA256.digest(Array(text.utf8)).prefix(8).reduce(UInt64(0)) { $0 << 8 | UInt64($1) } | 1
    return (0..<count).map { _ in
      state ^= state << 13
      state ^= state >> 7
      state ^= state << 17
      return UInt8(truncatingIfNeeded: state >> 32)
    }
  }
}

/// A folder that goes with its last reference.
final class TestFolder: Sendable {
  let path: String

  init() {
    var template = Array("/tmp/easel-content-XXXXXX".utf8CString)
    precondition(mkdtemp(&template) != nil)
    path = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }

  /// What a shell command prints, run in the folder.
  @discardableResult
  func run(_ command: String) throws -> [UInt8] {
    guard let pipe = popen("cd '\(path)' && \(command)", "re") else { throw POSIXFailure() }
    var bytes: [UInt8] = []
    var buffer = [UInt8](repeating: 0, count: 65_536)
    while case let count = fread(&buffer, 1, buffer.count, pipe), count > 0 { bytes += buffer[..<count] }
    guard pclose(pipe) == 0 else { throw POSIXFailure() }
    return bytes
  }

  /// All files below it, sorted.
  func files(_ folder: String = "") -> [String] {
    let path = folder.isEmpty ? path : "\(path)/\(folder)"
    return ((try? FileManager.default.subpathsOfDirectory(atPath: path)) ?? []).filter { name in
      var isFolder = false
      return FileManager.default.fileExists(atPath: "\(path)/\(name)", isDirectory: &isFolder) && !isFolder
    }.sorted()
  }
}

struct POSIXFailure: Error {}
