import EaselContent
import EaselFiles
import EaselModel

/// A folder of this machine. Programs access it, as a network file system can hang.
struct FolderDestination: CopyDestination {
  let folder: String

  func list() throws -> [String] {
    try Program.run(["ls", "-1", "--", folder + "/"], timeoutSeconds: 60).split(separator: "\n").map(String.init)
  }

  func upload(_ copy: OutgoingCopy) throws {
    try requireSpace(for: copy.size, in: folder)
    let partial = "\(folder)/\(copy.partialName)"
    for command in [
      ["dd", "if=\(copy.path)", "of=\(partial)", "bs=1M", "conv=excl,fsync", "status=none"],
      ["mv", "-T", partial, "\(folder)/\(copy.name)"], ["sync", "-f", folder],
    ] { try Program.run(command, timeoutSeconds: copy.timeoutSeconds) }
  }

  /// The file is dropped from the page cache first, so that it comes from the medium.
  func digest(of copy: OutgoingCopy) throws -> String {
    _ = try? Program.run(["dd", "if=\(folder)/\(copy.name)", "iflag=nocache", "count=0"], timeoutSeconds: 60)
    return try OutgoingCopy.digest(ofFile: "\(folder)/\(copy.name)")
  }

  func remove(_ name: String) throws { try Program.run(["rm", "-f", "\(folder)/\(name)"], timeoutSeconds: 60) }
}
