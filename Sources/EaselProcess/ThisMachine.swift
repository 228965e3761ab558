import CSys
import Glibc

/// An IPv4 address of a network interface.
package struct InterfaceAddress: Sendable, Hashable {
  package var interface: String
  package var address: String
  package var prefixLength: Int

  package init(interface: String, address: String, prefixLength: Int) {
    (self.interface, self.address, self.prefixLength) = (interface, address, prefixLength)
  }
}

/// The machine that this program runs on.
package enum ThisMachine {
  /// The running program's name and arguments. Swift's own list is empty beside some preloaded libraries, such as libfaketime.
  package static func arguments() -> [String] {
    var arguments: [String] = []
    while let next = csys_argument(Int32(arguments.count)) { arguments.append(String(cString: next)) }
    return arguments
  }

  /// The running program's own file, or the script that started it with a C library of its own (`packaging/start.sh`).
  package static func program() -> String {
    var buffer = [CChar](repeating: 0, count: 4096)
    let count = readlink("/proc/self/exe", &buffer, buffer.count - 1)
    let path = String(decoding: buffer[..<max(0, count)].map { UInt8(bitPattern: $0) }, as: UTF8.self)
    // The kernel has started that library's loader, which was told to call itself like the script.
    return path.isEmpty || path.contains("/ld-linux") ? arguments().first ?? "easel" : path
  }

  /// The running program's own file, also where a script has started it.
  package static func executable() -> String {
    access(program() + "-program", X_OK) == 0 ? program() + "-program" : program()
  }

  /// Folders of read-only files that come with the program: beside it, then the system's.
  package static func shared(_ name: String) -> [String] {
    let folder = ThisMachine.program().split(separator: "/").dropLast().reduce("") { "\($0)/\($1)" }
    return ["\(folder)/../share/easel/\(name)", "/usr/share/easel/\(name)"]
  }

  /// This machine's name up to its first dot, fit to be an object's name.
  package static func hostName() -> String {
    var buffer = [CChar](repeating: 0, count: 256)
    gethostname(&buffer, buffer.count - 1)
    let name = String(decoding: buffer.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
    let plain = name.prefix { $0 != "." }.lowercased().filter {
      $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-")
    }
    return plain.isEmpty ? "this-machine" : plain
  }

  /// The first IPv4 address of this machine that other machines may reach: of an interface that is up and no loopback.
  package static func address() -> String? { addresses().first }

  /// All of these.
  package static func addresses() -> [String] { interfaceAddresses().map(\.address) }

  /// The same with their interfaces.
  package static func interfaceAddresses() -> [InterfaceAddress] {
    var list: UnsafeMutablePointer<ifaddrs>?
    guard getifaddrs(&list) == 0 else { return [] }
    defer { freeifaddrs(list) }
    var next = list
    var found: [InterfaceAddress] = []
    while let entry = next?.pointee {
      next = entry.ifa_next
      guard let address = entry.ifa_addr, address.pointee.sa_family == sa_family_t(AF_INET),
        entry.ifa_flags & UInt32(IFF_LOOPBACK) == 0, entry.ifa_flags & UInt32(IFF_UP) != 0
      else { continue }
      var text = [CChar](repeating: 0, count: Int(NI_MAXHOST))
      if getnameinfo(
        address, socklen_t(MemoryLayout<sockaddr_in>.size), &text, socklen_t(text.count), nil, 0, NI_NUMERICHOST) == 0
      {
        let mask = entry.ifa_netmask.map { UnsafeRawPointer($0).loadUnaligned(as: sockaddr_in.self).sin_addr.s_addr }
        found.append(
          InterfaceAddress(
            interface: String(cString: entry.ifa_name),
            address: String(decoding: text.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self),
            prefixLength: mask?.nonzeroBitCount ?? 32))
      }
    }
    return found
  }
}
