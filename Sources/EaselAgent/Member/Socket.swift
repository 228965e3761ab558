import EaselProcess
import Glibc

/// A blocking IPv4 socket with a timeout for each call.
final class Socket: Sendable {
  let fd: Int32

  init(taking fd: Int32, timeoutMilliseconds: Int) {
    self.fd = fd
    setTimeout(milliseconds: timeoutMilliseconds)
    var on: Int32 = 1
    _ = setsockopt(fd, Int32(IPPROTO_TCP), TCP_NODELAY, &on, 4)
  }

  convenience init(to address: String, port: UInt16, isDatagram: Bool = false, timeoutMilliseconds: Int)
    throws(SystemError)
  {
    let type = (isDatagram ? SOCK_DGRAM : SOCK_STREAM).rawValue | SOCK_CLOEXEC.rawValue
    self.init(taking: socket(AF_INET, Int32(type), 0), timeoutMilliseconds: timeoutMilliseconds)
    guard Self.withAddress(address, port, { connect(fd, $0, $1) }) == 0 else {
      throw SystemError("connect to \(address):\(port)", number: errno == EINPROGRESS ? ETIMEDOUT : errno)
    }
  }

  /// On all addresses.
  convenience init(listeningOn port: UInt16, timeoutMilliseconds: Int) throws(SystemError) {
    self.init(taking: socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0), timeoutMilliseconds: timeoutMilliseconds)
    guard Self.withAddress("0.0.0.0", port, { bind(fd, $0, $1) }) == 0, listen(fd, 64) == 0 else {
      throw SystemError("listen on port \(port)")
    }
  }

  deinit { _ = close(fd) }

  static func isListening(_ address: String, port: UInt16) -> Bool {
    (try? Socket(to: address, port: port, timeoutMilliseconds: 1000)) != nil
  }

  /// Whether an HTTP server listens there, but does not answer in time.
  static func isSilent(_ address: String, port: UInt16, timeoutMilliseconds: Int) -> Bool {
    do {
      let socket = try Socket(to: address, port: port, timeoutMilliseconds: timeoutMilliseconds)
      try socket.send(Array("GET /healthz HTTP/1.0\r\n\r\n".utf8))
      _ = try socket.receive()
      return false
    } catch {
      return [ETIMEDOUT, EAGAIN].contains(error.number)
    }
  }

  func setTimeout(milliseconds: Int) {
    var limit = timeval(tv_sec: milliseconds / 1000, tv_usec: milliseconds % 1000 * 1000)
    for option in [SO_RCVTIMEO, SO_SNDTIMEO] {
      _ = setsockopt(fd, SOL_SOCKET, option, &limit, socklen_t(MemoryLayout<timeval>.size))
    }
  }

  func send(_ bytes: [UInt8]) throws(SystemError) { try Files.write(fd, bytes, "to the peer") }

  /// Empty at the end of the stream.
  func receive() throws(SystemError) -> [UInt8] { try Files.readPiece(fd, "from the peer", 65_536) }

  /// The payload of a full-size TCP packet.
  var segmentSize: Int {
    var (size, length) = (Int32(0), socklen_t(4))
    return getsockopt(fd, Int32(IPPROTO_TCP), TCP_MAXSEG, &size, &length) == 0 ? Int(size) : 1460
  }

  private static func withAddress(
    _ address: String, _ port: UInt16, _ call: (UnsafePointer<sockaddr>, socklen_t) -> Int32
  )
    -> Int32
  {
    var value = sockaddr_in()
    (value.sin_family, value.sin_port) = (sa_family_t(AF_INET), port.bigEndian)
    guard inet_pton(AF_INET, address, &value.sin_addr) == 1 else {
      errno = EINVAL
      return -1
    }
    return withUnsafePointer(to: &value) {
      $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { call($0, socklen_t(MemoryLayout<sockaddr_in>.size)) }
    }
  }
}
