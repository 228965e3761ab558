import EaselModel
import EaselProcess

/// An answer's lines as they come.
package struct Lines: AsyncSequence, Sendable {
  private let response: Response

  init(_ response: Response) { self.response = response }

  package func makeAsyncIterator() -> Iterator { Iterator(response: response) }

  package struct Iterator: AsyncIteratorProtocol {
    let response: Response
    private var splitter = LineSplitter(limit: 16 << 20)
    /// The next one last.
    private var lines: [[UInt8]] = []
    private var endsInLine = false

    init(response: Response) { self.response = response }

    package mutating func next() async throws -> String? {
      try await nextBytes().map { String(decoding: $0, as: UTF8.self) }
    }

    mutating func nextBytes() async throws -> [UInt8]? {
      while lines.isEmpty {
        let bytes = try await response.next()
        // The last line need not end in a line feed.
        guard let bytes = bytes ?? (endsInLine ? [10] : nil) else { return nil }
        endsInLine = bytes.last != 10
        do { lines = try splitter.add(bytes).reversed() } catch {
          throw EaselError(
            .failed, .invalidAnswer, "a line of the server's answer is longer than \(error.limit) bytes")
        }
      }
      return lines.popLast()
    }
  }
}
