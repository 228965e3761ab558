/// Reads HTTP/1.1 responses (RFC 9112) from a connection that stays open.
struct HTTPReader {
  /// The largest body, in bytes.
  static let limit = 128 << 20

  /// Returns the next bytes; throws at the end of the stream.
  private let next: () throws -> [UInt8]
  private var buffer: ArraySlice<UInt8> = []

  init(next: @escaping () throws -> [UInt8]) { self.next = next }

  mutating func response() throws -> (status: Int, body: [UInt8]) {
    var body: [UInt8] = []
    let (limit, tooLarge) = (Self.limit, malformed)
    let status = try response { part in
      guard part.count <= limit - body.count else { throw tooLarge }
      body += part
    }
    return (status, body)
  }

  /// The same for a body of any size, which `sink` gets in parts.
  ///
  /// - Returns: the status.
  mutating func response(_ sink: ([UInt8]) throws -> Void) throws -> Int {
    let first = try line().split(separator: " ")
    guard first.count >= 2, first[0].hasPrefix("HTTP/1."), let status = Int(first[1]) else { throw malformed }
    var (length, isChunked) = (0, false)
    while case let header = try line().lowercased(), !header.isEmpty {
      if header.hasPrefix("content-length:") { length = Int(header.dropFirst(15).drop { $0 == " " }) ?? -1 }
      if header.hasPrefix("transfer-encoding:") { isChunked = true }
    }
    guard isChunked else {
      try sink(take(length))
      return status
    }
    while true {
      guard let size = Int(try line().prefix { $0 != ";" }, radix: 16) else { throw malformed }
      try sink(take(size))
      while !(try line().isEmpty) { guard size == 0 else { throw malformed } }
      if size == 0 { return status }
    }
  }

  /// The next message after an upgrade to a WebSocket (RFC 6455, section 5); nil once the server closes it.
  mutating func message() throws -> [UInt8]? {
    var message: [UInt8] = []
    while true {
      let header = try take(2)
      let (isFinal, opcode) = (header[0] & 128 != 0, header[0] & 15)
      // A server does not mask its frames.
      guard header[1] < 128 else { throw malformed }
      let digits = header[1] < 126 ? [header[1]] : try take(header[1] == 126 ? 2 : 8)
      let length = digits.reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
      guard length <= Self.limit - message.count else { throw malformed }
      let payload = try take(Int(length))
      if opcode == 8 { return nil }
      // Pings and pongs can come between the parts of a message.
      guard opcode < 8 else { continue }
      message += payload
      if isFinal { return message }
    }
  }

  private var malformed: APIError { APIError("the API server's response is not HTTP, or too large") }

  private mutating func line() throws -> String {
    while true {
      if let end = buffer.firstIndex(of: 10) {
        defer { buffer = buffer[(end + 1)...] }
        return String(decoding: buffer[..<end].prefix { $0 != 13 }, as: UTF8.self)
      }
      guard buffer.count < 65_536 else { throw malformed }
      buffer += try next()
    }
  }

  private mutating func take(_ count: Int) throws -> [UInt8] {
    guard (0...Self.limit).contains(count) else { throw malformed }
    while buffer.count < count { buffer += try next() }
    defer { buffer = buffer.dropFirst(count) }
    return Array(buffer.prefix(count))
  }
}
