import EaselHosts
import EaselModel

/// A report as git carries it: a signed commit without a parent or files, whose message is JSON. So it is one object, and leaves no history.
package struct SignedReport: Sendable {
  package static let maxBytes = 512 << 10
  private static let head = "tree 4b825dc642cb6eb9a060e54bf8d69288fbee4904\n"
  private static let begin = "gpgsig -----BEGIN SSH SIGNATURE-----\n", end = " -----END SSH SIGNATURE-----\n"

  package let report: SiteReport
  package let commit: [UInt8]

  package var ref: String { Git.reportRefs + report.site }

  /// A report that is too large loses its model first, then its definitions, then clusters and content.
  package init(_ whole: SiteReport, key: Ed25519Key) throws {
    var (report, message) = (whole, try JSONWriter.encode(whole))
    while message.count > Self.maxBytes - 1000, !report.clusters.isEmpty || !report.content.isEmpty {
      if report.model != nil {
        report.model = nil
      } else if let largest = report.definitions.max(by: { $0.value.text.count < $1.value.text.count }) {
        if report.definitions.count > 20 { report.definitions = [:] } else { report.definitions[largest.key] = nil }
      } else {
        (report.clusters, report.content) = (
          Array(report.clusters.prefix(report.clusters.count / 2)),
          Array(report.content.prefix(report.content.count / 2))
        )
      }
      message = try JSONWriter.encode(report)
    }
    let person = "\(report.site) <\(report.site)> \(max(0, report.at.milliseconds / 1000)) +0000\n"
    let (header, body) = (Array("\(Self.head)author \(person)committer \(person)".utf8), [10] + message + [10])
    self.report = report
    commit = header + Array("\(Self.begin) \(key.signature(of: header + body))\n\(Self.end)".utf8) + body
  }

  /// Checks that the key which the report names has signed it. Whether that is the site's key is for the caller to check.
  ///
  /// - Throws: `ForgedReport`.
  package init(commit: [UInt8]) throws {
    func rejection(_ reason: String) -> EaselError { EaselError(.refused, .forgedReport, reason) }
    guard commit.count <= Self.maxBytes else { throw rejection("it is larger than \(Self.maxBytes >> 10) KiB") }
    let lines = commit.split(separator: 10, maxSplits: 20, omittingEmptySubsequences: false)
    func line(_ text: String) -> Int? { lines.firstIndex { $0.elementsEqual(text.utf8.dropLast()) } }
    guard line(Self.head) == 0, line(Self.begin) == 3, let last = line(Self.end), last > 3, last + 1 < lines.count
    else { throw rejection("it is not signed") }
    let body = Array(commit[lines[last + 1].startIndex...])
    let whole = (try? SiteReport(json: body)).flatMap { $0.format == 1 ? $0 : nil }
    let json = whole == nil ? (try? JSON(parsing: body)) ?? .null : .null
    guard let key = whole?.key ?? json.key.string else { throw rejection("it is no report") }
    let signature = String(decoding: lines[4..<last].flatMap { $0.dropFirst() }, as: UTF8.self)
    guard Ed25519Key.isSignature(signature, of: commit[..<lines[3].startIndex] + body, by: key) else {
      throw rejection("its signature is wrong")
    }
    guard let report = whole ?? SiteReport(reading: json) else { throw rejection("it is no report") }
    (self.report, self.commit) = (report, commit)
  }
}
