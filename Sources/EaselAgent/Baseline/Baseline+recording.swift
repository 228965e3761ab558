import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// Lets the baseline follow Easel's plans. On a member, it takes in only what a step declares and changes.
extension Baseline {
  /// The state of the items that are being changed, from before that began.
  static let pendingFile = "\(MemberDeclaration.baseline)/pending.json"

  var pending: HostState? { Files.load(host.root + Self.pendingFile) }

  /// Until the host is a member, the whole plan counts as one step that writes everything.
  func beginPlan() async throws {
    if pending?.scope != nil { _ = try await endStep() }
    guard pending == nil, items[MemberDeclaration.completeMark] == nil else { return }
    let current = await host.read()
    if host.exists(Self.memberFile) { try recordNewItems(of: current) }
    try commit()
    if items[MemberDeclaration.completeMark] == nil { try Files.save(current, to: host.root + Self.pendingFile) }
  }

  /// Also runs when the agent starts.
  func endPlan() async throws {
    let isFirst = items[MemberDeclaration.completeMark] == nil
    _ = try await endStep()
    guard host.exists(Self.memberFile) || items[Self.memberFile] != nil else {
      _ = try RemoveTrees(protected: []).remove([directory]) { _ in }
      return
    }
    stored.displaced = nil
    try recordNewItems(of: await host.read(), isFirst: isFirst)
    try commit()
  }

  func beginStep(_ scope: WriteScope) async throws {
    guard !items.isEmpty else { return }
    let current = await host.read(scope)
    try? follow(current)
    try Files.save(current, to: host.root + Self.pendingFile)
  }

  /// - Parameter isComplete: whether all items of the step are now as Easel wants them, also those that it had no need to change.
  /// - Returns: lines for the plan's log.
  func endStep(isComplete: Bool = false) async throws -> [String] {
    guard let before = pending else { return [] }
    let after = await host.read(before.scope)
    let changed = Set(before.items.keys).union(after.items.keys).union(isComplete ? Array(items.keys) : []).filter {
      // Rules are missing for a moment after a reboot, and no plan but the reset removes them.
      before.isObserved($0) && after.isObserved($0) && !$0.hasPrefix(MemberDeclaration.rulePrefix)
        && (isComplete || before.items[$0]?.isLike(after.items[$0]) != true)
    }
    var lines: [String] = []
    switch before.scope?.mode ?? .writes {
    case .writes: for name in changed { try recordWrite(of: name, from: before.items[name], to: after.items[name]) }
    case .edits: for name in changed { try recordEdit(of: name, from: before.items[name], to: after.items[name]) }
    case .protects: lines = try await revert(changed, from: after, to: before)
    }
    try commit()
    _ = unlink(host.root + Self.pendingFile)
    return lines
  }

  /// Rules and images carry Easel's mark. Files are taken as they are found only for the first baseline.
  func recordNewItems(of current: HostState, isFirst: Bool = true) throws {
    var own = MemberDeclaration.owned + [MemberDeclaration.hostsBlock, NodeSettings.encryptionFile]
    if isFirst, host.exists(MemberDeclaration.adoptedMark) {
      own += InheritedFiles(node: "", host: host).paths(for: .controlPlane)
    }
    for (name, item) in current.items where items[name] == nil && !stored.waived.contains(name) {
      let isMarked = [MemberDeclaration.rulePrefix, MemberDeclaration.imagePrefix].contains(where: name.hasPrefix)
      if isMarked || isFirst && MemberDeclaration.isPath(name, in: own) { try record(item, as: name) }
    }
  }

  private func recordWrite(of name: String, from before: HostState.Item?, to after: HostState.Item?) throws {
    if let earlier = stored.displaced?[name], edits[name]?.isLike(after) == true {
      return try record(earlier, as: name)
    }
    if let recorded = items[name], !recorded.isLike(before), let edit = content(of: before, as: name) {
      try copies.archive(edit, of: name)
      stored.displaced = (stored.displaced ?? [:]).merging([name: recorded]) { first, _ in first }
    }
    stored.accepted?.remove(name)
    try record(after, as: name)
  }

  /// The recorded version gets the same change as the file, so someone's edit in that file is still a difference afterwards.
  private func recordEdit(of name: String, from before: HostState.Item?, to after: HostState.Item?) throws {
    guard var recorded = items[name], let before, let after else { return }
    guard !recorded.isLike(before) else { return try record(after, as: name) }
    if before.mode != after.mode { recorded.mode = after.mode }
    if let base = copy(of: name), let old = content(of: before, as: name), let new = host.content(name) {
      let merged = LineDifference.apply(from: old, to: new, onto: base)
      recorded.digest = HostState.digest(of: merged, as: name)
      try Files.replace(copyPath(of: recorded), mode: 0o600, bytes: merged)
    }
    try record(recorded, as: name)
  }
}
