internal import CSys
internal import Glibc

/// A file that is open for reading and writing, or for reading alone.
package final class OpenFile {
  package let path: String
  private var descriptor: Int32

  package init(_ path: String, mode: UInt32 = 0o644) throws {
    self.path = path
    descriptor = csys_open_update(path, mode)
    guard descriptor >= 0 else { throw diskError("writing", path) }
  }

  package init(reading path: String) throws {
    self.path = path
    descriptor = csys_open_read(path, true)
    guard descriptor >= 0 else { throw diskError("reading", path) }
  }

  deinit { close() }

  package func close() {
    if descriptor >= 0 { _ = Glibc.close(descriptor) }
    descriptor = -1
  }

  package func size() throws -> Int64 {
    var status = csys_status()
    guard csys_status_of_fd(descriptor, &status) == 0 else { throw diskError("reading", path) }
    return status.size
  }

  package func write(_ bytes: UnsafeRawBufferPointer, at offset: Int64) throws {
    var done = 0
    while done < bytes.count {
      let count = pwrite(descriptor, bytes.baseAddress?.advanced(by: done), bytes.count - done, off_t(offset) + done)
      if count < 0, csys_errno() == EINTR { continue }
      guard count > 0 else { throw diskError("writing", path) }
      done += count
    }
  }

  /// Passes on the bytes from an offset, `length` of them or all up to the end.
  package func read(from offset: Int64, length: Int64 = .max, _ sink: (UnsafeRawBufferPointer) throws -> Void) throws {
    let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 20, alignment: 16)
    defer { buffer.deallocate() }
    var done: Int64 = 0
    while done < length {
      let count = pread(
        descriptor, buffer.baseAddress, Int(min(Int64(buffer.count), length - done)), off_t(offset + done))
      if count < 0, csys_errno() == EINTR { continue }
      guard count >= 0 else { throw diskError("reading", path) }
      if count == 0 { return }
      try sink(UnsafeRawBufferPointer(rebasing: buffer[..<count]))
      done += Int64(count)
    }
  }

  package func truncate(to size: Int64) throws {
    guard ftruncate(descriptor, off_t(size)) == 0 else { throw diskError("writing", path) }
  }

  package func sync() throws { guard csys_sync_file(descriptor) == 0 else { throw diskError("writing", path) } }
}
