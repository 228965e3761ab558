import EaselContent
import EaselFiles
import EaselModel
import FoundationEssentials
import Glibc

/// A fleet's folder on a stick: `easel-fleet-ID` with `orders.bundle`, `reports/NAME.bundle` and `content/DIGEST`. Nothing in it is trusted.
package struct FleetStick: Sendable {
  private static let prefix = "easel-fleet-"

  private let folder: String
  package var content: String { folder + "/content" }

  init(creatingIn root: String, fleet: String) throws {
    guard TextFile.exists(root + "/.") else {
      throw EaselError(.notFound, .contentMediumGone, "there is no folder \(root)", advice: "mount the stick")
    }
    if let inner = root.split(separator: "/").firstIndex(of: "\(Self.prefix)\(fleet)"[...]) {
      let outer = (root.hasPrefix("/") ? "/" : "") + root.split(separator: "/")[..<inner].joined(separator: "/")
      throw EaselError(
        .usage, .invalidArgument, "\(root) is inside the fleet's folder, where no site looks",
        advice: "give the stick itself: --stick \(outer.shellWord)")
    }
    if let base = ["/media", "/mnt", "/run/media"].first(where: { (root + "/").hasPrefix($0 + "/") }),
      Self.isEmptyFolder(root, onDiskOf: base + "/..")
    {
      throw EaselError(.notFound, .contentMediumGone, "nothing is mounted at \(root)", advice: "mount the stick")
    }
    folder = "\(root)/\(Self.prefix)\(fleet)"
    try refuseLinks()
    try makeFolder(folder + "/reports")
  }

  /// That is what a mount point looks like without its stick.
  static func isEmptyFolder(_ root: String, onDiskOf path: String) -> Bool {
    var (own, other) = (stat(), stat())
    return stat(root, &own) == 0 && stat(path, &other) == 0 && own.st_dev == other.st_dev
      && (try? FileManager.default.contentsOfDirectory(atPath: root))?.isEmpty == true
  }

  /// - Parameter fleet: its id; nil for the only one there.
  package init(findingIn root: String, fleet: String?) throws {
    let names = ((try? FileManager.default.contentsOfDirectory(atPath: root)) ?? []).filter {
      // A copy of the folder has a longer name.
      $0.hasPrefix(Self.prefix + (fleet ?? "")) && $0.count == Self.prefix.count + 20
    }
    guard names.count == 1 else {
      throw EaselError(
        .notFound, .noFleet,
        "\(root) has " + (names.isEmpty ? "no orders of this fleet" : "the orders of several fleets"),
        advice: names.isEmpty
          ? "write them at headquarters: easel --fleet DIR fleet sync --stick DIR" : "give the fleet's id when you join"
      )
    }
    folder = "\(root)/\(names[0])"
    try refuseLinks()
  }

  /// A link would lead writes and deletions off the stick, and a pipe would never end.
  private func refuseLinks() throws {
    let folders = [folder, folder + "/reports", content]
    for path in folders
      + folders.flatMap({ parent in
        ((try? FileManager.default.contentsOfDirectory(atPath: parent)) ?? []).map { "\(parent)/\($0)" }
      })
    {
      var status = stat()
      guard lstat(path, &status) == 0, ![S_IFDIR, S_IFREG].contains(status.st_mode & S_IFMT) else { continue }
      throw EaselError(.refused, .stickDamaged, "\(path) is a link or a device", advice: "delete it")
    }
  }

  private func write(_ ref: String, of git: Git, to name: String) throws {
    try makeFolder(folder + "/reports")
    try writeDurably(git.output(["bundle", "create", "--quiet", "-", ref]), to: "\(folder)/\(name).bundle")
  }

  private func fetch(_ ref: String, from name: String, into git: Git) throws -> String {
    let file = "\(folder)/\(name).bundle"
    do {
      // `git fetch` alone would also take a repository there, with its settings.
      try git.run("bundle", "list-heads", file)
      try git.fetch("+\(ref):refs/easel/fetched", from: file)
      return try git.run("rev-parse", "refs/easel/fetched")
    } catch let error as EaselError where !error.is(.toolMissing) && !error.message.contains(".lock") {
      throw EaselError(
        .failed, .stickDamaged, "\(file) is incomplete or damaged",
        advice: "the next sync on the other side writes it again")
    }
  }

  /// With all history, so that it does not matter which sticks a site has missed.
  func writeOrders(of git: Git) throws { try write("refs/heads/main", of: git, to: "orders") }

  package func fetchOrders(into git: Git) throws -> String { try fetch("refs/heads/main", from: "orders", into: git) }

  package func write(_ report: SignedReport, through git: Git) throws {
    try git.store([report])
    try write(report.ref, of: git, to: "reports/\(report.report.site)")
  }

  func reportNames() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: folder + "/reports").filter { $0.hasSuffix(".bundle") }.map {
      String($0.dropLast(7))
    }
    .filter { Syntax.labelProblem($0) == nil }.sorted()
  }

  /// Nil if it is too large to be read.
  package func report(of site: String, through git: Git) throws -> [UInt8]? {
    try git.readReport(fetch(Git.reportRefs + site, from: "reports/\(site)", into: git))
  }
}
