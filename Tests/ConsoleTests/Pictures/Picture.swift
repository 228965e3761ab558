import EaselTerminal
import Foundation

/// Screens with their colours, as SVG. Blocks and lines are shapes, so that they join in any font.
struct Picture {
  private static let cellWidth = 8
  private static let cellHeight = 16
  private static let corners: [String: String] = [
    "│": "m4 0v16", "┌": "m8 8h-4v8", "┐": "m0 8h4v8", "└": "m4 0v8h4", "┘": "m4 0v8h-4",
  ]
  private static let blocks = "▁▂▃▄▅▆▇█".map(String.init)
  private static let shapes = Set(blocks + corners.keys + ["─", "░", "▌"])

  private let theme: Theme

  init(theme name: String) throws { theme = try ThemeLibrary(directories: []).load(name) }

  func svg(of grid: Grid) -> String {
    let rows = (0..<grid.size.height).map {
      "<g transform=\"translate(0 \($0 * Self.cellHeight))\">\(row($0, of: grid))</g>"
    }
    return document(size: grid.size, rows)
  }

  /// The frames lie side by side on a strip that moves. Equal rows are stored once.
  func animation(of frames: [(grid: Grid, seconds: Double)]) -> String {
    let size = frames[0].grid.size
    let total = frames.map(\.seconds).reduce(0, +)
    var numbers: [String: Int] = [:]
    var definitions: [String] = []
    var strip: [String] = []
    var keyframes = ""
    var time = 0.0
    for (index, frame) in frames.enumerated() {
      let uses = (0..<size.height).map { y in
        let drawing = row(y, of: frame.grid)
        let number = numbers[drawing] ?? definitions.count
        if numbers.updateValue(number, forKey: drawing) == nil {
          definitions.append("<g id=\"r\(number)\">\(drawing)</g>")
        }
        return "<use href=\"#r\(number)\" y=\"\(y * Self.cellHeight)\"/>"
      }
      let x = index * size.width * Self.cellWidth
      strip.append("<g transform=\"translate(\(x))\">\(uses.joined())</g>")
      keyframes += String(format: "%.2f%%", 100 * time / total) + "{transform:translateX(-\(x)px)}"
      time += frame.seconds
    }
    // For viewers that do not animate.
    let stillOffset = frames.count / 4 * size.width * Self.cellWidth
    let style = "<style>#strip{animation:play \(Int(total))s step-end infinite}@keyframes play{\(keyframes)}</style>"
    return document(
      size: size,
      Array(
        [
          [style, "<defs>"], definitions, ["</defs>", "<g id=\"strip\" transform=\"translate(-\(stillOffset))\">"],
          strip, ["</g>"],
        ].joined()))
  }

  private func document(size: Size, _ parts: [String]) -> String {
    let width = size.width * Self.cellWidth
    let height = size.height * Self.cellHeight
    return """
      <svg xmlns="http://www.w3.org/2000/svg" width="\(width)" height="\(height)" viewBox="0 0 \(width) \(height)" \
      font-family="DejaVu Sans Mono,Menlo,Consolas,monospace" font-size="13.29" shape-rendering="crispEdges">
      <rect width="\(width)" height="\(height)" fill="\(colours(.plain).ground)"/>
      \(parts.joined(separator: "\n"))
      </svg>

      """
  }

  private func colours(_ style: Style) -> (text: String, ground: String, isBold: Bool) {
    let look = theme.look(style, .true)
    let halfway = (look.foreground & 0xFEFEFE) / 2 + (look.background & 0xFEFEFE) / 2
    let pair = [look.attributes.contains(.dim) ? halfway : look.foreground, look.background].map {
      "#" + String(0x100_0000 + max(0, $0), radix: 16).dropFirst()
    }
    let isBold = look.attributes.contains(.bold)
    return look.attributes.contains(.reverse) ? (pair[1], pair[0], isBold) : (pair[0], pair[1], isBold)
  }

  /// The longest ranges in which each column continues the one before it.
  private func runs(in columns: Range<Int>, continues: (Int) -> Bool) -> [Range<Int>] {
    let starts = columns.filter { $0 == columns.lowerBound || !continues($0) }
    return zip(starts, starts.dropFirst() + [columns.upperBound]).map { $0..<$1 }
  }

  private func row(_ y: Int, of grid: Grid) -> String {
    let cells = (0..<grid.size.width).map { grid[$0, y] }
    let texts = cells.map(\.glyph.text)
    let plainGround = colours(.plain).ground
    var drawing = ""
    for run in runs(in: cells.indices, continues: { cells[$0].style == cells[$0 - 1].style }) {
      let colour = colours(cells[run.lowerBound].style)
      func isLetter(_ x: Int) -> Bool { run.contains(x) && texts[x] != " " && !Self.shapes.contains(texts[x]) }
      let isText = run.map { isLetter($0) || texts[$0] == " " && isLetter($0 - 1) && isLetter($0 + 1) }
      if colour.ground != plainGround { drawing += "<path d=\"\(Self.block(run))\" fill=\"\(colour.ground)\"/>" }
      var filled = ""
      var stroked = ""
      let parts = runs(in: run) { x in
        let index = x - run.lowerBound
        return isText[index] && isText[index - 1] || texts[x] == texts[x - 1]
      }
      for part in parts {
        let x = part.lowerBound * Self.cellWidth
        let width = part.count * Self.cellWidth
        let first = texts[part.lowerBound]
        if isText[part.lowerBound - run.lowerBound] {
          let text = texts[part].map { $0 == "&" ? "&amp;" : $0 == "<" ? "&lt;" : $0 == ">" ? "&gt;" : $0 }.joined()
          let weight = colour.isBold ? " font-weight=\"bold\"" : ""
          drawing += "<text x=\"\(x)\" y=\"12\" textLength=\"\(width)\" fill=\"\(colour.text)\"\(weight)>\(text)</text>"
        } else if let level = Self.blocks.firstIndex(of: first) {
          filled += Self.block(part, height: 2 * (level + 1))
        } else if let corner = Self.corners[first] {
          stroked += part.map { "M\($0 * Self.cellWidth) 0\(corner)" }.joined()
        } else if first == "─" {
          stroked += "M\(x) 8h\(width)"
        } else if first == "▌" {
          filled += part.map { "M\($0 * Self.cellWidth) 0h4v16h-4z" }.joined()
        } else if first == "░" {
          drawing += "<path d=\"\(Self.block(part))\" fill=\"\(colour.text)\" opacity=\".25\"/>"
        }
      }
      if !filled.isEmpty { drawing += "<path d=\"\(filled)\" fill=\"\(colour.text)\"/>" }
      if !stroked.isEmpty { drawing += "<path d=\"\(stroked)\" stroke=\"\(colour.text)\" fill=\"none\"/>" }
    }
    return drawing
  }

  private static func block(_ columns: Range<Int>, height: Int = cellHeight) -> String {
    "M\(columns.lowerBound * cellWidth) 16v-\(height)h\(columns.count * cellWidth)v\(height)z"
  }
}
