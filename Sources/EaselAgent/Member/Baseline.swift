import CSys
import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

/// The state in which Easel's plans have left a member's host, with copies of its files.
///
/// A plan changes the baseline only where it has changed the host, so damage from before a plan is still reported after it.
final class Baseline {
  private struct Stored: Codable {
    /// The number of the last plan that it knows of; nil before the first.
    var plan: Int64?
    var state = HostState()
    /// Missing files that the operator has accepted.
    var waived: [String] = []
  }

  static let memberFile = "/etc/easel/member.json"

  let host: HostReader
  private let directory: String
  private var stored = Stored()
  private var lock: Int32 = -1
  private var storedPath: String { "\(directory)/state.json" }
  /// The host's state when the running plan began.
  private var pendingPath: String { "\(directory)/pending.json" }

  /// Other processes wait until it is released.
  init(_ host: HostReader = HostReader()) throws {
    self.host = host
    directory = host.root + MemberDeclaration.baseline
    try Files.makeDirectories(directory, mode: 0o700)
    lock = csys_open_directory(directory)
    guard lock >= 0, csys_lock_file(lock, true, true) == 0 else { throw SystemError("lock \(directory)") }
    stored = Self.load(storedPath) ?? Stored()
  }

  deinit { _ = close(lock) }

  var items: [String: HostState.Item] { stored.state.items }

  func begin() async throws {
    guard Files.status(pendingPath) == nil else { return }
    let current = await host.read(known: stored.state)
    if items.isEmpty, host.exists(Self.memberFile) { try record([], from: current) }
    try Self.save(current, to: pendingPath)
  }

  /// Also runs when the agent starts. If a plan has run unobserved, for example under an older agent, all that differs may be its work.
  func end(plan: Int64) async throws {
    let before: HostState? = Self.load(pendingPath)
    guard before != nil || stored.plan != plan else { return }
    let wasRemoved = before?.items[Self.memberFile] != nil || items.isEmpty
    guard host.exists(Self.memberFile) || !wasRemoved else { return try FolderRemoval.remove(directory) }
    let current = await host.read(known: before ?? stored.state)
    let earlier = before ?? stored.state
    let candidates = Set(earlier.items.keys).union(before == nil ? [] : Array(current.items.keys))
    let changed = candidates.filter { name in
      // Rules are missing for a moment after a reboot, and no plan but the reset removes them.
      let isRemovedRule = name.hasPrefix(HostState.rule) && current.items[name] == nil
      return earlier.isObserved(name) && current.isObserved(name) && !isRemovedRule
        && earlier.items[name]?.isLike(current.items[name]) != true
    }
    stored.plan = plan
    try record(changed, from: current)
    _ = unlink(pendingPath)
  }

  /// Makes the host's present state the baseline, with the manifests of the user's own static pods.
  func accept() async throws {
    let current = await host.read(known: stored.state)
    stored.waived = MemberDeclaration.controlPlaneFiles.filter { current.items[$0] == nil }
    let foreign = strayManifests(in: current).filter { $0.kind == .foreignManifest }.map(\.subject)
    try record(Set(items.keys.filter(current.isObserved) + foreign), from: current)
  }

  /// While a plan runs, the differences from before it.
  func defects() async throws -> [ClusterObservation.Defect] {
    let pending: HostState? = Self.load(pendingPath)
    guard pending == nil else { return items.isEmpty ? [] : defects(in: pending ?? HostState()) }
    let current = await host.read(known: stored.state)
    guard !items.isEmpty || host.exists(Self.memberFile) else { return [] }
    let renewed = Credentials(host: host, recorded: copy).renewed(among: differences(in: current))
    let touched = items.filter { $1.isLike(current.items[$0]) && $1 != current.items[$0] }.keys
    // A full or read-only disk must not hide the defects.
    try? record(renewed.union(touched), from: current)
    return defects(in: current)
  }

  /// Puts the recorded files back. What they replace is saved, and so are second manifests.
  ///
  /// - Returns: a line for each change.
  func restore() async throws -> [String] {
    let current = await host.read(known: stored.state)
    let renewed = Credentials(host: host, recorded: copy).renewed(among: differences(in: current))
    var lines: [String] = []
    for defect in defects(in: current) where !renewed.contains(defect.subject) && defect.subject.hasPrefix("/") {
      let path = defect.subject
      guard defect.kind == .duplicateManifest || [.missing, .changed].contains(defect.kind) && isRestorable(path) else {
        continue
      }
      if defect.kind != .missing, let bytes = host.content(path) {
        lines.append("saved \(path) as \(try SavedCopies(root: host.root).save(bytes, of: path))")
      }
      guard defect.kind != .duplicateManifest, let item = items[path] else {
        guard unlink(host.root + path) == 0 else { throw SystemError("remove \(path)") }
        continue
      }
      try write(item, to: path)
      lines.append("restored \(path)")
    }
    return lines
  }

  /// The recorded content of a small file.
  func copy(of path: String) -> [UInt8]? { items[path].flatMap { Self.copy($0, in: directory) } }

