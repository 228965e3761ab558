/// Percentages over time, oldest first, as blocks. A gap stays blank.
package struct Chart {
  private static let blocks = Array(" ▁▂▃▄▅▆▇█")
  private let values: [Int?]

  package init(_ values: [Int?]) { self.values = values }

  /// The least of a few round numbers that no value exceeds.
  package var ceiling: Int { [25, 50].first { limit in values.allSatisfy { $0 ?? 0 <= limit } } ?? 100 }

  /// The rows from the top. A column that stands for several values shows the highest.
  package func rows(width: Int, height: Int = 1, ceiling: Int = 100) -> [String] {
    guard width > 0, height > 0, !values.isEmpty else { return Array(repeating: "", count: max(0, height)) }
    let eighths = (0..<width).map { column in
      let first = column * values.count / width
      let peak = values[first..<max(first + 1, (column + 1) * values.count / width)].compactMap(\.self).max()
      return peak.map { max(1, (min(ceiling, max(0, $0)) * height * 8 + ceiling / 2) / ceiling) } ?? 0
    }
    return (0..<height).reversed().map { row in String(eighths.map { Self.blocks[min(8, max(0, $0 - row * 8))] }) }
  }
}
