internal import EaselModel

/// What a repair does with the volumes on the nodes. Each decision becomes a sentence of its plan.
extension RepairRequest {
  private var volumeBackups: [VolumeBackup] {
    rules.site.objects[VolumeBackup.self].filter { $0.spec.cluster.uid == cluster.uid }
      .sorted { $0.spec.takenAt > $1.spec.takenAt }
  }

  /// For `restore cluster`, once its hosts are chosen. A volume that still exists is replaced only by a copy that belongs to this
  /// backup: that before an upgrade has none, and must not cost the data of a day.
  mutating func admitVolumes(of backup: Backup, keepsExisting: Bool) {
    let copies = volumeBackups
    let isNewest = !rules.site.objects[Backup.self].contains {
      $0.belongs(to: cluster) && $0.spec.takenAt > backup.spec.takenAt
    }
    let saved = copies.filter { $0.spec.backup == backup.name }.map {
      ObservedVolume(name: $0.spec.volume, claim: $0.spec.claim, node: $0.spec.node, path: $0.spec.path)
    }
    let unsaved = (backup.spec.volumes ?? []).filter { volume in !saved.contains { $0.name == volume.name } }
    let existing = cluster.volumes.filter(\.isLocal).map { volume in
      // A volume can outlive its claim, which the restore brings back.
      var volume = volume
      volume.claim = volume.claim ?? (saved + unsaved).first { $0.name == volume.name }?.claim
      return volume
    }
    let names = Set(cluster.volumes.map(\.name))
    let deleted = saved.filter { !names.contains($0.name) }
    var replacesExisting = false
    for volume in existing.filter({ $0.claim != nil }) + deleted {
      let own = copies.filter { $0.spec.volume == volume.name }
      let linked = own.first { $0.spec.backup == backup.name }
      guard linked != nil || volume.createdAt <= backup.spec.takenAt else {
        repair.consequences.append(
          "\(describe(volume)) is newer than the backup, so the cluster forgets it; its folder stays on \(volume.node ?? "")"
        )
        continue
      }
      guard !(repair.volumes ?? []).contains(where: { $0.volume == volume.name }) else { continue }
      guard let host = destination(of: volume) else {
        // The backup of etcd can have it on an earlier node.
        add(transfer(of: volume, to: volume.node ?? ""))
        continue
      }
      let exists = host == volume.node && volume.isMissing != true && !deleted.contains(volume)
      if !exists {
        let present = own.withoutMissing
        let earlier =
          present.first { $0.spec.backup == backup.name } ?? present.first { $0.spec.takenAt <= backup.spec.takenAt }
        bring(volume, to: host, from: isNewest ? present.first : earlier ?? present.last)
        if keepsExisting, host == volume.node, deleted.contains(volume) {
          repair.consequences.append(
            "if the folder of \(volume.title) still exists, it is replaced, as the cluster has lost its claim; its data is kept beside it"
          )
        }
      } else if let linked, !keepsExisting, volume.nested == nil {
        bring(volume, to: host, from: linked, replacesPresent: true)
        replacesExisting = true
      } else {
        add(transfer(of: volume, to: host))
        let reason = linked == nil ? lackOfCopy(of: volume, among: own) : ""
        repair.consequences.append("volume \(volume.title) keeps its present data\(reason)")
      }
    }
    // No other copy is brought unasked: the folder can still exist, with newer data.
    for volume in unsaved where !names.contains(volume.name) {
      let reason = lackOfCopy(of: volume, among: copies.filter { $0.spec.volume == volume.name })
      repair.consequences.append(
        "volume \(volume.title) was deleted, and returns without its data unless its folder still exists\(reason)")
    }
    if replacesExisting {
      repair.consequences.append("the present data of volumes is kept beside them; --keep-volumes leaves it in use")
    }
    if !cluster.volumes.isEmpty || !copies.isEmpty {
      repair.consequences.append("any other volume that was deleted since the backup returns without its data")
    }
    let uncovered = cluster.volumes.filter { !$0.isLocal }.map { "\($0.title) (\($0.uncovered ?? ""))" }
    if !uncovered.isEmpty {
      repair.consequences.append("Easel does not cover, and does not restore: \(rules.list(uncovered))")
    }
  }

  /// For `replace machine`.
  mutating func admitVolumes(of machine: Machine, on own: Host, movingTo target: Host) {
    let copies = volumeBackups
    for volume in cluster.volumes where volume.node == machine.spec.nodeName && volume.claim != nil {
      let last = copies.filter { $0.spec.volume == volume.name }.withoutMissing.first
      if !own.takesChanges || volume.isMissing == true {
        bring(volume, to: target.name, from: last)
        continue
      }
      var transfer = transfer(of: volume, to: target.name)
      if target.uid != own.uid {
        transfer.machine = machine.name
        transfer.backup = last?.name
      }
      add(transfer)
      repair.consequences.append(
        target.uid == own.uid
          ? "\(describe(volume)) stays on \(own.name), with all its data"
          : "\(describe(volume)) is copied to \(target.name) with all its data; its pods wait meanwhile")
      if target.uid != own.uid, volume.mode == .skip {
        repair.consequences.append(
          "that copy of \(volume.title) is kept as a backup, although the volume has opted out")
      }
    }
  }

