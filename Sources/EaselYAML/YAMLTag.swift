import EaselModel
import FoundationEssentials

/// The standard tags, such as `!!int`.
enum YAMLTag: String {
  case str, int, float, bool, null, binary, timestamp, map, seq

  init?(_ tag: String) {
    let prefix = "tag:yaml.org,2002:"
    guard tag.hasPrefix(prefix) else { return nil }
    self.init(rawValue: String(tag.dropFirst(prefix.count)))
  }

  /// A scalar with this tag; nil if the text does not fit.
  func content(_ text: String) -> YAMLNode.Content? {
    let plain = YAMLNode.Content.scalar(text, plain: true)
    switch (self, YAMLNode(content: plain, mark: Mark(line: 0, column: 0), size: 1).json) {
    case (.str, _), (.timestamp, _), (.map, _), (.seq, _): return .scalar(text, plain: false)
    case (.int, .int), (.float, .int), (.float, .double), (.null, .null): return plain
    case (.bool, .bool(let value)): return .scalar(String(value), plain: true)
    case (.binary, _):
      return Data(base64Encoded: text.filter { !$0.isWhitespace })
        .map { .scalar(String(decoding: $0, as: UTF8.self), plain: false) }
    default: return nil
    }
  }
}
