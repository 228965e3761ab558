/// The characters that a terminal supports. Linux text consoles support box characters but few others.
package enum GlyphSet: Sendable, CaseIterable {
  case unicode, console, ascii
}

/// A drawing character with its alternatives for simpler terminals. All are one column wide.
package enum Glyph: Sendable, CaseIterable {
  case horizontal, vertical, topLeft, topRight, bottomLeft, bottomRight
  case ellipsis, selected, marked, ascending, descending, collapsed, expanded
  case full, track, up, down, scrollThumb

  private var forms: (Unicode.Scalar, Unicode.Scalar, Unicode.Scalar) {
    switch self {
    case .horizontal: ("─", "─", "-")
    case .vertical: ("│", "│", "|")
    case .topLeft: ("┌", "┌", "+")
    case .topRight: ("┐", "┐", "+")
    case .bottomLeft: ("└", "└", "+")
    case .bottomRight: ("┘", "┘", "+")
    case .ellipsis: ("…", "~", "~")
    case .selected: (">", ">", ">")

    case .marked: ("*", "*", "*")
    case .ascending: ("↑", "^", "^")
    case .descending: ("↓", "v", "v")
    case .collapsed: ("+", "+", "+")
    case .expanded: ("-", "-", "-")
    case .full: ("█", "█", "#")
    case .track: ("░", "░", ".")
    case .up: ("↑", "^", "^")
    case .down: ("↓", "v", "v")
    case .scrollThumb: ("█", "█", "#")
    }
  }

  /// The character in a set.
  package func scalar(in set: GlyphSet) -> Unicode.Scalar {
    switch set {
    case .unicode: forms.0
    case .console: forms.1
    case .ascii: forms.2
    }
  }

  /// The character in a set, as text.
  package func text(in set: GlyphSet) -> String { String(Character(scalar(in: set))) }
}

extension GlyphSet {
  /// What stands for a block of a chart, from ▁ to █, ▌ or ░; nil for other characters, and where the terminal has it.
  func substitute(forBlock scalar: UInt32) -> UInt32? {
    guard self != .unicode, scalar >= 0x2581 else { return nil }
    if self == .ascii, scalar == 0x258C { return Glyph.vertical.scalar(in: self).value }
    if self == .ascii, scalar == 0x2591 { return Glyph.track.scalar(in: self).value }
    let levels = Array((self == .ascii ? "_.-:=+*#" : "__▄▄▄▄██").unicodeScalars)
    return scalar <= 0x2588 ? levels[Int(scalar - 0x2581)].value : nil
  }
}
