internal import EaselTerminal

extension ObjectList {
  var detail: (title: String, lines: [[Span]])? {
    guard let row = selected, columns.count > 2 else { return nil }
    var page = PageText(labelWidth: 14)
    for column in columns where !column.title.isEmpty {
      let (cell, title) = (column.cell(row), column.layout.title)
      page.fact(title.prefix(1) + title.dropFirst().lowercased(), cell.text, cell.style == .muted ? .plain : cell.style)
    }
    return (tr("Selected"), page.lines)
  }
}
