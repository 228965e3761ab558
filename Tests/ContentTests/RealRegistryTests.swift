import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import Testing
import TestServers

@testable import EaselContent

/// Debian's docker-registry, on loopback, behind a door that wants a token.
@Suite(
  .enabled(
    if: findProgram("docker-registry") != nil, "docker-registry is not on the PATH: it is Debian's package of that name"
  ))
struct RealRegistryTests {
  private let folder = TestFolder()
  private let http = HTTPClient()

  private func startRegistry(port: Int) throws -> ChildProcess {
    let settings = """
      version: 0.1
      log: {level: error}
      storage: {filesystem: {rootdirectory: \(folder.path)/data}}
      http: {addr: "127.0.0.1:\(port)"}
      """
    try Data(settings.utf8).write(to: URL(filePath: folder.path + "/registry.yml"))
    return try ChildProcess(ChildProcess.Launch(["docker-registry", "serve", folder.path + "/registry.yml"]))
  }

  /// - Returns: its address.
  private func waitForRegistry(port: Int) throws -> String {
    let address = "http://127.0.0.1:\(port)"
    try ResumingReader(retry: RetryPolicy(maxAttempts: 100, firstDelay: 0.05, maxDelay: 0.1))
      .read("the registry", from: [address + "/v2/"], sink: { _ in }) { url, _, _ in
        let response = try http.send(HTTPClient.Request(url: url))
        guard response.isSuccess else { throw HTTPFailure(url: url, response) }
      }
    return address
  }

  @Test func `a layer that is pushed in chunks arrives whole`() throws {
    let port = try freePort()
    let registry = try startRegistry(port: port)
    defer { registry.signal(SIGKILL) }
    let address = try waitForRegistry(port: port)
    let upstream = try Upstream()
    _ = try upstream.pull("v1.35.6").run(to: folder.path + "/stick")
    var push = Push(to: try #require(RegistryAddress(address)), certificates: nil, environment: ["HOME": folder.path])
    push.chunkSize = 10_000
    try push.run(ContentDirectory(path: folder.path + "/stick")) { _ in }
    let layers = try upstream.published(below: "/v2/k8s/pause").filter { $0.bytes.count > 2 * push.chunkSize }.filter {
      layer in
      var body: [UInt8] = []
      _ = try http.send(HTTPClient.Request(url: address + layer.path.replacing("/k8s", with: ""))) { body += $0 }
      return body == layer.bytes
    }
    #expect(layers.count == 1)
  }

  @Test func `an image is pulled from a real registry, also when the connection is cut`() async throws {
    let port = try freePort()
    let registry = try startRegistry(port: port)
    defer { registry.signal(SIGKILL) }
    let (address, http) = (try waitForRegistry(port: port), http)

    // The same image that the other tests use, pushed as it lies there.
    let upstream = try Upstream()
    let image = "/v2/k8s/pause"
    for (path, bytes, type) in upstream.published(below: image) {
      if path.contains("/blobs/") {
        let begun = try send(port, "POST", "\(image)/blobs/uploads/", [], type)
        let location = begun.split(separator: "\r\n").first { $0.lowercased().hasPrefix("location:") }!.dropFirst(10)
        let place = location.drop { $0 == " " }.dropFirst(address.count)
        let pushed = try send(port, "PUT", "\(place)&digest=\(path.split(separator: "/").last!)", bytes, type)
        #expect(pushed.hasPrefix("HTTP/1.0 201"), "\(pushed)")
      } else {
        let pushed = try send(port, "PUT", path, bytes, type)
        #expect(pushed.hasPrefix("HTTP/1.0 201"), "\(pushed)")
      }
    }

    let door = try TestServer { request in
      if request.path == "/token" { return TestServer.Answer(body: Array(#"{"access_token":"t"}"#.utf8)) }
      guard request.headers["authorization"] == "Bearer t" else {
        let realm = "http://\(request.headers["host"] ?? "")/token"
        return TestServer.Answer(status: 401, headers: [#"WWW-Authenticate: Bearer realm="\#(realm)""#])
      }
      var (body, answer) = ([UInt8](), TestServer.Answer(status: 502))
      let forwarded = HTTPClient.Request(
        url: address + request.path, headers: ["Accept: \(request.headers["accept"] ?? "")"],
        offset: Int64(request.start ?? 0))
      guard let response = try? http.send(forwarded, sink: { body += $0 }) else { return answer }
      answer.headers = ["content-type", "content-range"].compactMap { name in
        response.headers[name].map { "\(name): \($0)" }
      }
      (answer.status, answer.body, answer.knowsRanges) = (response.status, body, false)
      return answer
    }
    let layer = upstream.published(below: image).filter { $0.path.contains("/blobs/") }.max {
      $0.bytes.count < $1.bytes.count
    }!
    door.spoil(layer.path, .cut(after: 1000), .cut(after: 20_000))
    let client = RegistryClient(http: http, logins: RegistryLogins())
    for arch in ["amd64", "arm64"] {
      let pulled = try RegistryImage(
        ImageReference("registry.k8s.io/pause:3.10.1"), arch: arch, addresses: [door.address + "/k8s/pause"],
        registry: client, reader: .none, belongsTo: "")
      _ = try PartialFile(path: "\(folder.path)/\(arch).tar").complete(pulled.parts, Progress())
    }
    #expect(door.requests.contains { $0.path == layer.path && $0.start == 21_000 })
  }

  private func freePort() throws -> Int { try TestServer { _ in TestServer.Answer() }.port }

  /// A request with a body; the answer's head.
  private func send(_ port: Int, _ method: String, _ target: String, _ body: [UInt8], _ type: String) throws -> String {
    try Data(body).write(to: URL(filePath: folder.path + "/body"))
    let head =
      "\(method) \(target) HTTP/1.0\\r\\nHost: 127.0.0.1:\(port)\\r\\nContent-Type: \(type)\\r\\nContent-Length: \(body.count)\\r\\n\\r\\n"
    let command =
      "exec 3<>/dev/tcp/127.0.0.1/\(port); { printf '\(head.replacing("%", with: "%%"))'; cat body; } >&3; cat <&3"
    return String(decoding: try folder.run("bash -c \"\(command)\""), as: UTF8.self)
  }
}
