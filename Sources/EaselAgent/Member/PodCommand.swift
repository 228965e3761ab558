import CSys
import EaselModel
import FoundationEssentials

/// A command that runs in a container. A `kubectl exec` for each node would cost more than all polls between two checks.
struct PodCommand {
  /// The first byte of each message in the protocol `v4.channel.k8s.io`.
  private enum Channel: UInt8 {
    case output = 1
    case errors = 2
    case status = 3
  }

  private let api: APIClient
  private let deadline: Int64

  /// Starts it, and does not wait.
  ///
  /// - Parameter pod: its path in the API.
  init(_ arguments: [String], in container: String, of pod: String, _ api: APIClient, seconds: Int64) throws {
    self.api = api.copy()
    deadline = csys_boot_milliseconds() + seconds * 1000
    let query =
      ["container=\(container)", "stdout=true", "stderr=true"] + arguments.map { "command=\($0.percentEncoded)" }
    let key = Data((0..<16).map { _ in UInt8.random(in: 0 ... .max) }).base64EncodedString()
    try self.api.send(
      "GET", "\(pod)/exec?\(query.joined(separator: "&"))",
      headers: [
        "Connection: Upgrade", "Upgrade: websocket", "Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: \(key)",
        "Sec-WebSocket-Protocol: v4.channel.k8s.io",
      ])
  }

  /// Waits for its end. What has arrived in time is still read after the deadline.
  func output() throws -> [UInt8] {
    try api.receive(milliseconds: Int(max(100, deadline - csys_boot_milliseconds())), Self.output(from:))
  }

  /// - Throws: `APIError` unless the command has succeeded.
  static func output(from reader: inout HTTPReader) throws -> [UInt8] {
    let (status, body) = try reader.response()
    guard status == 101 else {
      // The kubelet's own errors are plain text.
      let message = (try? JSON(parsing: body))?.message.string ?? lastLine(of: body)
      throw APIError(message ?? "status \(status)", status: status)
    }
    var streams: [Channel: [UInt8]] = [:]
    while let message = try reader.message() {
      guard message.count > 1, let channel = Channel(rawValue: message[0]) else { continue }
      streams[channel, default: []] += message.dropFirst()
      guard channel == .status, let result = try? JSON(parsing: streams[.status] ?? []) else { continue }
      if result.status == "Success" { return streams[.output] ?? [] }
      throw APIError(lastLine(of: streams[.errors] ?? []) ?? result.message.orEmpty)
    }
    throw APIError("the connection was closed before the command had ended")
  }

  private static func lastLine(of bytes: [UInt8]) -> String? {
    bytes.split(separator: 10).last.map { String(decoding: $0, as: UTF8.self) }
  }
}
