/// Drops what a login shell prints before the agent's first line, with or without a final newline.
///
/// The site's key allows only fixed commands, and older agents print no marker, so the first line is recognized by its form.
struct LoginOutputFilter {
  struct TooMuchOutput: Error {
    static let message = "its login shell prints more than 1 MiB; let it print only in interactive sessions"
  }

  /// The maximum bytes before the agent's first line.
  static let limit = 1 << 20

  /// Where the agent's output begins in a complete line; nil if it does not.
  private let start: (ArraySlice<UInt8>) -> Int?
  private var held: [UInt8] = []
  /// The length of the complete lines in `held`.
  private var scanned = 0
  /// Whether the agent's output has begun.
  private(set) var isPassing: Bool

  /// - Parameter hasLoginShell: false passes everything.
  init(hasLoginShell: Bool, start: @escaping (ArraySlice<UInt8>) -> Int?) {
    (isPassing, self.start) = (!hasLoginShell, start)
  }

  /// Returns the agent's part of the next bytes of the stream.
  mutating func pass(_ bytes: [UInt8]) throws -> [UInt8] {
    if isPassing { return bytes }
    held += bytes
    while let end = held[scanned...].firstIndex(of: 10) {
      if let index = start(held[scanned..<end]) {
        defer { (held, scanned, isPassing) = ([], 0, true) }
        return Array(held[index...])
      }
      scanned = end + 1
    }
    guard held.count <= Self.limit else { throw TooMuchOutput() }
    return []
  }

  /// The same; when the agent's output begins, it also drops what the login wrote to standard error.
  mutating func pass(_ bytes: [UInt8], of process: HostProcess) throws -> [UInt8] {
    if isPassing { return bytes }
    let passed = try pass(bytes)
    if isPassing { process.discardLoginMessages() }
    return passed
  }

  /// At the end of the stream: the agent's `error CODE MESSAGE`, if it refused a transfer. A shell may print such words too, so they
  /// count only if nothing else came.
  var refusal: String? {
    for line in held.split(separator: 10).reversed() {
      for range in line.ranges(of: "error ".utf8) {
        let code = line[range.upperBound...].prefix { $0 != 32 }
        guard let first = code.first, (65...90).contains(first), code.allSatisfy({ (65...122).contains($0) }) else {
          continue
        }
        return String(decoding: line[range.lowerBound...], as: UTF8.self)
      }
    }
    return nil
  }
}
