import EaselModel

/// A table in kubectl's style: columns separated by two blanks.
struct Table {
  var headings: [String]
  var rows: [[String]] = []

  init(_ headings: [String]) { self.headings = headings }

  func text() -> String {
    let rows = rows.map { $0.map(\.escapingControls) }
    var widths = headings.map(\.count)
    for row in rows { for (index, cell) in row.enumerated() { widths[index] = max(widths[index], cell.count) } }
    let lines = ([headings] + rows).map { row in
      var line = ""
      for (index, cell) in row.enumerated() {
        line += cell
        if index < row.count - 1 { line += String(repeating: " ", count: widths[index] - cell.count + 2) }
      }
      return line
    }
    return lines.joined(separator: "\n")
  }
}
