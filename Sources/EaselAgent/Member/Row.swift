import EaselModel

/// A line that a member's command prints for the site: fields separated by tabs, of which the first says what the line is about.
struct Row: ExpressibleByArrayLiteral, Equatable {
  let fields: [String]

  init(_ fields: [String]) { self.fields = fields }
  init(arrayLiteral fields: String...) { self.fields = fields }

  init(_ defect: ClusterObservation.Defect) {
    fields = ["defect", defect.kind.rawValue, defect.node ?? "", defect.subject, defect.detail ?? ""]
  }

  /// The row of a defect, and rows with the details that sites before 1.0.0 do not know.
  static func all(of defect: Defect) -> [Row] {
    let details: [[String]?] = [
      defect.successor.map { ["successor", $0] }, defect.digest.map { ["digest", $0] },
      defect.isDamaged == true ? ["damaged", ""] : nil,
      defect.mismatch.map { ["mismatch", $0.message, $0.kind.rawValue, $0.version?.description ?? ""] },
    ]
    let lines = (defect.difference ?? []).map { ["line", $0] }
    return [Row(defect)] + (details.compactMap(\.self) + lines).map { Row(["about", defect.subject] + $0) }
  }

  var text: String {
    fields.map { String(decoding: $0.utf8.prefix(2000).map { $0 < 32 ? 32 : $0 }, as: UTF8.self) }.joined(
      separator: "\t")
  }
}
