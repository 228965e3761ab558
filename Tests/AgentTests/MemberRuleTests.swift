import EaselModel
import Glibc
import Testing

@testable import EaselAgent

/// The parsers and rules of `easel-agent member`. The lab's health-test and sweep-test run them against real clusters.
@Suite struct MemberRuleTests {
  private func reader(_ bytes: [UInt8], _ random: inout Seeded) -> HTTPReader {
    var (rest, random) = (bytes[...], Seeded(state: random.next()))
    return HTTPReader {
      guard !rest.isEmpty else { throw APIError("end") }
      let piece = rest.prefix(Int.random(in: 1...40, using: &random))
      rest = rest.dropFirst(piece.count)
      return Array(piece)
    }
  }

  @Test func `a failed check names the system pods that cannot start, and not those that are starting`() {
    func pod(_ name: String, _ state: JSON) -> JSON {
      [
        "metadata": ["name": .string(name), "namespace": "kube-system"], "spec": ["nodeName": "n3"],
        "status": ["containerStatuses": [["state": state]]],
      ]
    }
    let pods = [
      pod("etcd", ["running": [:]]), pod("coredns", ["waiting": ["reason": "ContainerCreating"]]),
      pod("kube-proxy", ["waiting": ["reason": "CreateContainerError", "message": "read-only file system"]]),
    ]
    #expect(
      CheckRun.stuckPods(pods) == [
        "the pod kube-system/kube-proxy on n3 does not run: CreateContainerError: read-only file system"
      ])
  }

  @Test func `responses are read whole however they are split, and damage never traps`() throws {
    var random = Seeded(state: 1)
    for _ in 0..<100 {
      let chunks = (0..<Int.random(in: 0...4, using: &random)).map { _ in
        (0..<Int.random(in: 1...60, using: &random)).map { _ in UInt8.random(in: 0...20, using: &random) }
      }
      let body = Array(chunks.joined())
      var stream = Array("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n".utf8)
      for chunk in chunks { stream += Array("\(String(chunk.count, radix: 16))\r\n".utf8) + chunk + [13, 10] }
      stream += Array("0\r\n\r\nHTTP/1.1 404 Not Found\r\ncontent-length: \(body.count)\r\n\r\n".utf8) + body
      var whole = reader(stream, &random)
      #expect(try whole.response() == (200, body))
      #expect(try whole.response() == (404, body))
      #expect(throws: APIError.self) { try whole.response() }
      stream[Int.random(in: stream.indices, using: &random)] = "-f0\n".utf8.randomElement(using: &random)!
      var damaged = reader(stream, &random)
      #expect(throws: APIError.self) { for _ in 0..<3 { _ = try damaged.response() } }
    }
  }

  /// The response to an `exec`, with each message in one to three frames, and pings between them.
  private func upgraded(_ messages: [[UInt8]], _ random: inout Seeded) -> [UInt8] {
    var stream = Array("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n\r\n".utf8)
    for message in messages {
      let cuts = (0..<Int.random(in: 0...2, using: &random)).map { _ in
        Int.random(in: 0...message.count, using: &random)
      }
      let bounds = [0] + cuts.sorted() + [message.count]
      for index in 0...cuts.count {
        let part = message[bounds[index]..<bounds[index + 1]]
        let digits = (0..<8).reversed().map { UInt8(truncatingIfNeeded: part.count >> (8 * $0)) }
        stream.append((index == cuts.count ? 128 : 0) + (index == 0 ? 2 : 0))
        stream += part.count < 126 ? [digits[7]] : part.count < 65_536 ? [126] + digits[6...] : [127] + digits
        stream += part
        if Bool.random(using: &random) { stream += [0x89, 1, 7] }
      }
    }
    return stream + [0x88, 0]
  }

  @Test(arguments: [0, 1, 124, 125, 300, 70_000])
  func `a command's output is read whole however it is framed, and damage never traps`(size: Int) throws {
    var random = Seeded(state: UInt64(size))
    let output = (0..<size).map { UInt8(truncatingIfNeeded: $0) }
    for _ in 0..<(size > 300 ? 3 : 30) {
      let success: [UInt8] = [3] + #"{"status":"Success"}"#.utf8
      var stream = upgraded([[1], [1] + output, [2, 65], [1, 10], success], &random)
      var whole = reader(stream, &random)
      #expect(try PodCommand.output(from: &whole) == output + [10])
      stream[Int.random(in: 0..<min(70, stream.count), using: &random)] = .random(in: 0 ... .max, using: &random)
      var damaged = reader(stream, &random)
      _ = try? PodCommand.output(from: &damaged)
    }
  }

  @Test func `a command that has not succeeded fails with the reason`() {
    var random = Seeded(state: 1)
    func reason(_ stream: [UInt8]) -> String? {
      var reader = reader(stream, &random)
      return #expect(throws: APIError.self) { try PodCommand.output(from: &reader) }?.description
    }
    func refusal(_ body: String) -> [UInt8] {
      Array("HTTP/1.1 400 Bad Request\r\nContent-Length: \(body.count)\r\n\r\n\(body)".utf8)
    }
    let failure: [UInt8] = [3] + #"{"status":"Failure","message":"exit code 1"}"#.utf8
    let streams = [[failure], [[2] + "first\nlast\n".utf8, failure], [[1] + "[]".utf8]].map { upgraded($0, &random) }
    #expect(streams.map(reason) == ["exit code 1", "last", "the connection was closed before the command had ended"])
    #expect(reason(refusal(#"{"message":"webhook denied the request"}"#)) == "webhook denied the request")
    #expect(reason(refusal("pod does not exist\n")) == "pod does not exist")
  }

  @Test func `only a reply with the Service's address resolves its name`() {
    let question = DNSQuestion(name: "a.svc", id: 0x0102)
    #expect(question.bytes == [1, 2, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 1, 97, 3, 115, 118, 99, 0, 0, 1, 0, 1])
    var reply = question.bytes + [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 30, 0, 4, 10, 96, 0, 7]
    #expect(question.problem(with: reply, expecting: "10.96.0.7") == nil)
    #expect(question.problem(with: reply, expecting: "10.96.0.8") != nil)
    for length in 0..<reply.count {
      #expect(question.problem(with: Array(reply.prefix(length)), expecting: "10.96.0.7") != nil)
    }
    reply[3] = 0x83
    #expect(question.problem(with: reply, expecting: "10.96.0.7") == "NXDOMAIN")
  }

  @Test(arguments: [
    ("(bash) S 1 7 7 34816", "-bash", "host", true), ("(rsync) S 2 7 7 0", "rsync\0--server", "host", true),
    ("(a) (b) S 2 7 7 0", "vi\0/etc/easel/routes", "host", true), ("(agetty) S 1 7 7 1025", "agetty", "host", false),
    ("(sh) S 1 7 7 0", "sh\0job", "host", false), ("(sh) S 1 7 7 34816", "sh", "pod", false),
    ("(sudo) S 2 7 7 0", "sudo\0/usr/local/lib/easel/easel-agent\0serve", "host", false),
    ("(easel) S 2 7 7 34816", "/usr/bin/easel\0box\0console", "host", false),
    ("(sshd-session) S 2 7 7 0", "sshd-session: op@notty", "host", false), ("(bash) Z 2 7 7 34816", "", "host", false),
  ])
  func `a shell on a terminal and a command by ssh are logins`(
    stat: String, command: String, namespace: String, isLogin: Bool
  ) throws {
    let folder = TestFolder()
    for (id, stat, namespace) in [("self", "", "host"), ("2", "(sshd) S 1 2 2 0", "host"), ("7", stat, namespace)] {
      try Files.makeDirectories("\(folder.path)/\(id)/ns")
      try Files.replace("\(folder.path)/\(id)/stat", mode: 0o600, bytes: Array("\(id) \(stat) -1 0".utf8))
      try Files.replace("\(folder.path)/\(id)/cmdline", mode: 0o600, bytes: Array(command.utf8))
      symlink(namespace, "\(folder.path)/\(id)/ns/pid")
    }
    #expect((Logins(proc: folder.path).first != nil) == isLogin)
  }

  @Test func `only a NetworkPolicy that closes the test pods excuses a failed connection`() {
    func policy(_ spec: JSON) -> JSON { ["metadata": ["namespace": "kube-system", "name": "p"], "spec": spec] }
    let denial = policy(["podSelector": [:], "policyTypes": ["Ingress"]])
    let admission = policy(["podSelector": [:], "policyTypes": ["Ingress"], "ingress": [[:]]])
    let exemption = policy(["podSelector": ["matchExpressions": [["key": .string(CheckRun.label)]]]])
    let other = policy(["podSelector": ["matchLabels": ["a": "b"]], "policyTypes": ["Ingress"]])
    let found = [[denial], [denial, admission], [denial, exemption], [other], []].map(CheckRun.restrictingPolicy)
    #expect(found == ["kube-system/p", nil, nil, nil, nil])
  }

  @Test func `a server that never answers is silent, and a closed port is not`() throws {
    let server = Socket(taking: socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0), timeoutMilliseconds: 100)
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_addr.s_addr = inet_addr("127.0.0.1")
    var length = socklen_t(MemoryLayout<sockaddr_in>.size)
    withUnsafeMutableBytes(of: &address) { bytes in
      let pointer = bytes.bindMemory(to: sockaddr.self).baseAddress
      #expect(bind(server.fd, pointer, length) == 0 && getsockname(server.fd, pointer, &length) == 0)
    }
    #expect(!Socket.isSilent("127.0.0.1", port: address.sin_port.bigEndian, timeoutMilliseconds: 100))
    #expect(listen(server.fd, 1) == 0)
    #expect(Socket.isSilent("127.0.0.1", port: address.sin_port.bigEndian, timeoutMilliseconds: 100))
    withExtendedLifetime(server) {}
  }

  @Test(arguments: [
    (
      #"Internal error occurred: unable to transform key "/registry/secrets/a/b": no matching prefix found"#,
      "Secret a/b"
    ),
    ("storage is (re)initializing", nil), ("", nil),
  ])
  func `a Secret that cannot be read is named`(error: String, subject: String?) {
    #expect(APIInspection.unreadableSecret(in: error)?.subject == subject)
  }
}
