import EaselModel

/// A line that a member's command prints for the site: fields separated by tabs, of which the first says what the line is about.
struct Row: ExpressibleByArrayLiteral, Equatable {
  let fields: [String]

  init(_ fields: [String]) { self.fields = fields }
  init(arrayLiteral fields: String...) { self.fields = fields }

  init(_ defect: ClusterObservation.Defect) {
    fields = ["defect", defect.kind.rawValue, defect.node ?? "", defect.subject, defect.detail ?? ""]
  }

  var text: String {
    fields.map { String(decoding: $0.utf8.prefix(2000).map { $0 < 32 ? 32 : $0 }, as: UTF8.self) }.joined(
      separator: "\t")
  }
}