  /// The same without waiting for the lock.
  static func copy(of path: String) -> [UInt8]? {
    let stored: Stored? = load("\(MemberDeclaration.baseline)/state.json")
    return stored?.state.items[path].flatMap { copy($0, in: MemberDeclaration.baseline) }
  }

  // MARK: Comparing

  private func differences(in current: HostState) -> [String] {
    items.filter { current.isObserved($0) && !$1.isLike(current.items[$0]) }.keys.sorted()
  }

  private func defects(in current: HostState) -> [ClusterObservation.Defect] {
    let differing = differences(in: current).map { name -> ClusterObservation.Defect in
      if name.hasPrefix(HostState.rule) { return .init(.networkSetting, name) }
      guard current.items[name] == nil else { return .init(.changed, name) }
      let comesFromPlan = !name.hasPrefix("/") || MemberDeclaration.programs.contains(name)
      return .init(comesFromPlan || isRestorable(name) ? .missing : .lost, name)
    }
    // An older agent has recorded nothing, so these may have been missing when the baseline was taken.
    let isControlPlane = host.exists(MemberDeclaration.completeMark) && items["/etc/kubernetes/scheduler.conf"] != nil
    let unrecorded = MemberDeclaration.controlPlaneFiles.filter {
      isControlPlane && items[$0] == nil && current.items[$0] == nil && !stored.waived.contains($0)
    }
    return differing + unrecorded.map { .init(.lost, $0) } + strayManifests(in: current)
  }

  private func isRestorable(_ path: String) -> Bool {
    // Without its data, etcd would start as a new and empty cluster.
    if path == "\(MemberDeclaration.manifests)/etcd.yaml", !host.exists("/var/lib/etcd/member") { return false }
    return items[path].map { $0.link != nil && $0.digest.isEmpty } == true || copy(of: path) != nil
  }

  /// The kubelet reads every file in the directory, whatever its name ends with.
  private func strayManifests(in current: HostState) -> [ClusterObservation.Defect] {
    current.items.keys.filter { Files.parent(of: $0) == MemberDeclaration.manifests && items[$0] == nil }.sorted()
      .compactMap { path in
        guard !MemberDeclaration.owned.contains(path) else { return nil }
        let lines = String(decoding: host.content(path) ?? [], as: UTF8.self).split(whereSeparator: \.isNewline)
        let pod = (MemberDeclaration.staticPods + ["kube-vip"]).first { lines.contains("  name: \($0)"[...]) }
        return .init(pod == nil ? .foreignManifest : .duplicateManifest, path, detail: pod)
      }
  }

  // MARK: Storing

  /// Takes the named items from the host's state, and each of Easel's own that is not recorded yet.
  private func record(_ names: Set<String>, from current: HostState) throws {
    let new = current.items.keys.filter {
      items[$0] == nil && (!$0.hasPrefix("/") || MemberDeclaration.isPath($0, in: MemberDeclaration.owned))
    }
    var next = stored
    for name in names.union(new) {
      next.state.items[name] = current.items[name]
      guard let item = current.items[name], name.hasPrefix("/"), Self.copy(item, in: directory) == nil,
        item.signature == nil, let bytes = host.content(name), SHA256.hex(bytes) == item.digest
      else { continue }
      try Files.replace("\(directory)/\(item.digest)", mode: 0o600, bytes: bytes)
    }
    stored = next
    guard (try? Self.encode(next)) != (try? Files.read(storedPath)) else { return }
    try Self.save(next, to: storedPath)
    let used = Set(items.values.map(\.digest))
    for name in Files.names(in: directory) ?? [] where ContentStore.isDigest(name) && !used.contains(name) {
      _ = unlink("\(directory)/\(name)")
    }
  }

  private func write(_ item: HostState.Item, to path: String) throws {
    let place = host.root + path
    try Files.makeDirectories(Files.parent(of: place))
    guard let link = item.link else {
      return try Files.replace(place, mode: item.mode ?? 0o600, bytes: copy(of: path) ?? [])
    }
    if let bytes = copy(of: path) {
      try Files.replace(
        link.hasPrefix("/") ? host.root + link : "\(Files.parent(of: place))/\(link)", mode: 0o600, bytes: bytes)
    }
    _ = unlink(place)
    guard symlink(link, place) == 0 else { throw SystemError("create the link \(path)") }
  }

  private static func copy(_ item: HostState.Item, in directory: String) -> [UInt8]? {
    (try? Files.read("\(directory)/\(item.digest)")).flatMap { SHA256.hex($0) == item.digest ? $0 : nil }
  }

  private static func encode(_ value: some Encodable) throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    return Array(try encoder.encode(value))
  }

  private static func save(_ value: some Encodable, to path: String) throws {
    try Files.replace(path, mode: 0o600, bytes: try encode(value))
  }

  private static func load<Value: Decodable>(_ path: String) -> Value? {
    (try? Files.read(path)).flatMap { try? JSONDecoder().decode(Value.self, from: Data($0)) }
  }
}
