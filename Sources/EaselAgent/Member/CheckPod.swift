import CSys
import EaselModel
import EaselProcess
import Glibc

/// What the pods of a check do: each echoes what it receives, and connects to the others.
struct CheckPod {
  static let port: UInt16 = 8080
  static let lifeSeconds = 600
  /// The last byte of a message. The echo waits for it, so that a message that has arrived in parts returns as one packet.
  private static let terminator: UInt8 = 42
  /// TCP sends a lost packet four more times within this time.
  private static let retransmissionMilliseconds = 4000

  var port = Self.port
  /// For a Service and its name to become known on the node, and for lost packets.
  var retryMilliseconds: Int64 = 20_000

  /// Returns when nobody has connected for the pod's lifetime.
  func echo() throws {
    let listener = try Socket(listeningOn: port, timeoutMilliseconds: Self.lifeSeconds * 1000)
    while case let fd = accept(listener.fd, nil, nil), fd >= 0 || errno == ECONNABORTED || errno == EINTR {
      guard fd >= 0 else { continue }
      _ = csys_thread_start(
        "echo",
        { context in
          let peer = Socket(taking: Int32(Int(bitPattern: context)), timeoutMilliseconds: 10_000)
          var message: [UInt8] = []
          while let bytes = try? peer.receive(), !bytes.isEmpty, message.count < 1 << 20 {
            message += bytes
            guard bytes.last == CheckPod.terminator else { continue }
            try? peer.send(message)
            message = []
          }
        }, UnsafeMutableRawPointer(bitPattern: Int(fd)))
    }
  }

  /// A later part is not tried if an earlier one has failed, as it would fail with it.
  ///
  /// - Parameter name: of the Service; nil in a cluster without DNS.
  func reach(peers: [(node: String, address: String)], service: String, name: String?) -> [ClusterCheck.Failure] {
    let deadline = csys_boot_milliseconds() + retryMilliseconds
    func retrying(_ attempt: () -> ClusterCheck.Failure?) -> ClusterCheck.Failure? {
      while let failure = attempt() {
        // A new connection would pass with the smaller packets that the failed one has taught the kernel.
        if failure.part == .largePackets || csys_boot_milliseconds() >= deadline { return failure }
        usleep(100_000)
      }
      return nil
    }
    let failures = peers.compactMap { peer in
      retrying { connect(to: peer.address, "the pod on \(peer.node)", .network) }
    }
    guard failures.isEmpty else { return failures }
    let failure =
      retrying { connect(to: service, "a new Service", .service) }
      ?? name.flatMap { name in retrying { resolve(name, to: service) } }
    return failure.map { [$0] } ?? []
  }

  private func connect(to address: String, _ what: String, _ part: ClusterCheck.Part) -> ClusterCheck.Failure? {
    func exchange(_ count: Int, on socket: Socket) throws(SystemError) {
      try socket.send([UInt8](repeating: 0, count: count - 1) + [Self.terminator])
      var received = 0
      while received < count {
        let bytes = try socket.receive()
        guard !bytes.isEmpty else { throw SystemError("read", number: ECONNRESET) }
        received += bytes.count
      }
    }
    let socket: Socket
    do {
      socket = try Socket(to: address, port: port, timeoutMilliseconds: 700)
      socket.setTimeout(milliseconds: 2000)
      try exchange(1, on: socket)
    } catch {
      return .init(part, "cannot reach \(what) at \(address): \(error.number == EAGAIN ? "no response" : error.reason)")
    }
    // One segment at a time: the kernel would pass a larger write through virtual links whole, whatever their MTU.
    let size = socket.segmentSize
    socket.setTimeout(milliseconds: Self.retransmissionMilliseconds)
    guard (try? exchange(size, on: socket)) == nil else { return nil }
    return .init(.largePackets, "reaches \(what) with small packets, but not with \(size) bytes of data")
  }

  private func resolve(_ service: String, to address: String) -> ClusterCheck.Failure? {
    let lines = (Files.text("/etc/resolv.conf") ?? "").split(separator: "\n").map { $0.split(separator: " ") }
    let server = lines.first { $0.first == "nameserver" }?.last ?? ""
    // The kubelet puts the pod's own namespace first.
    let name =
      "\(service).\(lines.first { $0.first == "search" }?.dropFirst().first ?? "kube-system.svc.cluster.local")"
    let question = DNSQuestion(name: name, id: .random(in: 0 ... .max))
    var problem = "no response"
    if let socket = try? Socket(to: String(server), port: 53, isDatagram: true, timeoutMilliseconds: 700),
      (try? socket.send(question.bytes)) != nil, let reply = try? socket.receive()
    {
      guard let wrong = question.problem(with: reply, expecting: address) else { return nil }
      problem = wrong
    }
    return .init(.dns, "cannot resolve the name of a new Service at \(server): \(problem)")
  }
}

/// A query for the IPv4 address of a name (RFC 1035, section 4).
struct DNSQuestion {
  let name: String
  let id: UInt16

  var bytes: [UInt8] {
    let header: [UInt8] = [UInt8(id >> 8), UInt8(id & 255), 1, 0, 0, 1, 0, 0, 0, 0, 0, 0]
    let labels = name.split(separator: ".").flatMap { [UInt8(truncatingIfNeeded: $0.utf8.count)] + $0.utf8 }
    return header + labels + [0, 0, 1, 0, 1]
  }

  /// Nil if the reply has the address.
  func problem(with reply: [UInt8], expecting address: String) -> String? {
    guard reply.count >= 12, reply.starts(with: bytes.prefix(2)) else { return "the reply is not to this question" }
    let code = reply[3] & 15
    guard code == 0 else { return [2: "SERVFAIL", 3: "NXDOMAIN", 5: "REFUSED"][code] ?? "error \(code)" }
    // The length of a record's data, then the data.
    let record = [0, 4] + address.split(separator: ".").compactMap { UInt8($0) }
    return Array(reply.dropFirst(bytes.count)).holds(record) ? nil : "the reply lacks its address"
  }
}
