extension String {
  /// The text with each character that drives terminals, except tab and line feed, written as `\u001b`. Inside a quoted string of
  /// JSON or YAML that stands for the same character, so such a document keeps its value.
  package var escapingControls: String {
    func isEscaped(_ scalar: Unicode.Scalar) -> Bool { scalar.drivesTerminals && scalar != "\t" && scalar != "\n" }
    guard unicodeScalars.contains(where: isEscaped) else { return self }
    var text = ""
    for scalar in unicodeScalars {
      if isEscaped(scalar) {
        text += "\\u" + String(0x10000 + scalar.value, radix: 16).dropFirst()
      } else {
        text.unicodeScalars.append(scalar)
      }
    }
    return text
  }
}
