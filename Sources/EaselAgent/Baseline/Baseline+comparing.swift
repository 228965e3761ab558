import EaselHostPlan
import EaselModel
import EaselYAML

typealias Defect = ClusterObservation.Defect

/// Finds how a host differs from its baseline, and what depends on each difference.
extension Baseline {
  /// Without the items that a step is changing.
  func defects() async throws -> [Defect] {
    let changing = pending
    guard changing == nil || changing?.scope != nil, !items.isEmpty || host.exists(Self.memberFile) else { return [] }
    let current = await host.read()
    unobserved = current.unobserved
    // A full or read-only disk must not hide the defects.
    if changing == nil { try? follow(current) }
    return defects(in: current).filter { changing?.isObserved($0.subject) != true }
  }

  /// Whether someone has written one of the items, accepted or not.
  func hasEdit(among names: [String]) async -> Bool {
    await host.read(WriteScope(.writes, names)).items.contains { name, item in
      items[name]?.isLike(item) == false || stored.accepted?.contains(name) == true
    }
  }

  /// Records renewed certificates, and remembers what people have written.
  func follow(_ current: HostState) throws {
    try recordNewItems(of: current, isFirst: items.isEmpty)
    for name in renewals(in: current) {
      try record(current.items[name], as: name)
      stored.renewed = (stored.renewed ?? []).union([name])
    }
    edits = edits.filter { items[$0.key] != nil }
    for (name, item) in current.items {
      guard let recorded = items[name] else { continue }
      if recorded.isLike(item) {
        if recorded != item || name == MemberDeclaration.hostsBlock { try record(item, as: name) }
        if stored.displaced?[name] == nil { try forgetEdit(of: name) }
      } else if edits[name] != item, edits[name] == nil || !isDamaged(name, item) {
        try forgetEdit(of: name)
        try keepCopy(of: item, as: name)
        edits[name] = item
      }
    }
    try commit()
  }

  func defects(in current: HostState) -> [Defect] {
    let renewed = renewals(in: current)
    let strays = strayManifests(in: current)
    let differing = differences(in: current).filter { !renewed.contains($0) }.map { name -> Defect in
      if name.hasPrefix(MemberDeclaration.rulePrefix) { return Defect(.networkSetting, name) }
      return current.items[name].map { change(of: name, to: $0) } ?? absence(of: name, strays)
    }
    // An older agent has recorded nothing, so these may have been missing when the baseline was taken.
    let isControlPlane = host.exists(MemberDeclaration.completeMark) && items["/etc/kubernetes/scheduler.conf"] != nil
    let unrecorded = MemberDeclaration.controlPlaneFiles.filter {
      isControlPlane && items[$0] == nil && current.items[$0] == nil && !stored.waived.contains($0)
    }
    return differing + unrecorded.map { Defect(.lost, $0) } + strays + masks(in: current)
  }

  /// The version that a repair writes. Where data may depend on an edit, a file that is missing or damaged returns with that edit.
  func replacement(for name: String, isIntact: Bool) -> HostState.Item? {
    !isIntact && mismatchOfEdit(name) != nil ? edits[name] : items[name]
  }

  func differences(in current: HostState) -> [String] {
    items.filter { current.isObserved($0) && !$1.isLike(current.items[$0]) }.keys.sorted()
  }

  /// A kubelet also writes its certificates again after a plan has removed them.
  private func renewals(in current: HostState) -> Set<String> {
    let reissued = current.items.keys.filter { $0.hasPrefix("/var/lib/kubelet/pki/") && items[$0] == nil }
    return Credentials(host: host, recorded: copy).renewed(among: differences(in: current) + reissued)
  }

  private func change(of name: String, to item: HostState.Item) -> Defect {
    var defect = Defect(.changed, name)
    let bytes = item.signature == nil ? host.content(name) : nil
    defect.digest = digest(of: item)
    defect.difference = difference(of: name, to: item, bytes)
    defect.mismatch = mismatch(of: name, item, bytes)
    if defect.mismatch?.isReversible == false, let recorded = items[name], recorded.signature == nil {
      defect.difference?.append("the recorded version is \(MemberDeclaration.baseline)/\(recorded.digest)")
    }
    if name == NodeSettings.encryptionFile, defect.mismatch?.kind != .newEncryptionKey,
      EncryptionConfiguration(bytes ?? []).keysOfSecrets.isEmpty,
      !EncryptionConfiguration(copy(of: name) ?? []).keysOfSecrets.isEmpty
    {
      defect.detail = "it no longer encrypts Secrets"
    }
    guard isDamaged(name, item) else { return defect }
    defect.detail = "it is empty or malformed"
    // A new key in a malformed file is still a key.
    guard defect.mismatch == nil else { return defect }
    defect.isDamaged = true
    defect.mismatch = mismatchOfEdit(name)
    return defect
  }

