internal import EaselModel
internal import EaselTerminal

/// The sort key of a cell.
enum SortKey: Comparable {
  case number(Double)
  case text(String)

  /// Text in natural order.
  static func < (a: SortKey, b: SortKey) -> Bool {
    switch (a, b) {
    case (.number(let a), .number(let b)): a < b
    case (.text(let a), .text(let b)): NaturalOrder.precedes(a, b)
    case (.number, .text): true
    case (.text, .number): false
    }
  }
}

/// A column of a list: layout, cell content, sort key.
struct ListColumn<Row>: Sendable {
  var layout: Column
  var cell: @Sendable (Row) -> TableCell
  /// Nil sorts by the cell's text.
  var key: (@Sendable (Row) -> SortKey)?
  /// The title and width depend on the time format.
  var time: Time?

  /// The kind of a time column.
  enum Time {
    /// A time on the site's clock, or in real time even on a simulated site.
    case site, real
    /// A date; the time of day is less important.
    case date
  }

  init(
    _ layout: Column, key: (@Sendable (Row) -> SortKey)? = nil, _ cell: @escaping @Sendable (Row) -> TableCell
  ) {
    (self.layout, self.cell, self.key) = (layout, cell, key)
  }

  /// A column of times; a narrow one shows only the time of day or the date.
  static func time(
    _ layout: Column, _ time: Time = .site, order: @escaping @Sendable (Row) -> Double,
    _ moment: @escaping @Sendable (Row) -> Timestamp
  ) -> ListColumn {
    var column = ListColumn(layout, key: { .number(order($0)) }) { row in
      let (moment, words) = (moment(row), TimeWords.current)
      return TableCell(words.moment(moment), .muted, short: time == .date ? words.date(moment) : words.clock(moment))
    }
    column.time = time
    return column
  }

  /// The title: on a simulated site it names the clock.
  var title: String {
    guard TimeWords.current.isSimulated else { return layout.title }
    return switch time {
    case .site: tr("SIM \(layout.title)")
    case .real: tr("REAL \(layout.title)")
    case .date, nil: layout.title
    }
  }

  /// Whether a name refers to this column: its id or its title.
  func isNamed(_ name: String) -> Bool { layout.id == name || layout.title.lowercased() == name }

  /// The layout as it is now.
  var shownLayout: Column {
    guard let time else { return layout }
    var layout = layout
    let times = TimeWords.current
    layout.short = Column.Short(
      time == .real ? layout.title : title,
      width: time == .date ? TimeWords.dateWidth : times.clockWidth)
    layout.title = "\(title) (\(times.zoneName))"
    layout.minimum = times.momentWidth
    layout.ideal = times.momentWidth
    return layout
  }
}
