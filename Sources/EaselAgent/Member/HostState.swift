import CSys
import EaselHostPlan
import Glibc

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

    func isLike(_ other: Item?) -> Bool { digest == other?.digest && mode == other?.mode && link == other?.link }
  }

  static let hostsBlock = "names in /etc/hosts"
  static let rule = "packet filter rule "
  static let image = "image "

  var items: [String: Item] = [:]
  /// The prefixes of the items that could not be listed.
  var unobserved: [String] = []

  func isObserved(_ name: String) -> Bool { !unobserved.contains(where: name.hasPrefix) }
}

/// Reads a `HostState`.
struct HostReader {
  /// Files up to this size are copied into the baseline.
  static let copyLimit = 1 << 20

  /// Put before every path; empty on a real host.
  var root = ""
  /// Returns what a command prints; nil if it fails.
  var output: @Sendable ([String]) async -> String? = { await Subprocess.output($0) }

  /// - Parameter known: an earlier state, for the digests of large files.
  func read(known: HostState) async -> HostState {
    var state = HostState()
    for path in MemberDeclaration.shared + MemberDeclaration.owned { add(path, to: &state, known) }
    let hosts = (Files.text(root + "/etc/hosts") ?? "").split(separator: "\n")
    let block = hosts.drop { $0 != "# BEGIN easel" }.prefix { $0 != "# END easel" }
    if !block.isEmpty { state.items[HostState.hostsBlock] = .init(digest: SHA256.hex(block.joined().utf8)) }

    let output = output
    async let forward = output(["iptables", "-w", "2", "-S", "FORWARD"])
    async let nat = output(["iptables", "-w", "2", "-t", "nat", "-S", "POSTROUTING"])
    async let images = output(
      ["ctr", "-n", "k8s.io", "images", "ls", "-q"] + ["content", "extra"].map { "labels.\"easel.internal/\($0)\"" })
    if let forward = await forward, let nat = await nat {
      for line in (forward + nat).split(separator: "\n") where line.contains("easel-") {
        state.items[HostState.rule + line] = .init()
      }
    } else {
      state.unobserved.append(HostState.rule)
    }
    if let images = await images {
      for line in images.split(separator: "\n") { state.items[HostState.image + line] = .init() }
    } else {
      state.unobserved.append(HostState.image)
    }
    return state
  }

  private func add(_ path: String, to state: inout HostState, _ known: HostState) {
    guard state.items[path] == nil, let status = Files.status(root + path), !MemberDeclaration.ignored.contains(path)
    else { return }
    if status.is_directory {
      // Names with a dot are the temporary files of atomic writes.
      for name in Files.names(in: root + path) ?? [] where !name.hasPrefix(".") {
        add("\(path)/\(name)", to: &state, known)
      }
      return
    }
    var item = HostState.Item()
    if status.is_link {
      item.link = Files.linkTarget(root + path)
      // The kubelet's certificate is a link to a file beside it. Other links lead to files that are recorded, or not Easel's.
      if path.hasSuffix(".pem") { item.digest = SHA256.hex(content(path) ?? []) }
    } else if status.is_file, status.size > Self.copyLimit {
      (item.mode, item.signature) = (status.mode, "\(status.inode) \(status.size) \(status.modified_ms)")
      let before = known.items[path].flatMap { $0.signature == item.signature ? $0.digest : nil }
      item.digest = before ?? (try? ContentStore(.installed).digest(ofFile: root + path)) ?? "unreadable"
    } else {
      (item.mode, item.digest) = (status.mode, (status.is_file ? content(path) : nil).map(SHA256.hex) ?? "unreadable")
    }
    state.items[path] = item
  }

  func content(_ path: String) -> [UInt8]? { try? Files.read(root + path, limit: Self.copyLimit) }
  func exists(_ path: String) -> Bool { Files.status(root + path) != nil }
}

extension Files {
  static func linkTarget(_ path: String) -> String? {
    var buffer = [CChar](repeating: 0, count: 4096)
    let length = readlink(path, &buffer, buffer.count)
    return length < 0 ? nil : String(decoding: buffer.prefix(length).map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }
}
