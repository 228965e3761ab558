import EaselHostPlan

/// The items of `MemberDeclaration` as a host has them, by name: the path of a file, or a kind and a name.
struct HostState: Codable, Equatable {
  struct Item: Codable, Equatable {
    /// Of the content; empty for an item that is only present or absent.
    var digest = ""
    var mode: UInt32?
    /// The target of a symbolic link.
    var link: String?
    /// Inode, size and time of a large file, which is hashed again only when they change.
    var signature: String?
    /// What a program prints as its version: empty if it prints none, and nil if that is not known.
    var version: String?

    func isLike(_ other: Item?) -> Bool { digest == other?.digest && mode == other?.mode && link == other?.link }
  }

  var items: [String: Item] = [:]
  /// The prefixes of the items that could not be listed.
  var unobserved: [String] = []
  /// The items that were read; nil for all.
  var scope: WriteScope?

  func isObserved(_ name: String) -> Bool {
    !unobserved.contains(where: name.hasPrefix) && scope?.contains(name) != false
  }

  /// The digest of the names in /etc/hosts has never included their line ends.
  static func digest(of bytes: [UInt8], as name: String) -> String {
    SHA256.hex(name == MemberDeclaration.hostsBlock ? "# BEGIN easel".utf8 + bytes.filter { $0 != 10 } : bytes)
  }
}
