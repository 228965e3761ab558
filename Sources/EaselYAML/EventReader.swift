import CYAML
import EaselModel

/// Turns libyaml's events into nodes.
final class EventReader {
  private let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
  private let bytes: UnsafeBufferPointer<UInt8>
  private let file: String
  private let dialect: YAMLReader.Dialect
  private let firstLine: Int
  private let maxNodes: Int
  private var warnings: [EaselError] = []
  private var anchors: [String: YAMLNode] = [:]
  private var nodes = 0

  private enum Event {
    case documentStart, documentEnd, streamEnd, sequenceEnd, mappingEnd
    case alias(String)
    case scalar(String, plain: Bool)
    case sequenceStart, mappingStart
    case other
  }

  private struct Item {
    var event: Event
    var anchor: String?
    var tag: String?
    var mark: Mark
  }

  /// - Parameter bytes: must stay valid as long as the reader.
  init(_ bytes: UnsafeBufferPointer<UInt8>, file: String, dialect: YAMLReader.Dialect, firstLine: Int, maxNodes: Int)
    throws
  {
    (self.bytes, self.file, self.dialect, self.firstLine, self.maxNodes) = (bytes, file, dialect, firstLine, maxNodes)
    guard yaml_parser_initialize(parser) == 1 else {
      parser.deallocate()
      throw EaselError(.failed, .invalidYAML, "reading \(file): out of memory", file: file)
    }
    yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
    yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count)
  }

  deinit {
    yaml_parser_delete(parser)
    parser.deallocate()
  }

  func documents() throws -> [YAMLDocument] {
    // libyaml needs a pointer even for empty text.
    if bytes.isEmpty { return [] }
    var documents: [YAMLDocument] = []
    while true {
      let item = try next()
      switch item.event {
      case .streamEnd: return documents
      case .documentStart:
        (anchors, warnings) = ([:], [])
        let root = try node(try next(), depth: 0)
        if !root.isNull { documents.append(YAMLDocument(root: root, file: file, warnings: warnings)) }
      default: continue
      }
    }
  }

  private func node(_ item: Item, depth: Int) throws -> YAMLNode {
    if depth > YAMLReader.mostDepth {
      throw error(.tooLarge, "it is nested deeper than \(YAMLReader.mostDepth) levels", item.mark)
    }
    if dialect == .strict, let tag = item.tag, YAMLTag(tag) == nil, tag != "!" {
      throw error(.invalidYAML, "the tag \(tag) is not supported", item.mark)
    }
    var result = YAMLNode(content: .sequence([]), mark: item.mark, size: 1)
    switch item.event {
    case .alias(let name):
      guard let target = anchors[name] else {
        throw error(.invalidYAML, "the alias *\(name) has no anchor before it", item.mark)
      }
      try count(target.size, item.mark)
      return target
    case .scalar(let text, let plain):
      try count(1, item.mark)
      guard let content = item.tag.map({ YAMLTag($0) ?? .str }).map({ $0.content(text) }) ?? .scalar(text, plain: plain)
      else { throw error(.invalidYAML, "\"\(text.prefix(40))\" does not fit its tag", item.mark) }
      result.content = content
    case .sequenceStart:
      try count(1, item.mark)
      let elements = try sequence(depth: depth)
      result.content = .sequence(elements)
      result.size = elements.reduce(1) { $0 + $1.size }
    case .mappingStart:
      try count(1, item.mark)
      let fields = try mapping(depth: depth)
      result.content = .mapping(fields)
      result.size = fields.reduce(1) { $0 + $1.value.size }
    default:
      throw error(.invalidYAML, "a value is missing", item.mark)
    }
    if let anchor = item.anchor { anchors[anchor] = result }
    return result
  }

  private func sequence(depth: Int) throws -> [YAMLNode] {
    var elements: [YAMLNode] = []
    while true {
      let item = try next()
      if case .sequenceEnd = item.event { return elements }
      elements.append(try node(item, depth: depth + 1))
    }
  }

  private func mapping(depth: Int) throws -> [(key: String, mark: Mark, value: YAMLNode)] {
    var fields: [(key: String, mark: Mark, value: YAMLNode)] = []
    var indices: [String: Int] = [:]
    var merged: Set<String> = []
    func set(_ field: (key: String, mark: Mark, value: YAMLNode)) {
      if let index = indices[field.key] { return fields[index] = field }
      indices[field.key] = fields.count
      fields.append(field)
    }
    while true {
      let item = try next()
      if case .mappingEnd = item.event { return fields }
      if case .scalar("<<", plain: true) = item.event {
        // In go-yaml 2 a merged field also replaces one that is written before the merge key.
        for field in try mergedFields(try node(try next(), depth: depth + 1))
        where dialect == .kubernetes || indices[field.key] == nil || merged.contains(field.key) {
          set(field)
          merged.insert(field.key)
        }
        continue
      }
      let key = try key(item, depth: depth)
      if let index = indices[key], merged.remove(key) == nil {
        let twice = "the field \"\(key)\" appears twice, first in line \(fields[index].mark.line)"
        guard dialect == .kubernetes else {
          throw error(.duplicateField, twice, item.mark, advice: "remove one of them")
        }
        warnings.append(error(.duplicateField, "\(twice); the last one counts", item.mark))
      }
      set((key, item.mark, try node(try next(), depth: depth + 1)))
    }
  }

  private func key(_ item: Item, depth: Int) throws -> String {
    let node = try node(item, depth: depth + 1)
    guard case .scalar(let text, let plain) = node.content else {
      throw error(.invalidYAML, "a field's name must be a string", item.mark)
    }
    guard dialect == .kubernetes, plain else { return text }
    switch node.json {
    case .bool(let value): return String(value)
    case .int(let value): return String(value)
    case .double(let value): return String(value)
    default: return text
    }
  }

  /// The fields of the value of a merge key, those that take precedence last.
  private func mergedFields(_ value: YAMLNode) throws -> [(key: String, mark: Mark, value: YAMLNode)] {
    var sources = [value]
    if case .sequence(let elements) = value.content { sources = elements.reversed() }
    return try sources.flatMap { source in
      guard case .mapping(let fields) = source.content else {
        throw error(.invalidYAML, "a merge key (<<) needs a mapping, or a list of mappings", value.mark)
      }
      return fields
    }
  }

  private func count(_ size: Int, _ mark: Mark) throws {
    nodes += size
    if nodes > maxNodes {
      throw error(
        .tooLarge, "it has more than \(maxNodes) values (with aliases expanded)", mark,
        advice: "split it into several files")
    }
  }

  /// The next event of libyaml as a value.
  private func next() throws -> Item {
    var event = yaml_event_t()
    guard yaml_parser_parse(parser, &event) == 1 else { throw syntaxError() }
    defer { yaml_event_delete(&event) }
    let mark = Mark(line: Int(event.start_mark.line) + firstLine, column: Int(event.start_mark.column) + 1)
    switch event.type {
    case YAML_STREAM_END_EVENT, YAML_NO_EVENT: return Item(event: .streamEnd, mark: mark)
    case YAML_DOCUMENT_START_EVENT: return Item(event: .documentStart, mark: mark)
    case YAML_DOCUMENT_END_EVENT: return Item(event: .documentEnd, mark: mark)
    case YAML_SEQUENCE_END_EVENT: return Item(event: .sequenceEnd, mark: mark)
    case YAML_MAPPING_END_EVENT: return Item(event: .mappingEnd, mark: mark)
    case YAML_ALIAS_EVENT:
      return Item(event: .alias(text(event.data.alias.anchor) ?? ""), mark: mark)
    case YAML_SCALAR_EVENT:
      let scalar = event.data.scalar
      let value = String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)
      return Item(
        event: .scalar(value, plain: scalar.style == YAML_PLAIN_SCALAR_STYLE), anchor: text(scalar.anchor),
        tag: text(scalar.tag), mark: mark)
    case YAML_SEQUENCE_START_EVENT:
      let start = event.data.sequence_start
      return Item(event: .sequenceStart, anchor: text(start.anchor), tag: text(start.tag), mark: mark)
    case YAML_MAPPING_START_EVENT:
      let start = event.data.mapping_start
      return Item(event: .mappingStart, anchor: text(start.anchor), tag: text(start.tag), mark: mark)
    default: return Item(event: .other, mark: mark)
    }
  }

  private func text(_ pointer: UnsafeMutablePointer<yaml_char_t>?) -> String? {
    pointer.map { String(cString: $0) }
  }

  /// The error of libyaml with its position; invalid bytes only have an offset.
  private func syntaxError() -> EaselError {
    let problem = parser.pointee.problem.map { String(cString: $0) } ?? "it is not YAML"
    if parser.pointee.error == YAML_READER_ERROR {
      let before = bytes.prefix(Int(parser.pointee.problem_offset))
      let line = before.reduce(firstLine) { $0 + ($1 == 0x0a ? 1 : 0) }
      let column = before.count - (before.lastIndex(of: 0x0a).map { $0 + 1 } ?? 0) + 1
      return error(.invalidYAML, "it is not UTF-8 text: \(problem)", Mark(line: line, column: column))
    }
    let mark = parser.pointee.problem_mark
    let position = Mark(line: Int(mark.line) + firstLine, column: Int(mark.column) + 1)
    let lines = bytes.split(separator: 0x0a, omittingEmptySubsequences: false).prefix(Int(mark.line) + 1)
    // Text that was copied from a web page. The parser notices it only in one of the next lines.
    for index in lines.indices.suffix(3) {
      let characters = Array(String(decoding: lines[index], as: UTF8.self).unicodeScalars)
      guard let column = characters.firstIndex(of: "\u{a0}"),
        characters[..<column].last(where: { $0 != " " }).map({ $0 == ":" || $0 == "-" }) ?? true
      else { continue }
      return error(
        .invalidYAML, "this is a no-break space (U+00A0), which YAML takes for text",
        Mark(line: index + firstLine, column: column + 1), advice: "replace it with a space")
    }
    let line = lines.dropFirst(Int(mark.line)).first
    if line?.dropFirst(Int(mark.column)).first == 0x09 {
      return error(.invalidYAML, "YAML allows no tab here", position, advice: "use spaces")
    }
    let context = parser.pointee.context.map { " \(String(cString: $0))" } ?? ""
    return error(.invalidYAML, problem + context, position)
  }

  private func error(_ code: ErrorCode, _ message: String, _ mark: Mark, advice: Advice = "") -> EaselError {
    EaselError(.usage, code, message, advice: advice, file: file, line: mark.line, column: mark.column)
  }
}
