import EaselTerminal
import Foundation

/// A screen with its colours, as SVG. Blocks and lines are shapes, so that they join in any font.
enum Picture {
  private static let (width, height) = (8, 16)
  private static let lines: [Character: String] = [
    "─": "m0 8h8", "│": "m4 0v16", "┌": "m8 8h-4v8", "┐": "m0 8h4v8", "└": "m4 0v8h4", "┘": "m4 0v8h-4",
  ]

  static func svg(of grid: Grid, theme: Theme) -> String {
    func colours(_ style: Style) -> (text: String, ground: String, isBold: Bool) {
      let look = theme.look(style, .true)
      let pair = [look.foreground, look.background].map { String(format: "#%06x", max(0, $0)) }
      return look.attributes.contains(.reverse)
        ? (pair[1], pair[0], false) : (pair[0], pair[1], look.attributes.contains(.bold))
    }
    var (grounds, texts, strokes, fills) = ([String](), [String](), [String: String](), [String: String]())
    for (y, row) in grid.text.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
      var (word, start) = ("", 0)
      for (x, character) in row.padding(toLength: grid.size.width + 1, withPad: " ", startingAt: 0).enumerated() {
        let style = x < grid.size.width ? grid[x, y].style : .plain
        let (colour, place) = (colours(style), "M\(x * width) \(y * height)")
        let eighths = Array("▁▂▃▄▅▆▇█").firstIndex(of: character).map { 2 * ($0 + 1) }
        let isLetter = character != " " && eighths == nil && lines[character] == nil
        if !word.isEmpty, !isLetter || style != grid[start, y].style {
          let (own, text) = (
            colours(grid[start, y].style), word.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
          )
          let weight = own.isBold ? " font-weight=\"bold\"" : ""
          texts.append(
            "<text x=\"\(start * width)\" y=\"\(y * height + 12)\" textLength=\"\(word.count * width)\" fill=\"\(own.text)\"\(weight)>\(text)</text>"
          )
          word = ""
        }
        if isLetter { (word, start) = (word + String(character), word.isEmpty ? x : start) }
        if let line = lines[character] { strokes[colour.text, default: ""] += place + line }
        if let eighths { fills[colour.text, default: ""] += "\(place)m0 16v-\(eighths)h8v\(eighths)z" }
        if colour.ground != colours(.plain).ground {
          grounds.append("<path d=\"\(place)h8v16h-8z\" fill=\"\(colour.ground)\"/>")
        }
      }
    }
    let size = "width=\"\(grid.size.width * width)\" height=\"\(grid.size.height * height)\""
    let head = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" \(size) viewBox=\"0 0 \(grid.size.width * width) \(grid.size.height * height)\" font-family=\"DejaVu Sans Mono,Menlo,Consolas,monospace\" font-size=\"13.3\" shape-rendering=\"crispEdges\">",
      "<rect \(size) fill=\"\(colours(.plain).ground)\"/>", grounds.joined(),
    ]
    let shapes =
      strokes.map { "<path d=\"\($1)\" stroke=\"\($0)\" fill=\"none\"/>" }
      + fills.map { "<path d=\"\($1)\" fill=\"\($0)\"/>" }
    return (head + shapes.sorted() + texts + ["</svg>\n"]).joined(separator: "\n")
  }
}