  private func absence(of name: String, _ strays: [Defect]) -> Defect {
    let comesFromPlan = !name.hasPrefix("/") || MemberDeclaration.programs.contains(name)
    var defect = Defect(comesFromPlan || isRestorable(name) ? .missing : .lost, name)
    defect.difference = edits[name].map { difference(of: name, to: $0, content(of: $0, as: name)) }
    defect.mismatch = mismatchOfEdit(name)
    if edits[name] != nil { defect.detail = "someone had edited it" }
    // Other pod networks move Easel's configuration aside, and containerd uses the first one that is left.
    let networks =
      name.hasPrefix("/etc/cni/")
      ? ["conf", "conflist", "json"].flatMap { host.paths(matching: "/etc/cni/net.d/*.\($0)") } : []
    defect.successor = networks.min() ?? strays.first { $0.detail.map(PodManifest.path) == name }?.subject
    if let successor = defect.successor { defect.detail = "\(successor) is used in its place" }
    return defect
  }

  private func difference(of name: String, to item: HostState.Item, _ bytes: [UInt8]?) -> [String] {
    func form(_ item: HostState.Item?) -> String {
      item?.link.map { "a link to \($0)" } ?? "a file with mode \(String(item?.mode ?? 0, radix: 8))"
    }
    let forms = form(items[name]) == form(item) ? [] : ["- \(form(items[name]))", "+ \(form(item))"]
    guard items[name]?.digest != item.digest, bytes == nil || bytes != copy(of: name) else { return forms }
    return forms + LineDifference.describe(file: name, from: copy(of: name), to: bytes)
  }

  private func mismatch(of name: String, _ item: HostState.Item, _ bytes: [UInt8]?) -> Mismatch? {
    guard let recorded = items[name], recorded.digest != item.digest else { return nil }
    if MemberDeclaration.programs.contains(name) {
      return item.signature == nil ? nil : Mismatch(program: name, version: item.version, recorded: recorded.version)
    }
    guard let bytes else { return nil }
    let texts = [copy(of: name) ?? [], bytes].map { name == NodeService.containerdConfig ? host.withImports($0) : $0 }
    return ContentComparison(name, recorded: texts[0], current: texts[1]).mismatch
  }

  private func mismatchOfEdit(_ name: String) -> Mismatch? {
    edits[name].flatMap { mismatch(of: name, $0, content(of: $0, as: name)) }
  }

  private func isDamaged(_ name: String, _ item: HostState.Item) -> Bool {
    guard items[name]?.digest != item.digest else { return false }
    guard item.signature == nil else { return item.version == "" && items[name]?.version?.isEmpty == false }
    guard let bytes = host.content(name), !bytes.isEmpty else { return true }
    return ContentComparison(name, recorded: copy(of: name) ?? [], current: bytes).isMalformed
  }

  /// An edit with a key is kept, even if its author has replaced it.
  private func forgetEdit(of name: String) throws {
    if mismatchOfEdit(name) != nil, let bytes = content(of: edits[name], as: name) {
      try copies.archive(bytes, of: name)
    }
    edits[name] = nil
  }

  /// Viewers can read it. With the digest of a private key in it, they cannot test guesses of a password in the file.
  private func digest(of item: HostState.Item) -> String {
    let parts = [items["/var/lib/kubelet/pki/kubelet.key"]?.digest, item.digest, item.link, item.mode?.description]
    return String(SHA256.hex(parts.compactMap(\.self).joined(separator: " ").utf8).prefix(16))
  }

  private func isRestorable(_ path: String) -> Bool {
    let item = replacement(for: path, isIntact: false)
    guard let bytes = content(of: item, as: path) else { return item?.link != nil && item?.digest == "" }
    // Without its data, etcd would start as a new and empty cluster.
    return path != PodManifest.path(of: "etcd")
      || host.exists("\(PodManifest(bytes)?.dataDirectory ?? MemberDeclaration.etcdData)/member")
  }

  /// The unit of a containerd from a package has no file in the baseline that a mask would replace.
  private func masks(in current: HostState) -> [Defect] {
    NodeService.all.map(\.unitFile).compactMap { path in
      guard items[path] == nil, let item = current.items[path], item.link == "/dev/null" else { return nil }
      var defect = Defect(.changed, path, detail: "the unit is masked")
      defect.digest = digest(of: item)
      defect.isDamaged = true
      return defect
    }
  }

  /// The kubelet reads every file in the directory, whatever its name ends with.
  private func strayManifests(in current: HostState) -> [Defect] {
    let strays = current.items.filter {
      Files.parent(of: $0.key) == MemberDeclaration.manifests && items[$0.key] == nil
    }
    return strays.sorted { $0.key < $1.key }.map { path, item in
      let bytes = host.content(path) ?? []
      let name = PodManifest.podName(in: bytes)
      let pod = (MemberDeclaration.staticPods + ["kube-vip"]).first {
        $0 == name && items[PodManifest.path(of: $0)] != nil
      }
      var defect = Defect(pod == nil ? .foreignManifest : .duplicateManifest, path, detail: pod)
      defect.digest = digest(of: item)
      // Without the original, this is the one that runs.
      if let original = pod.map(PodManifest.path), current.items[original] == nil {
        defect.mismatch = ContentComparison(original, recorded: copy(of: original) ?? [], current: bytes).mismatch
      }
      return defect
    }
  }
}
