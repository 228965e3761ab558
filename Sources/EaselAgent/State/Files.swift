import CSys
import EaselProcess
import Glibc

/// Blocking file access with the kernel's errors; only for the agent's own threads.
enum Files {
  /// Reads the whole file.
  ///
  /// - Throws: `SystemError`, with EFBIG if it is longer than `limit` bytes.
  static func read(_ path: String, limit: Int = 64 << 20) throws(SystemError) -> [UInt8] {
    let fd = csys_open_read(path, true)
    guard fd >= 0 else { throw SystemError("open \(path)") }
    defer { _ = close(fd) }
    var info = stat()
    if fstat(fd, &info) == 0, info.st_size > limit { throw SystemError("read \(path)", number: EFBIG) }
    var bytes: [UInt8] = []
    while true {
      let piece = try readPiece(fd, path, 256 << 10)
      if piece.isEmpty { return bytes }
      bytes += piece
      guard bytes.count <= limit else { throw SystemError("read \(path)", number: EFBIG) }
    }
  }

  /// Opens a regular file in a directory for reading. Links in the path are refused, so that nothing outside can be
  /// opened.
  static func open(_ name: String, below folder: String) throws(SystemError) -> Int32 {
    let path = "\(folder)/\(name)"
    var directory = Glibc.open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    guard directory >= 0 else { throw SystemError("open \(folder)") }
    defer { _ = close(directory) }
    let parts = name.split(separator: "/").map(String.init)
    for part in parts.dropLast() {
      let next = csys_open_directory_at(directory, part)
      guard next >= 0 else { throw SystemError("open \(path)") }
      _ = close(directory)
      directory = next
    }
    // Opening a pipe would block.
    let fd = openat(directory, parts.last ?? "", O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
    guard fd >= 0 else { throw SystemError("open \(path)") }
    var status = csys_status()
    guard csys_status_of_fd(fd, &status) == 0, status.is_file else {
      _ = close(fd)
      throw SystemError("read \(path), which is not a regular file", number: EINVAL)
    }
    return fd
  }

  /// Reads an open file from one offset to another, or to its end.
  static func read(_ fd: Int32, _ path: String, from start: Int64, to end: Int64) throws(SystemError) -> [UInt8] {
    guard lseek(fd, off_t(start), SEEK_SET) >= 0 else { throw SystemError("read \(path)") }
    var bytes: [UInt8] = []
    while start + Int64(bytes.count) < end {
      let piece = try readPiece(fd, path, Int(min(256 << 10, end - start - Int64(bytes.count))))
      if piece.isEmpty { break }
      bytes += piece
    }
    return bytes
  }

  /// Reads a text file without leading and trailing white space; nil if it cannot be read.
  static func text(_ path: String) -> String? {
    guard let bytes = try? read(path, limit: 1 << 20) else { return nil }
    let blank: Set<UInt8> = [0, 9, 10, 13, 32]
    guard let first = bytes.firstIndex(where: { !blank.contains($0) }),
      let last = bytes.lastIndex(where: { !blank.contains($0) })
    else { return "" }
    return String(decoding: bytes[first...last], as: UTF8.self)
  }

  /// The next bytes of an open file; empty at its end.
  static func readPiece(_ fd: Int32, _ path: String, _ length: Int) throws(SystemError) -> [UInt8] {
    var failed: Int32 = 0
    let bytes = [UInt8](unsafeUninitializedCapacity: length) { buffer, count in
      var got = Glibc.read(fd, buffer.baseAddress, length)
      while got < 0 && csys_errno() == EINTR { got = Glibc.read(fd, buffer.baseAddress, length) }
      failed = got < 0 ? csys_errno() : 0
      count = max(0, got)
    }
    if failed != 0 { throw SystemError("read \(path)", number: failed) }
    return bytes
  }

  /// Writes all bytes at the file's position.
  static func write(_ fd: Int32, _ bytes: some Collection<UInt8>, _ path: String) throws(SystemError) {
    let all = ContiguousArray(bytes)
    var offset = 0
    while offset < all.count {
      let written = all.withUnsafeBytes { Glibc.write(fd, $0.baseAddress.map { $0 + offset }, all.count - offset) }
      if written < 0 {
        if csys_errno() == EINTR { continue }
        throw SystemError("write \(path)")
      }
      offset += written
    }
  }

  /// Replaces or creates a file atomically and durably: temporary file, fsync, rename, fsync of the directory.
  static func replace(_ path: String, mode: UInt32, _ fill: (Int32, String) throws(SystemError) -> Void)
    throws(SystemError)
  {
    let temporary = "\(parent(of: path))/.easel-\(randomName())"
    let fd = csys_open_new(temporary, 0o600)
    guard fd >= 0 else { throw SystemError("create a file beside \(path)") }
    do throws(SystemError) {
      defer { _ = close(fd) }
      try fill(fd, path)
      guard fchmod(fd, mode) == 0 else { throw SystemError("set the mode of \(path)") }
      guard csys_sync_file(fd) == 0 else { throw SystemError("flush \(path)") }
    } catch {
      _ = unlink(temporary)
      throw error
    }
    guard csys_rename_durably(temporary, path) == 0 else {
      let error = SystemError("put \(path) in place")
      _ = unlink(temporary)
      throw error
    }
  }

  /// Replaces or creates a file with these bytes.
  static func replace(_ path: String, mode: UInt32, bytes: [UInt8]) throws(SystemError) {
    try replace(path, mode: mode) { fd, path throws(SystemError) in try write(fd, bytes, path) }
  }

  /// Creates a directory with its parents, which get mode 0755. Existing ones keep their mode.
  static func makeDirectories(_ path: String, mode: UInt32 = 0o755) throws(SystemError) {
    if let status = status(path, followLinks: true) {
      guard status.is_directory else { throw SystemError("create the directory \(path)", number: ENOTDIR) }
      return
    }
    let above = parent(of: path)
    if above != path { try makeDirectories(above) }
    if mkdir(path, mode) != 0 {
      let number = csys_errno()
      if number == EEXIST, status(path, followLinks: true)?.is_directory == true { return }
      throw SystemError("create the directory \(path)", number: number)
    }
    // The umask limits mkdir's mode.
    guard chmod(path, mode) == 0 else { throw SystemError("set the mode of \(path)") }
  }

  /// The status of a path; nil if it does not exist or cannot be read.
  static func status(_ path: String, followLinks: Bool = false) -> csys_status? {
    var status = csys_status()
    return csys_status_of(path, followLinks, &status) == 0 ? status : nil
  }

  /// The names in a directory, sorted, without `.` and `..`; nil when it cannot be read.
  static func names(in path: String) -> [String]? {
    guard let stream = opendir(path) else { return nil }
    defer { closedir(stream) }
    return names(stream)
  }

  static func names(_ stream: OpaquePointer) -> [String] {
    var names: [String] = []
    while let entry = readdir(stream) {
      let name = withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        pointer.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
      }
      if name != "." && name != ".." { names.append(name) }
    }
    return names.sorted()
  }

  /// The folder that holds a path.
  static func parent(of path: String) -> String {
    guard let slash = path.lastIndex(of: "/") else { return "." }
    return slash == path.startIndex ? "/" : String(path[..<slash])
  }

  static func randomName() -> String {
    var value: UInt64 = 0
    _ = csys_random(&value, 8)
    return String(value, radix: 36)
  }
}
