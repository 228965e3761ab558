internal import CSys
package import EaselModel
internal import Glibc

/// The error for a failed system call on a file or a folder, with advice by errno.
package func diskError(_ doing: String, _ path: String) -> EaselError {
  let number = csys_errno()
  let reason = String(cString: strerror(number))
  let again = "then repeat the command: it resumes where it stopped"
  let (code, advice): (ErrorCode, Advice) =
    switch number {
    case ENOSPC, EDQUOT: (.contentDiskFull, "free some space or take a larger medium, \(again)")
    case EFBIG: (.contentFileTooLarge, "the file system does not support files of this size: use exFAT or ext4")
    case EIO, ENODEV, ENXIO, ENOENT, ESTALE: (.contentMediumGone, "check that the medium is still connected, \(again)")
    case EACCES, EPERM, EROFS: (.contentNotWritable, "check its permissions, and whether it is mounted read-only")
    default: (.contentUnwritable, "")
    }
  return EaselError(.failed, code, "\(doing) \(path): \(reason)", advice: advice)
}

/// Creates a folder with its parents.
package func makeFolder(_ path: String) throws {
  var status = csys_status()
  if csys_status_of(path, true, &status) == 0, status.is_directory { return }
  let parent = folder(of: path)
  if parent != path { try makeFolder(parent) }
  guard mkdir(path, 0o755) == 0 || csys_errno() == EEXIST else { throw diskError("creating the folder", path) }
}

package func folder(of path: String) -> String {
  guard let slash = path.lastIndex(of: "/") else { return "." }
  return slash == path.startIndex ? "/" : String(path[..<slash])
}

/// Replaces a small file atomically, even on power loss.
package func writeDurably(_ bytes: [UInt8], to path: String, mode: UInt32 = 0o644) throws {
  let new = path + ".new"
  _ = unlink(new)
  let file = try OpenFile(new, mode: mode)
  try bytes.withUnsafeBytes { try file.write($0, at: 0) }
  try file.sync()
  guard csys_rename_durably(new, path) == 0 else { throw diskError("replacing", path) }
}

/// Replaces a file that every user may read, whatever the umask is.
package func writeForAll(_ text: String, to path: String) throws {
  try writeDurably(Array(text.utf8), to: path)
  _ = chmod(path, 0o644)
}

/// Flushes a file or a folder, renames it, and flushes that too.
package func renameDurably(_ source: String, to target: String) throws {
  try OpenFile(reading: source).sync()
  guard csys_rename_durably(source, target) == 0 else { throw diskError("renaming a file to", target) }
}
