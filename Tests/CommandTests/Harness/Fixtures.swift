import EaselProcess
import FoundationEssentials
import Glibc
import Testing

/// The files that earlier builds wrote: see Tests/Fixtures/README.md.
enum Fixtures {
  static let checkout = "/" + #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
  static let builds = ["324f2b8", "f52f45e", "383e6d72"]

  static func path(_ name: String) -> String { "\(checkout)/Tests/Fixtures/\(name)" }

  static func lines(_ name: String) throws -> [String] {
    try String(contentsOfFile: path(name), encoding: .utf8).split(separator: "\n").map(String.init)
  }
}

extension TestSite {
  /// A copy of the site that a build wrote.
  static func fixture(_ build: String) async throws -> TestSite {
    let site = try TestSite()
    mkdir(site.path, 0o700)
    try await tool(["tar", "--no-same-owner", "-xzf", Fixtures.path("\(build)/site.tar.gz"), "-C", site.path])
    return site
  }

  /// Runs a command line that must succeed, and returns its output.
  @discardableResult
  func output(of line: String, sourceLocation: SourceLocation = #_sourceLocation) async throws -> String {
    let run = try await easel(line.split(separator: " ").map(String.init))
    try #require(run.status == 0, "\(line): \(run.errors)", sourceLocation: sourceLocation)
    return run.output
  }

  func items(of kind: String) async throws -> [JSON] {
    try JSON(try await output(of: "get \(kind) -o json"))["items"]?.array ?? []
  }

  func restore(backup: String) async throws -> Run {
    try await easel("site", "restore", backup, "--passphrase-file", Fixtures.path("passphrase.txt"))
  }

  /// Runs a statement on the site's database with SQLite's own shell.
  @discardableResult
  func sqlite(_ statement: String) async throws -> String {
    try await Self.tool(["sqlite3", "-cmd", ".timeout 30000", "\(path)/state.db", statement])
  }

  @discardableResult
  private static func tool(_ arguments: [String]) async throws -> String {
    let run = try await end(of: Loopback.start(arguments))
    try #require(run.status == 0, "\(run.errors)")
    return run.output
  }
}
