import EaselModel
import Testing

struct SharedListTests {
  @Test func `a reader shares equal lists, and confuses no others`() throws {
    let reader = JSONReader(texts: 16)
    func read<Value: Decodable>(_ type: Value.Type, _ text: String) throws -> Value {
      try Array(text.utf8).withUnsafeBytes { try reader.decode(type, from: $0) }
    }
    let parts = [
      "[]", "{}", "1", "12", "null", #""""#, #""1""#, "[1]", "[[]]", #"{"a":[]}"#, "\"\u{E9}\"", "\"e\u{301}\"",
    ]
    let texts = parts.flatMap { first in ["[\(first)]"] + parts.map { "[\(first),\($0)]" } }
    for text in texts + texts {
      let expected = try read(JSON.self, text).text
      #expect(Array(JSON.array(try read([JSON].self, text)).text.utf8) == Array(expected.utf8))
    }
    let lists = try (0..<2).map { _ in try read([Int].self, "[1,2]") }
    #expect(Set(lists.map { $0.withUnsafeBufferPointer(\.baseAddress) }).count == 1)
    #expect(try read([Double].self, "[1,2]") == [1, 2])
  }
}
