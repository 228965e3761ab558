import CYAML
import EaselModel

/// JSON with two spaces for each level; ends with a newline.
func indentedJSON(_ json: [UInt8]) -> String {
  var text: [UInt8] = []
  var depth = 0
  var (isInText, isEscaped) = (false, false)
  func breakLine() { text += [UInt8(ascii: "\n")] + [UInt8](repeating: UInt8(ascii: " "), count: 2 * depth) }
  for (index, byte) in json.enumerated() {
    if isInText {
      isInText = isEscaped || byte != UInt8(ascii: "\"")
      isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
      text.append(byte)
      continue
    }
    switch byte {
    case UInt8(ascii: "{"), UInt8(ascii: "["):
      text.append(byte)
      depth += 1
      // Its closing bracket is two more than the opening one.
      if json[index + 1] != byte + 2 { breakLine() }
    case UInt8(ascii: "}"), UInt8(ascii: "]"):
      depth -= 1
      if json[index - 1] != byte - 2 { breakLine() }
      text.append(byte)
    case UInt8(ascii: ","):
      text.append(byte)
      breakLine()
    case UInt8(ascii: ":"): text += [byte, UInt8(ascii: " ")]
    default:
      isInText = byte == UInt8(ascii: "\"")
      text.append(byte)
    }
  }
  return withoutControls(text) + "\n"
}

/// JSON as YAML in block style; ends with a newline. JSON is YAML, so libyaml reads the one and writes the other.
func blockYAML(_ json: [UInt8]) throws -> String {
  let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
  let emitter = UnsafeMutablePointer<yaml_emitter_t>.allocate(capacity: 1)
  var text: [UInt8] = []
  guard yaml_parser_initialize(parser) == 1, yaml_emitter_initialize(emitter) == 1 else {
    throw EaselError(.failed, .outOfMemory, "writing YAML: out of memory")
  }
  defer {
    yaml_parser_delete(parser)
    yaml_emitter_delete(emitter)
    parser.deallocate()
    emitter.deallocate()
  }
  var json = withoutControls(json)
  try json.withUTF8 { bytes in
    try withUnsafeMutablePointer(to: &text) { text in
      yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count)
      yaml_emitter_set_unicode(emitter, 1)
      yaml_emitter_set_width(emitter, -1)
      yaml_emitter_set_output(
        emitter,
        { text, bytes, count in
          text?.assumingMemoryBound(to: [UInt8].self).pointee += UnsafeBufferPointer(start: bytes, count: count)
          return 1
        }, text)
      var isAtEnd = false
      while !isAtEnd {
        var event = yaml_event_t()
        guard yaml_parser_parse(parser, &event) == 1 else { throw failure(parser.pointee.problem) }
        isAtEnd = event.type == YAML_STREAM_END_EVENT
        inBlockStyle(&event)
        // It takes the event, also when it fails.
        guard yaml_emitter_emit(emitter, &event) == 1 else { throw failure(emitter.pointee.problem) }
      }
    }
  }
  return String(decoding: text, as: UTF8.self)
}

private func failure(_ problem: UnsafePointer<CChar>?) -> EaselError {
  EaselError(.failed, .invalidYAML, "writing YAML: \(problem.map { String(cString: $0) } ?? "unknown problem")")
}

private func inBlockStyle(_ event: inout yaml_event_t) {
  switch event.type {
  case YAML_SEQUENCE_START_EVENT: event.data.sequence_start.style = YAML_BLOCK_SEQUENCE_STYLE
  case YAML_MAPPING_START_EVENT: event.data.mapping_start.style = YAML_BLOCK_MAPPING_STYLE
  case YAML_SCALAR_EVENT where event.data.scalar.style == YAML_DOUBLE_QUOTED_SCALAR_STYLE:
    let scalar = event.data.scalar
    if isText(String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)) {
      event.data.scalar.style = YAML_PLAIN_SCALAR_STYLE
      event.data.scalar.plain_implicit = 1
    }
  default: break
  }
}

/// Whether every reader of YAML 1.1 or 1.2 takes it for a text without quotes, and not for a number, a time or a truth value.
/// Quotes that its characters need are libyaml's to add.
private func isText(_ text: String) -> Bool {
  guard let first = text.first, !text.contains(where: \.isNewline) else { return false }
  // Only in double quotes can they be written as escapes.
  if text.unicodeScalars.contains(where: \.drivesTerminals) { return false }
  if first.isNumber {
    // Addresses and versions.
    return text.allSatisfy { $0.isNumber || $0 == "." || $0 == "/" } && text.count { $0 == "." } >= 2
  }
  return (first.isLetter || first == "/")
    && !["true", "false", "yes", "no", "on", "off", "y", "n", "null"].contains(text.lowercased())
}

/// JSON without characters that drive a terminal or that YAML forbids: they are escaped.
func withoutControls(_ json: [UInt8]) -> String {
  if json.allSatisfy({ $0 < 0x7f }) { return String(decoding: json, as: UTF8.self) }
  var text = ""
  for scalar in String(decoding: json, as: UTF8.self).unicodeScalars {
    switch scalar.value {
    case 0x7f..<0xa0, 0x2028, 0x2029, 0xfeff, 0xfffe, 0xffff:
      let digits = String(scalar.value, radix: 16)
      text += "\\u" + String(repeating: "0", count: 4 - digits.utf8.count) + digits
    default: text.unicodeScalars.append(scalar)
    }
  }
  return text
}
