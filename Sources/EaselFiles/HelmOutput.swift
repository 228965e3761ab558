internal import EaselModel

/// What the program `helm` prints.
package enum HelmOutput {
  /// Its error in one line, with the template's file and line, and without the warnings before it.
  package static func error(in text: String) -> String {
    let lines = text.split(whereSeparator: \.isNewline).map(\.trimmed).filter { !$0.isEmpty }
    let start = lines.firstIndex { $0.hasPrefix("Error: ") } ?? max(0, lines.count - 1)
    let message = lines[start...].filter { !$0.hasPrefix("Use --debug flag") }.joined(separator: " ")
    let reason = message.hasPrefix("Error: ") ? message.dropFirst("Error: ".count) : message[...]
    return reason.count > 1000 ? reason.prefix(1000) + "…" : String(reason)
  }

  /// The output of `helm template` by the file that each part comes from, without the chart's name.
  package static func sources(in output: [UInt8]) -> [(path: String, text: ArraySlice<UInt8>)] {
    let marker = Array("# Source: ".utf8)
    var starts: [(path: String, index: Int)] = []
    var separator: Int?
    for line in output.split(separator: 10) {
      if let separator, line.starts(with: marker) {
        let path = String(decoding: line.dropFirst(marker.count), as: UTF8.self)
        starts.append((String(path.drop { $0 != "/" }.dropFirst()), separator))
      }
      separator = line.elementsEqual("---".utf8) ? line.startIndex : nil
    }
    return zip(starts, starts.dropFirst().map(\.index) + [output.count]).map { ($0.path, output[$0.index..<$1]) }
  }
}
