import CSys
import Glibc
import Synchronization

/// A descriptor of a pipe or socket for non-blocking reads and writes. Closed with the last reference.
package final class ByteChannel: Sendable {
  private let descriptor: Mutex<Int32>
  /// For messages: `standard output of ssh`.
  package let name: String

  /// Takes ownership of the descriptor and makes it non-blocking.
  package init(taking fd: Int32, name: String) {
    _ = csys_set_nonblocking(fd, true)
    descriptor = Mutex(fd)
    self.name = name
  }

  deinit { close() }

  /// For a stream of gigabytes.
  package func enlarge() { descriptor.withLock { csys_enlarge_pipe($0) } }

  /// Reads available bytes, and waits for the first one; empty at the end of the stream.
  ///
  /// - Throws: `CancellationError`, or `SystemError`, with EBADF once the channel is closed.
  package func read(upTo limit: Int = 65_536) async throws -> [UInt8] {
    while true {
      if let bytes = try readNow(upTo: limit) { return bytes }
      try await Reactor.shared.wait(.readable) { use in self.descriptor.withLock { use($0) } }
    }
  }

  /// Reads available bytes without waiting: nil if there are none, empty at the end of the stream.
  package func readNow(upTo limit: Int = 65_536) throws -> [UInt8]? {
    try descriptor.withLock { fd in
      guard fd >= 0 else { throw SystemError("read \(name)", number: EBADF) }
      var failed: Int32 = 0
      let bytes = [UInt8](unsafeUninitializedCapacity: limit) { buffer, count in
        var got = Glibc.read(fd, buffer.baseAddress, limit)
        while got < 0 && csys_errno() == EINTR { got = Glibc.read(fd, buffer.baseAddress, limit) }
        failed = got < 0 ? csys_errno() : 0
        count = max(0, got)
      }
      if failed == EAGAIN { return nil }
      if failed == ECONNRESET || failed == EIO { return [] }
      if failed != 0 { throw SystemError("read \(name)", number: failed) }
      return bytes
    }
  }

  /// What comes until the other end is closed.
  package func all() async throws -> [UInt8] {
    var bytes: [UInt8] = []
    while case let more = try await read(), !more.isEmpty { bytes += more }
    return bytes
  }

  /// The same as text.
  package func text() async throws -> String { String(decoding: try await all(), as: UTF8.self) }

  /// Writes all bytes, waiting as necessary.
  ///
  /// - Throws: `CancellationError`, or `SystemError`, with EPIPE when the other side is gone.
  package func write(_ bytes: some Collection<UInt8>) async throws {
    let all = ContiguousArray(bytes)
    var offset = 0
    while offset < all.count {
      let written = try all.withUnsafeBytes { buffer in
        try writeNow(UnsafeRawBufferPointer(rebasing: buffer[offset...]))
      }
      if let written {
        offset += written
      } else {
        try await Reactor.shared.wait(.writable) { use in self.descriptor.withLock { use($0) } }
      }
    }
  }

  private func writeNow(_ buffer: UnsafeRawBufferPointer) throws -> Int? {
    try descriptor.withLock { fd in
      guard fd >= 0 else { throw SystemError("write \(name)", number: EBADF) }
      var written = Glibc.write(fd, buffer.baseAddress, buffer.count)
      while written < 0 && csys_errno() == EINTR { written = Glibc.write(fd, buffer.baseAddress, buffer.count) }
      if written >= 0 { return written }
      let number = csys_errno()
      if number == EAGAIN { return nil }
      throw SystemError("write \(name)", number: number)
    }
  }

  /// Closes the descriptor; pending waits fail. Can be called repeatedly.
  package func close() {
    descriptor.withLock { fd in
      guard fd >= 0 else { return }
      Reactor.shared.forget(fd)
      _ = Glibc.close(fd)
      fd = -1
    }
  }
}
