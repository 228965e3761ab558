import EaselFiles
import EaselModel

extension Git {
  static let reportRefs = "refs/easel/reports/"

  /// The tip of the branch at a git host, not yet verified.
  ///
  /// - Throws: `RepositoryLost` or `RepositoryUnreachable`.
  package func fetchOrders(from url: String, into ref: String = "refs/easel/fetched") throws -> String {
    try fetch("+refs/heads/main:\(ref)", from: url)
    return try run("rev-parse", ref)
  }

  func fetch(_ refspec: String, from url: String) throws {
    try contact(
      url,
      [
        "fetch", "--quiet", "--no-tags", "--no-write-fetch-head", "--no-recurse-submodules", "--prune", "--", url,
        refspec,
      ])
  }

  func push(_ refspecs: [String], to url: String, options: [String] = []) throws {
    try contact(url, ["push", "--quiet", "--no-follow-tags"] + options + ["--", url] + refspecs)
  }

  /// Stores reports, each on the ref of its site.
  func store(_ reports: [SignedReport]) throws {
    let folder = try TemporaryFolder()
    let paths = try reports.map { try folder.write($0.report.site, $0.commit) + "\n" }
    try run("hash-object", "-w", "-t", "tree", "--stdin", input: [])
    let ids = try run(
      "hash-object", "-w", "-t", "commit", "--no-filters", "--stdin-paths", input: Array(paths.joined().utf8))
    withExtendedLifetime(folder) {}
    let updates = zip(reports, ids.split(separator: "\n")).map { "update \($0.ref) \($1)\n" }
    try run("update-ref", "--stdin", input: Array(updates.joined().utf8))
  }

  /// Replaces the sites' reports at the git host.
  package func send(_ reports: [SignedReport], to url: String, _ settings: FleetSettings) throws {
    try store(reports)
    for (shard, own) in Dictionary(grouping: reports, by: { settings.reportURL(of: $0.report.site, beside: url) }) {
      try push(own.map { "+\($0.ref):\($0.ref)" }, to: shard)
    }
  }

  /// Sends a site's report, unless the git host has another one than the expected commit.
  ///
  /// - Returns: whether it was sent.
  package func replace(_ expected: String?, with report: SignedReport, at url: String) throws -> Bool {
    try store([report])
    do {
      try push(
        ["\(report.ref):\(report.ref)"], to: url, options: ["--force-with-lease=\(report.ref):\(expected ?? "")"])
      return true
    } catch let error as EaselError where error.message.contains("(stale info)") { return false }
  }

  /// Nil if there is none, or it is too large.
  package func fetchReport(of site: String, from url: String) throws -> [UInt8]? {
    do { try fetch("+\(Self.reportRefs)\(site):refs/easel/found", from: url) } catch let error as EaselError
      where error.is(.repositoryLost)
    { return nil }
    return try readReport("refs/easel/found")
  }

  func readReport(_ name: String) throws -> [UInt8]? {
    try Int(run("cat-file", "-s", name)) ?? .max > SignedReport.maxBytes ? nil : read([name])[0]
  }

  private func contact(_ url: String, _ arguments: [String]) throws {
    do { _ = try output(arguments) } catch let error as EaselError where error.is(.programFailed) {
      if config["http.followRedirects"] != nil, error.message.contains("returned error: 30") {
        return try followingRedirects.contact(url, arguments)
      }
      let reason = error.message.split(separator: "; fatal: Could not read").first.map { String($0).oneLine(600) } ?? ""
      let address = RemoteAddress(url)
      let action = "cannot \(arguments[0] == "push" ? "push to" : "fetch from") \(address)"
      if ["could not read Username", "Authentication failed"].contains(where: reason.contains) {
        throw EaselError(
          .failed, .repositoryUnreachable, "\(action): the git host refuses the token, or needs one",
          advice: "it may have expired or been revoked; give a valid one as https://USER:TOKEN@HOST/PATH")
      }
      let isLost = ["couldn't find remote ref", "does not appear to be a git repository", "not found"].contains(
        where: reason.contains)
      throw isLost
        ? EaselError(.failed, .repositoryLost, "the repository \(address) is missing or empty: \(reason)")
        : EaselError(.failed, .repositoryUnreachable, "\(action): \(reason)")
    }
  }
}

extension String {
  /// Untrusted text, as one line of limited length.
  package func oneLine(_ limit: Int = 300) -> String {
    String(String.UnicodeScalarView(unicodeScalars.prefix(limit).map { $0.drivesTerminals ? " " : $0 })).trimmed
  }
}
