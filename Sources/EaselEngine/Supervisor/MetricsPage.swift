internal import EaselModel

/// Gauges in Prometheus's text format.
package struct MetricsPage {
  /// One without a value is left out.
  package typealias Sample = (labels: KeyValuePairs<String, String>, value: Int?)

  package private(set) var text = ""
  private let commonLabel: (String, String)

  package init(commonLabel: (name: String, value: String)) { self.commonLabel = commonLabel }

  /// Samples with the same labels are added up.
  package mutating func gauge(_ name: String, _ help: String, _ samples: [Sample]) {
    var values: [String: Int] = [:]
    for case (let labels, let value?) in samples {
      let pairs = [commonLabel] + labels.map { ($0, $1) }
      values[pairs.map { "\($0)=\"\(Self.escape($1))\"" }.joined(separator: ","), default: 0] += value
    }
    guard !values.isEmpty else { return }
    text +=
      "# HELP easel_\(name) \(help)\n# TYPE easel_\(name) gauge\n"
      + values.sorted { $0.key < $1.key }.map { "easel_\(name){\($0)} \($1)\n" }.joined()
  }

  /// The format has no escape for control characters.
  private static func escape(_ value: String) -> String {
    value.unicodeScalars.map { scalar in
      switch scalar {
      case "\n": "\\n"
      case "\\", "\"": "\\\(scalar)"
      default: scalar.drivesTerminals ? "?" : String(scalar)
      }
    }.joined()
  }
}
