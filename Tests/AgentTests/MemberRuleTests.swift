import EaselModel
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

  @Test func `an object counts as changed only if someone else has changed its content`() {
    let written: JSON = ["manager": "kubeadm", "time": "2026-01-01T00:00:00Z"]
    var object: JSON = ["kind": "Deployment", "metadata": ["uid": "1", "generation": 1, "managedFields": [written]]]
    (object.spec.replicas, object.spec.template.spec.image) = (2, "coredns:1")
    let recorded = ObjectBaseline.copy(object)
    func difference(_ edit: (inout JSON) -> Void) -> ClusterObservation.Defect.Kind? {
      var current = object
      current.metadata.generation = 2
      edit(&current)
      return ObjectBaseline.difference(current, recorded)
    }
    #expect(ObjectBaseline.difference(nil, recorded) == .missing)
    #expect(difference { $0.spec.template.spec.nodeSelector = ["never": "true"] } == .changed)
    #expect(difference { $0.spec.template.spec.image = .null } == .changed)
    #expect(difference { $0.spec.replicas = 5 } == nil)
    #expect(difference { $0.spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"] = "now" } == nil)
    #expect(difference { ($0.spec.newDefault, $0.metadata.generation) = (true, 1) } == nil)
    #expect(difference { ($0.spec.other, $0.metadata.generation, $0.metadata.uid) = (true, 1, "2") } == .changed)
    let upgrade: JSON = [["manager": "kubeadm", "time": "2026-02-01T00:00:00Z"]]
    #expect(difference { ($0.spec.template.spec.image, $0.metadata.managedFields) = ("coredns:2", upgrade) } == nil)
  }
}
