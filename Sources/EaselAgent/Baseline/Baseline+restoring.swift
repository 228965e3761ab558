import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// Ends differences: by changing the host, or by changing the baseline.
extension Baseline {
  /// Puts recorded files back, and saves what they replace. A program without a copy is only moved away, as the plan brings it.
  ///
  /// - Returns: a line for each change.
  func restore(_ selection: ItemSelection) async throws -> [String] {
    let current = await host.read()
    try? follow(current)
    let chosen = try selection.toRestore(among: defects(in: current)).filter {
      [.missing, .changed, .duplicateManifest].contains($0.kind) && !$0.subject.hasPrefix(MemberDeclaration.imagePrefix)
    }
    let lines = try chosen.flatMap { defect in
      let isIntact = defect.kind == .changed && defect.isDamaged != true
      return try replace(defect.subject, current, with: replacement(for: defect.subject, isIntact: isIntact))
    }
    return await lines + restartServices(reading: chosen.map(\.subject))
  }

  func accept(_ selection: ItemSelection) async throws {
    let current = await host.read()
    for defect in try selection.toAccept(among: defects(in: current))
    where [.missing, .lost, .changed, .foreignManifest].contains(defect.kind) {
      let name = defect.subject
      // The site's content does not have this program.
      if let item = current.items[name], item.signature != nil, item.link == nil {
        try Files.copy(host.root + name, to: copyPath(of: item), mode: 0o600)
      }
      if defect.mismatch?.kind == .higherVersion, let image = copy(of: name).flatMap(PodManifest.init(_:))?.image {
        // No pod needs it any more, so it may be removed.
        try record(nil, as: MemberDeclaration.imagePrefix + image)
        stored.waived.append(MemberDeclaration.imagePrefix + image)
      }
      try record(current.items[name], as: name)
      edits[name] = nil
      stored.accepted = (stored.accepted ?? []).union([name])
    }
    try commit()
  }

  /// Undoes what a foreign command has done to recorded files, unless that looks like an upgrade or a move.
  func revert(_ names: Set<String>, from current: HostState, to before: HostState) async throws -> [String] {
    let found = defects(in: current).filter { names.contains($0.subject) }
    let isUpgrade = found.contains { $0.mismatch != nil && $0.subject.contains("kube") }
    var lines: [String] = []
    var reverted: [String] = []
    for defect in found {
      let name = defect.subject
      // No package writes there, so a valid edit is that of a person who has worked meanwhile.
      let isPersonal = MemberDeclaration.isPath(name, in: ["/etc/kubernetes", "/var/lib/kubelet"])
      guard !isUpgrade, defect.mismatch == nil,
        defect.kind == .missing || defect.kind == .changed && (defect.isDamaged == true || !isPersonal),
        let earlier = before.items[name], earlier.link != nil || content(of: earlier, as: name) != nil
      else {
        lines.append("\(defect.text); it stays so until you restore or accept it")
        continue
      }
      lines += try replace(name, current, with: earlier)
      reverted.append(name)
    }
    return await lines + restartServices(reading: reverted)
  }

  /// - Parameter item: nil removes the file.
  private func replace(_ name: String, _ current: HostState, with item: HostState.Item?) throws -> [String] {
    var lines: [String] = []
    if current.items[name]?.signature != nil {
      lines.append("saved \(name) as \(try copies.save(largeFile: name))")
    } else if let bytes = host.content(name) ?? content(of: edits[name], as: name) {
      lines.append("saved \(name) as \(try copies.save(bytes, of: name))")
    }
    guard let item, !MemberDeclaration.programs.contains(name) || Files.status(copyPath(of: item)) != nil else {
      guard !host.exists(name) || unlink(host.root + name) == 0 else { throw SystemError("remove \(name)") }
      return lines
    }
    try write(item, to: name)
    return lines + ["restored \(name)"]
  }

  private func write(_ item: HostState.Item, to name: String) throws {
    let bytes = content(of: item, as: name)
    guard name != MemberDeclaration.hostsBlock else {
      let files = WriteFiles(secrets: [:], content: ContentStore(.installed))
      _ = try files.block(host.root + "/etc/hosts", "easel", String(decoding: bytes ?? [], as: UTF8.self))
      return
    }
    let path = host.root + name
    try Files.makeDirectories(Files.parent(of: path))
    guard let link = item.link else {
      guard bytes != nil || item.signature != nil else { throw SystemError("read the copy of \(name)", number: ENOENT) }
      return try Files.copy(copyPath(of: item), to: path, mode: item.mode ?? 0o600)
    }
    if let bytes {
      try Files.replace(
        link.hasPrefix("/") ? host.root + link : "\(Files.parent(of: path))/\(link)", mode: 0o600, bytes: bytes)
    }
    _ = unlink(path)
    guard symlink(link, path) == 0 else { throw SystemError("create the link \(name)") }
  }

  /// A stopped service stays stopped. One with another difference is not restarted, as it might not start with that.
  private func restartServices(reading restored: [String]) async -> [String] {
    var lines: [String] = []
    for service in NodeService.all where restored.contains(where: { MemberDeclaration.isPath($0, in: service.files) }) {
      let unit = "\(service.name).service"
      let current = await host.read(WriteScope(.writes, service.files + MemberDeclaration.programs))
      let status = await UnitStatus.read([service.name], on: host)[service.name]
      guard differences(in: current).isEmpty, service.unreadFile(on: host, status) == nil else {
        lines.append("\(unit) reads that at its next start")
        continue
      }
      _ = await host.output(["systemctl", "daemon-reload"])
      _ = await host.output(["systemctl", "try-restart", unit])
      lines.append("restarted \(unit), if it was running")
    }
    return lines
  }
}
