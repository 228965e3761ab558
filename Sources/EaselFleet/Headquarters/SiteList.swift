import EaselModel

/// A list of sites as people type it or a spreadsheet saves it: a line each, with the name, perhaps a fingerprint, and labels.
///
/// A label is `KEY=VALUE`, or a value in a column that the first line has a heading for.
package struct SiteList {
  package struct Entry: Equatable {
    package let name: String
    package let fingerprint: String?
    package let labels: [String: String]

    package init(name: String, fingerprint: String?, labels: [String: String]) {
      self.name = name
      self.fingerprint = fingerprint
      self.labels = labels
    }
  }

  package private(set) var entries: [Entry] = []

  /// - Parameter labels: for each site that does not have its own value.
  package init(_ text: String, file: String, needsFingerprints: Bool, labels: [String: String]) throws {
    var headings: [String]?
    var nameColumn = 0
    var lines: [String: Int] = [:]
    for (index, whole) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
      func problem(_ message: String) -> EaselError {
        EaselError(.usage, .invalidArgument, message, file: file, line: index + 1)
      }
      var cells = Self.cells(of: whole.prefix { $0 != "#" }, keepsEmpty: headings != nil)
      guard !cells.allSatisfy(\.isEmpty) else { continue }
      if lines.isEmpty, headings == nil, !cells.contains(where: { $0.contains("=") || $0.hasPrefix("SHA256:") }),
        let column = cells.firstIndex(where: { ["name", "site"].contains($0.lowercased()) })
      {
        cells.swapAt(0, column)
        (headings, nameColumn) = (cells, column)
        continue
      }
      guard nameColumn < cells.count else { throw problem("the line has no name") }
      cells.swapAt(0, nameColumn)
      let name = cells[0]
      var own = labels
      let fingerprints = cells.dropFirst().filter { $0.hasPrefix("SHA256:") }
      for (column, cell) in cells.enumerated().dropFirst() where !cell.isEmpty && !fingerprints.contains(cell) {
        let heading = headings?.dropFirst(column).first.flatMap { $0.lowercased() == "fingerprint" ? nil : $0 }
        let pairs = cell.contains("=") ? Self.cells(of: cell[...], keepsEmpty: false) : ["\(heading ?? "")=\(cell)"]
        for parts in pairs.map({ $0.split(separator: "=") }) {
          guard parts.count == 2 else {
            throw problem("the line is not NAME \(needsFingerprints ? "SHA256:... " : "")KEY=VALUE ...")
          }
          own[String(parts[0])] = String(parts[1])
        }
      }
      if let reason = Membership.problem(name: name, fleetID: nil) ?? LabelValidation.check(own).first?.message {
        throw problem(reason)
      }
      guard fingerprints.count == (needsFingerprints ? 1 : 0) else {
        throw problem(
          needsFingerprints
            ? "the line is not NAME SHA256:... KEY=VALUE ..." : "a site with a fingerprint is accepted, not invited")
      }
      if let first = lines.updateValue(index + 1, forKey: name) { throw problem("\(name) is already in line \(first)") }
      entries.append(Entry(name: name, fingerprint: fingerprints.first, labels: own))
    }
  }

  private static func cells(of line: Substring, keepsEmpty: Bool) -> [String] {
    guard keepsEmpty, let separator = line.first(where: ",;\t".contains) else {
      return line.split { $0.isWhitespace || ",;\"".contains($0) }.map(String.init)
    }
    return line.split(separator: separator, omittingEmptySubsequences: false).map {
      String($0.filter { $0 != "\"" }).trimmed
    }
  }
}
