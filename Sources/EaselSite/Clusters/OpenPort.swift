import CSys
import Glibc

/// Finds out from this machine which of some addresses takes connections.
package enum OpenPort {
  /// All are asked at once, and the first that answers is taken.
  ///
  /// - Parameter addresses: IPv4 or IPv6, no names.
  /// - Returns: nil when none has answered in time.
  package static func first(of addresses: [String], port: Int, milliseconds: Int64 = 2000) -> String? {
    let end = csys_boot_milliseconds() + milliseconds
    var open = addresses.map { ($0, connecting(to: $0, port)) }.filter { $0.1 >= 0 }
    defer { for (_, socket) in open { _ = close(socket) } }
    while !open.isEmpty {
      var waiting = open.map { pollfd(fd: $0.1, events: Int16(POLLOUT), revents: 0) }
      let left = end - csys_boot_milliseconds()
      guard left > 0, poll(&waiting, nfds_t(waiting.count), Int32(left)) > 0 else { return nil }
      for index in waiting.indices.reversed() where waiting[index].revents != 0 && isRefused(open[index].1) {
        _ = close(open.remove(at: index).1)
        waiting.remove(at: index)
      }
      if let index = waiting.firstIndex(where: { $0.revents != 0 }) { return open[index].0 }
    }
    return nil
  }

  private static func isRefused(_ socket: Int32) -> Bool {
    var (error, size) = (Int32(0), socklen_t(MemoryLayout<Int32>.size))
    return getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size) != 0 || error != 0
  }

  /// A socket that is on its way there; -1 when there is no way.
  private static func connecting(to address: String, _ port: Int) -> Int32 {
    var hints = addrinfo()
    hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV
    hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
    var found: UnsafeMutablePointer<addrinfo>?
    guard getaddrinfo(address, "\(port)", &hints, &found) == 0, let target = found?.pointee else { return -1 }
    defer { freeaddrinfo(found) }
    let flags = Int32(SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue)
    let descriptor = socket(target.ai_family, flags, 0)
    guard descriptor >= 0 else { return -1 }
    if connect(descriptor, target.ai_addr, target.ai_addrlen) == 0 || errno == EINPROGRESS { return descriptor }
    _ = close(descriptor)
    return -1
  }
}
