import EaselHostPlan
import EaselModel
import Glibc

/// Keeps versions of files and objects, each under its path and the time.
struct SavedCopies {
  /// How many earlier versions of an item the baseline keeps.
  static let historyLimit = 20

  var root = ""

  /// Keeps what a repair overwrites.
  ///
  /// - Returns: the path of the copy.
  func save(_ bytes: [UInt8], of path: String) throws -> String {
    let copy = try newCopy(of: path, in: MemberDeclaration.saved)
    try Files.replace(root + copy, mode: 0o600, bytes: Self.withoutLogins(bytes, of: path))
    return copy
  }

  func save(largeFile path: String) throws -> String {
    let copy = try newCopy(of: path, in: MemberDeclaration.saved)
    try Files.copy(root + path, to: root + copy, mode: 0o600)
    return copy
  }

  /// Keeps a version that leaves the baseline.
  func archive(_ bytes: [UInt8], of path: String) throws {
    let copy = try root + newCopy(of: path, in: MemberDeclaration.history)
    try Files.replace(copy, mode: 0o600, bytes: Self.withoutLogins(bytes, of: path))
    func withoutTime(_ path: String) -> ArraySlice<Substring> { path.split(separator: ".").dropLast() }
    let directory = Files.parent(of: copy)
    let versions = (Files.names(in: directory) ?? []).map { "\(directory)/\($0)" }
      .filter { $0 != copy && withoutTime($0) == withoutTime(copy) }
    for old in versions.sorted(by: NaturalOrder.precedes).dropLast(Self.historyLimit - 1) { _ = unlink(old) }
  }

  /// A login of a registry or a proxy must leave the host when it is replaced, or when the cluster is deleted.
  private static func withoutLogins(_ bytes: [UInt8], of path: String) -> [UInt8] {
    guard !MemberDeclaration.proxyLoginFiles.contains(path) else { return [] }
    let lines = bytes.split(separator: 10, omittingEmptySubsequences: false).filter { !$0.starts(with: "auth = ".utf8) }
    return Array(lines.joined(separator: [10]))
  }

  private func newCopy(of name: String, in directory: String) throws -> String {
    let time = Timestamp.wallClock().description.prefix(19).filter { !"-:".contains($0) }
    let copy = "\(directory)\(name == MemberDeclaration.hostsBlock ? "/etc/hosts" : name).\(time)Z"
    try Files.makeDirectories(root + directory, mode: 0o700)
    try Files.makeDirectories(Files.parent(of: root + copy))
    // Further copies within a second are numbered.
    let parent = Files.parent(of: copy)
    let earlier = (Files.names(in: root + parent) ?? []).map { "\(parent)/\($0)" }.filter { $0.hasPrefix(copy) }
    let last = earlier.map { Int($0.dropFirst(copy.count + 1)) ?? 1 }.max()
    return last.map { "\(copy)-\($0 + 1)" } ?? copy
  }
}
