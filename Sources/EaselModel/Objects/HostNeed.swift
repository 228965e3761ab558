/// Something that an add-on needs on every node. Exactly one of `program`, `module`, `service` and `freePort` is set.
package struct HostNeed: Codable, Sendable, Hashable, CustomStringConvertible {
  package var program: String?
  /// Of the kernel.
  package var module: String?
  /// A unit of systemd, which is enabled and started.
  package var service: String?
  /// A TCP port on which nothing of the host may listen.
  package var freePort: Int?
  /// The package that has the program or the service, by package manager: `apt`, `dnf` or `zypper`.
  package var packages: [String: String]?

  package init() {}

  package var description: String {
    program.map { "the program \($0)" } ?? module.map { "the kernel module \($0)" } ?? service.map {
      "the service \($0)"
    }
      ?? "port \(freePort ?? 0) free"
  }

  /// Nil for a valid one. Its names become arguments of commands.
  package var problem: String? {
    let names = [program, module, service].compactMap(\.self)
    guard names.count + (freePort == nil ? 0 : 1) == 1 else {
      return "give one of program, module, service and freePort"
    }
    guard (1...65_535).contains(freePort ?? 1) else { return "a port is a number from 1 to 65535" }
    if let manager = packages?.keys.sorted().first(where: { !["apt", "dnf", "zypper"].contains($0) }) {
      return "the package managers are apt, dnf and zypper, not \"\(manager)\""
    }
    let wrong = (names + (packages ?? [:]).values.sorted()).first {
      $0.wholeMatch(of: #/[A-Za-z0-9][A-Za-z0-9_.+-]{0,99}/#) == nil
    }
    return wrong.map { "\"\($0)\" is not a name" }
  }

  /// - Parameter manager: the host's program, such as `apt-get`.
  package func package(for manager: String) -> String? {
    packages?[["apt-get": "apt", "yum": "dnf"][manager] ?? manager]
  }
}
