extension String {
  /// The text quoted as one shell word.
  package var shellWord: String {
    let plain = "/._-+,:@%=~"
    if !isEmpty, allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber) || plain.contains($0) }) { return self }
    return "'" + replacing("'", with: "'\\''") + "'"
  }
}
