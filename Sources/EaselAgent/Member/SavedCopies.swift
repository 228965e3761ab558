import EaselHostPlan
import EaselModel

/// Keeps what a repair overwrites.
struct SavedCopies {
  var root = ""

  /// - Returns: the path of the copy.
  func save(_ bytes: [UInt8], of path: String) throws -> String {
    let time = Timestamp.wallClock().description.prefix(19).filter { !"-:".contains($0) }
    let copy = "\(MemberDeclaration.saved)\(path).\(time)Z"
    try Files.makeDirectories(root + MemberDeclaration.saved, mode: 0o700)
    try Files.makeDirectories(Files.parent(of: root + copy))
    // The copies outlive the cluster, so containerd's registry logins are left out.
    let lines = bytes.split(separator: 10, omittingEmptySubsequences: false).filter { !$0.starts(with: "auth = ".utf8) }
    try Files.replace(root + copy, mode: 0o600, bytes: Array(lines.joined(separator: [10])))
    return copy
  }
}