  /// For `restore volume`.
  mutating func admitVolumeRestore() throws {
    guard let volume, let claim = volume.claim, volume.isLocal else {
      throw EaselError(
        .refused, .volumeNotCovered,
        "Easel cannot restore \(volume?.title ?? ""): \(volume?.uncovered.map { "it is not covered (\($0))" } ?? "it has no claim")"
      )
    }
    if let nested = volume.nested {
      throw EaselError(
        .refused, .volumeNotCovered, "Easel cannot restore \(claim): its folder contains that of volume \(nested)",
        advice: "restore its backup into another volume, with --from")
    }
    let named = arguments["from"].flatMap { rules.site.objects[VolumeBackup.self].first($0.uid) }
    guard let copy = named ?? volumeBackups.filter({ $0.spec.claim == claim }).withoutMissing.first else {
      throw EaselError(
        .refused, .noBackup, "the site has no backup of volume \(claim) in cluster \(name)",
        advice: "--from takes the backup of any volume; list them with: \(easel: "get volumebackups")")
    }
    arguments["from"] = ObjectReference(copy)
    let own = machines.first { $0.spec.nodeName == volume.node }
    if let own, host(of: own)?.takesChanges != true {
      throw EaselError(
        .refused, .hostUnreachable, "the node \(own.spec.nodeName) of volume \(claim) does not respond",
        advice: "if it is dead, this brings its volumes to another host: \(easel: "replace machine \(own.name)")")
    }
    guard let host = own?.spec.nodeName ?? spareNode else {
      throw EaselError(.refused, .noHost, "no node of cluster \(name) can take volume \(claim)")
    }
    bring(volume, to: host, from: copy)
    if copy.spec.cluster.uid != cluster.uid || copy.spec.claim != claim {
      repair.consequences.append("that backup is of another volume: \(copy.spec.cluster.name)/\(copy.spec.claim)")
    }
    if named == nil,
      let older = volumeBackups.first(where: { $0.spec.claim == claim && $0.spec.volume != copy.spec.volume })
    {
      repair.consequences.append(
        "the claim had another volume before, whose last backup has \(older.status.sizeBytes.asBytes); for that one: --from \(older.name)"
      )
    }
    guard own != nil else { return }
    repair.consequences.append(
      "its present data is kept beside it, and its containers restart, unless their restartPolicy forbids that")
  }

  // MARK: One volume

  /// The end of a sentence about a volume that the chosen backup lacks.
  private func lackOfCopy(of volume: ObservedVolume, among own: [VolumeBackup]) -> String {
    let otherCopy = own.first { !$0.isMissing }.map {
      "; its copy of \(rules.site.ago($0.spec.takenAt)) returns with: easel restore volume \(cluster.name)/\(volume.title)"
    }
    return ", as this backup has no copy of it\(otherCopy ?? "")"
  }

  /// Nil for a worker that does not respond: it stays a member, and keeps its volumes.
  private mutating func destination(of volume: ObservedVolume) -> String? {
    guard let machine = machines.first(where: { $0.spec.nodeName == volume.node }) else { return spareNode }
    guard repair.retiredNodes.contains(machine.spec.nodeName) else {
      if host(of: machine)?.takesChanges == true { return machine.spec.nodeName }
      repair.consequences.append(
        "\(describe(volume)) is on \(machine.spec.nodeName), which does not respond; afterwards, this brings it back: "
          + "easel replace machine \(machine.name)")
      return nil
    }
    if repair.hosts.contains(machine.spec.nodeName) { return machine.spec.nodeName }
    // The volumes of one node stay together, as a pod may need several.
    let new = repair.hosts.filter { !repair.retiredNodes.contains($0) }
    let index = repair.retiredNodes.filter { !repair.hosts.contains($0) }.firstIndex(of: machine.spec.nodeName) ?? 0
    return new.isEmpty ? spareNode : new[index % new.count]
  }

  /// A node that stays and responds; a worker, if there is one.
  private var spareNode: String? {
    let staying = machines.filter {
      !repair.retiredNodes.contains($0.spec.nodeName) && host(of: $0)?.takesChanges == true
    }
    return (staying.first { !$0.isControlPlane } ?? staying.first)?.spec.nodeName ?? repair.hosts.first
  }

  private mutating func bring(
    _ volume: ObservedVolume, to host: String, from copy: VolumeBackup?, replacesPresent: Bool? = nil
  ) {
    guard let copy else {
      return repair.consequences.append(
        "\(describe(volume)) is lost, as it has no backup; its pods wait until you delete its claim")
    }
    var transfer = transfer(of: volume, to: host)
    transfer.backup = copy.name
    transfer.replacesPresent = replacesPresent
    let sharers = cluster.volumes.filter {
      $0.node == volume.node && $0.name != volume.name && $0.place == volume.place
    }
    transfer.sharers = sharers.isEmpty ? nil : sharers.map(\.name)
    add(transfer)
    let caveat = copy.status.wasChanging == true ? ", which was taken while files were written" : ""
    repair.consequences.append(
      "volume \(volume.title) (\(copy.status.sizeBytes.asBytes)) returns on \(host) to its backup of "
        + "\(rules.now.seconds(since: copy.spec.takenAt).asDuration) ago\(caveat)")
    repair.consequences += sharers.map { "\(describe($0)) has the folder of \(volume.title), and is replaced with it" }
  }

  private func transfer(of volume: ObservedVolume, to host: String) -> Operation.VolumeTransfer {
    // A claim that was deleted and made again has had two volumes.
    let isTaken = (repair.volumes ?? []).contains { $0.claim == volume.title }
    return Operation.VolumeTransfer(
      claim: isTaken ? volume.name : volume.title, volume: volume.name, path: volume.path ?? "", host: host)
  }

  private mutating func add(_ transfer: Operation.VolumeTransfer) {
    repair.volumes = (repair.volumes ?? []) + [transfer]
  }

  private func describe(_ volume: ObservedVolume) -> String { rules.site.describe(volume, in: cluster.uid) }
}

extension [VolumeBackup] {
  /// If all are missing, all remain: another stick with the same label can still have them.
  fileprivate var withoutMissing: [VolumeBackup] { allSatisfy(\.isMissing) ? self : filter { !$0.isMissing } }
}
