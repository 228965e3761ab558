internal import EaselTerminal

/// A value that a command gets, in words.
struct ValueChange {
  let label: String
  /// Nil unless it is a setting whose value is known.
  let old: String?
  let new: String
}

extension [ValueChange] {
  var settings: [ValueChange] { filter { $0.old != nil } }

  /// A line for each, with the old value before the new one.
  func lines(withOld: Bool = true) -> [[Span]] {
    let labelWidth = CellText.widest(of: map(\.label)) + 3
    let oldWidth = CellText.widest(of: compactMap(\.old), most: 30)
    return map { change in
      let label = [Span("  "), .padded(change.label, labelWidth)]
      guard withOld, let old = change.old else { return label + [Span(change.new, .accent)] }
      let width = Swift.max(oldWidth, CellText.width(of: old))
      return label + [.padded(old, width, .muted), Span("  ->  ", .muted), Span(change.new, .accent)]
    }
  }
}
