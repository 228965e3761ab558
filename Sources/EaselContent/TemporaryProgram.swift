internal import CSys
internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel
internal import EaselProcess
internal import Glibc

/// A program of this machine or from a content folder, with a home folder that is removed with its last reference.
package final class TemporaryProgram: Sendable {
  package let path: String
  let folder: TemporaryFolder

  package init(installed path: String) throws { (self.path, folder) = (path, try TemporaryFolder()) }

  /// Copies it, because most sticks do not allow running programs, and because the file may have been changed.
  package init(_ name: String, copyOf file: String, sha256: String) throws {
    folder = try TemporaryFolder()
    path = "\(folder.path)/\(name)"
    let copy = try OpenFile(path, mode: 0o700)
    var end: Int64 = 0
    var hash = SHA256()
    try OpenFile(reading: file).read(from: 0) { bytes in
      try copy.write(bytes, at: end)
      hash.update(bytes)
      end += Int64(bytes.count)
    }
    copy.close()
    guard hash.finishHex() == sha256 else {
      throw EaselError(
        .failed, .contentDigest, "\(file) does not match the published \(name), and is not run",
        advice: "remove the file and repeat the command")
    }
  }

  /// Runs it with only PATH and HOME in its environment, one call at a time. Blocks.
  ///
  /// - Returns: a status of -1 if it could not be started.
  func run(_ arguments: [String], timeoutSeconds: Int32 = 60) throws -> (status: Int32, output: [UInt8], errors: String)
  {
    let files = [folder.path + "/output", folder.path + "/errors"]
    for file in files { _ = unlink(file) }
    let descriptors = files.map { csys_open_new($0, 0o600) }
    defer { for descriptor in descriptors { _ = close(descriptor) } }
    var pid: Int32 = 0
    var ended: Int32 = -1
    let searchPath = getenv("PATH").map { String(cString: $0) } ?? "/usr/bin:/bin"
    let error = withCStrings([path] + arguments) { argv in
      withCStrings(["PATH=\(searchPath)", "HOME=\(folder.path)"]) { environment -> Int32 in
        guard let program = argv[0] else { return EINVAL }
        var options = csys_spawn_options(
          path: program, argv: argv, envp: environment, directory: nil, fds: (-1, descriptors[0], descriptors[1]),
          search: false, new_session: false, new_group: true)
        // A process started by another thread at this moment briefly keeps the copy open: "text file busy".
        for _ in 0..<100 {
          let error = csys_spawn(&options, &pid, &ended)
          if error != ETXTBSY { return error }
          usleep(20_000)
        }
        return ETXTBSY
      }
    }
    guard error == 0 else { return (-1, [], String(cString: strerror(error))) }
    if csys_poll(ended, Int32(CSYS_READABLE), timeoutSeconds * 1000) == 0 { _ = kill(-pid, SIGKILL) }
    _ = close(ended)
    var result = csys_exit()
    _ = csys_reap(pid, true, &result)
    let texts = try files.map { try InputFile.read($0, limit: TarReader.maxBytes) ?? [] }
    return (
      result.signal == 0 ? result.status : 128 + result.signal, texts[0], String(decoding: texts[1], as: UTF8.self)
    )
  }
}
