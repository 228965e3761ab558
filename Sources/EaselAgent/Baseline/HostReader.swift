import CSys
import EaselHostPlan
import EaselModel
import Glibc

/// Reads a `HostState`.
struct HostReader {
  /// Files up to this size are copied into the baseline.
  static let copyLimit = 1 << 20
  private static let versionArguments: [Substring: [String]] = [
    "kubeadm": ["version", "-o", "short"], "kubectl": ["version", "--client"], "etcdctl": ["version"],
  ]

  /// Put before every path; empty on a real host.
  var root = ""
  /// Returns what a command prints; nil if it fails.
  var output: @Sendable ([String]) async -> String? = { await Subprocess.output($0) }

  /// The large files as they were last read, by path.
  private var cachePath: String { "\(root)\(MemberDeclaration.baseline)/programs.json" }

  /// - Parameter scope: nil for all items.
  func read(_ scope: WriteScope? = nil) async -> HostState {
    var state = HostState(scope: scope)
    var cache: [String: HostState.Item] = Files.load(cachePath) ?? [:]
    for path in Set(MemberDeclaration.roots.flatMap(files)) where state.isObserved(path) {
      state.items[path] = await item(at: path, &cache)
    }
    let block = MemberDeclaration.hostsBlock
    if state.isObserved(block), let bytes = content(block) {
      state.items[block] = .init(digest: HostState.digest(of: bytes, as: block))
    }
    let listsImages = state.isObserved(MemberDeclaration.imagePrefix)
    async let rules = scope == nil ? rules() : nil
    async let images = listsImages ? images() : nil
    for (prefix, names) in await [(MemberDeclaration.rulePrefix, rules), (MemberDeclaration.imagePrefix, images)] {
      if names == nil { state.unobserved.append(prefix) }
      for name in names ?? [] { state.items[prefix + name] = .init() }
    }
    return state
  }

  /// Of a small file, or of Easel's lines in /etc/hosts.
  func content(_ name: String) -> [UInt8]? {
    guard name == MemberDeclaration.hostsBlock else { return try? Files.read(root + name, limit: Self.copyLimit) }
    let hosts = (Files.text(root + "/etc/hosts") ?? "").split(separator: "\n")
    let block = hosts.drop { $0 != "# BEGIN easel" }.prefix { $0 != "# END easel" }
    return block.isEmpty ? nil : block.dropFirst().flatMap { $0.utf8 + [10] }
  }

  func exists(_ path: String) -> Bool { Files.status(root + path) != nil }

  private func rules() async -> [Substring]? {
    async let forward = output(["iptables", "-w", "2", "-S", "FORWARD"])
    async let nat = output(["iptables", "-w", "2", "-t", "nat", "-S", "POSTROUTING"])
    async let local = output(["iptables", "-w", "2", "-S", "OUTPUT"])
    guard let forward = await forward, let nat = await nat, let local = await local else { return nil }
    return (forward + nat + local).split(separator: "\n").filter { $0.contains("easel-") }
  }

  private func images() async -> [Substring]? {
    let labels = ["content", "extra", "addons"].map { "labels.\"easel.internal/\($0)\"" }
    return await output(["ctr", "-n", "k8s.io", "images", "ls", "-q"] + labels)?.split(separator: "\n")
  }

  private func files(at path: String) -> [String] {
    guard let status = Files.status(root + path), !MemberDeclaration.ignored.contains(path) else { return [] }
    guard status.is_directory else { return [path] }
    // Names with a dot are the temporary files of atomic writes.
    return (Files.names(in: root + path) ?? []).filter { !$0.hasPrefix(".") }.flatMap { files(at: "\(path)/\($0)") }
  }

  /// Spares the next reading a pass over a large file that was verified as it was written.
  func remember(digest: String, of path: String) {
    guard MemberDeclaration.isPath(path, in: MemberDeclaration.roots), let file = Files.status(root + path),
      file.size > Self.copyLimit
    else { return }
    var cache: [String: HostState.Item] = Files.load(cachePath) ?? [:]
    var item = HostState.Item(signature: Self.signature(of: file))
    item.digest = digest
    cache[path] = item
    try? Files.save(cache, to: cachePath)
  }

  private static func signature(of file: csys_status) -> String { "\(file.inode) \(file.size) \(file.modified_ms)" }

  private func item(at path: String, _ cache: inout [String: HostState.Item]) async -> HostState.Item? {
    guard let status = Files.status(root + path) else { return nil }
    var item = HostState.Item()
    let isProgram = MemberDeclaration.programs.contains(path)
    if let file = isProgram ? Files.status(root + path, followLinks: true) : status, file.size > Self.copyLimit {
      let signature = Self.signature(of: file)
      item = cache[path].flatMap { $0.signature == signature ? $0 : nil } ?? .init(signature: signature)
      if item.digest.isEmpty { item.digest = (try? ContentStore(.installed).digest(ofFile: root + path)) ?? "" }
      if isProgram, item.version == nil, file.mode & 0o111 != 0 { item.version = await version(of: path) }
      // After each file, so that a slow host gets further with every poll that runs out of time.
      if cache.updateValue(item, forKey: path) != item { try? Files.save(cache, to: cachePath) }
    } else if !status.is_link {
      item.digest = (status.is_file ? content(path) : nil).map(SHA256.hex) ?? "unreadable"
    }
    guard status.is_link else {
      item.mode = status.mode
      return item
    }
    item.link = Files.linkTarget(root + path)
    // The kubelet's certificate is a link to a file beside it. Other links lead to files that are recorded, or not Easel's.
    item.digest = path.hasSuffix(".pem") ? SHA256.hex(content(path) ?? []) : ""
    return item
  }

  /// The CNI plugins print it to standard error, and the versions of their protocol on the next line.
  private func version(of program: String) async -> String? {
    let arguments = Self.versionArguments[program.split(separator: "/").last ?? ""] ?? ["--version"]
    let text = await output(
      ["/bin/sh", "-c", #"text=$("$@" 2>&1) && echo "$text"; true"#, "easel", root + program] + arguments)
    guard let firstLine = text?.prefix(while: { $0 != "\n" }) else { return nil }
    return String(firstLine).words.lazy.compactMap(KubernetesVersion.init(release:)).first?.description ?? ""
  }
}
