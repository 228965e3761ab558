internal import EaselModel

/// What keeps the data on a cluster's nodes from surviving their loss.
struct VolumeDiagnosis {
  let cluster: Cluster
  let machines: [Machine]
  let site: SiteSnapshot

  var findings: [Finding] {
    // Its diagnosis says that it has no backups of volumes.
    guard !cluster.isWatched else { return [] }
    let included = cluster.volumes.filter(\.isIncluded)
    let lost = cluster.volumes.compactMap(lost) + machines.compactMap(cordoned)
    guard !included.isEmpty, site.site.spec.backupVolumes != false else { return lost }
    guard site.site.spec.includesVolumes else {
      return lost + [
        notice(
          "backups leave out the volumes", included,
          Remedy(easel: "site set --backup-volumes on", "includes them from now on; off ends this notice"))
      ]
    }
    var found = lost + included.compactMap(unsaved)
    if let finding = atFormerTargets(included) { found.append(finding) }
    if site.site.spec.backupTargets == nil {
      found.append(
        notice(
          "the backups of volumes stay on the site's disk", included,
          Remedy(easel: "site set --backup-to TARGET", "stores them elsewhere, such as on stick:LABEL")))
    }
    let changing = included.filter { $0.isModeChosen != true && attempt($0)?.wasChanging == true }
    if let first = changing.first?.claim?.split(separator: "/"), first.count == 2 {
      found.append(
        notice(
          "a volume was written during its backup", changing,
          Remedy(
            kubectl: "annotate -n \(first[0]) pvc \(first[1]) \(Volume.Annotation.mode)=stopped",
            "a database may not start from such a copy: this stops it for each backup; the value running ends this notice"
          )))
    }
    if let error = included.lazy.compactMap({ attempt($0)?.cleanUpError }).first {
      found.append(
        Finding(
          cause: .volumeNotSaved, summary: "cannot delete old backups of volumes", evidence: [error],
          remedies: [Remedy(.backupCluster, on: cluster.name, "tries again; new backups arrive all the same")]))
    }
    if let damage = included.lazy.compactMap({ attempt($0)?.damage }).first {
      found.append(
        Finding(
          cause: .volumeNotSaved, summary: "a target has lost data of backups", evidence: [damage],
          remedies: [
            Remedy(.backupCluster, on: cluster.name, "stores the present data again; check or replace the target first")
          ]))
    }
    return found
  }

  private func attempt(_ volume: ObservedVolume) -> Cluster.VolumeRecord.Attempt? {
    cluster.status.volumeRecord?.attempts[volume.name]
  }

  private func unsaved(_ volume: ObservedVolume) -> Finding? {
    let attempt = attempt(volume)
    guard let error = volume.problem ?? attempt?.error else { return nil }
    let isPartial = volume.problem == nil && attempt?.hasFailed == false
    return Finding(
      cause: .volumeNotSaved, summary: "volume \(volume.title) is not \(isPartial ? "at every target" : "saved")",
      evidence: [error, attempt?.savedAt.map { "its last backup is of \($0)" } ?? "it has no backup"],
      remedies: [Remedy(.backupCluster, on: cluster.name, "tries again; remove the cause first")])
  }

  private func lost(_ volume: ObservedVolume) -> Finding? {
    guard let node = volume.node, volume.claim != nil else { return nil }
    let hasNode =
      machines.contains { $0.spec.nodeName == node }
      || cluster.status.observed?.nodes.contains { $0.name == node } == true
    // The folder of a new volume can be made when its first pod starts.
    guard !hasNode || volume.isMissing == true && attempt(volume)?.savedAt != nil else { return nil }
    return Finding(
      cause: .volumeLost, summary: "volume \(volume.title) has lost its \(hasNode ? "folder" : "node")",
      evidence: [hasNode ? "\(node) has no folder \(volume.path ?? "")" : "its node \(node) has left the cluster"],
      remedies: [
        Remedy(
          .restoreVolume, on: cluster.name, machine: "\(cluster.name)/\(volume.title)", "restores its newest backup"),
        Remedy(
          kubectl: "delete pvc -n \(volume.title.replacing("/", with: " "))",
          "gives the volume up, so that a new claim gets an empty one", cost: .dataLoss),
      ])
  }

  private func cordoned(_ machine: Machine) -> Finding? {
    let node = machine.spec.nodeName
    let volumes = cluster.volumes.filter { $0.node == node && $0.claim != nil }
    guard !volumes.isEmpty, !machine.status.cordonedByEasel,
      cluster.status.observed?.nodes.contains(where: { $0.name == node && $0.cordoned }) == true
    else { return nil }
    return Finding(
      cause: .unserved, severity: .notice, summary: "no pod can start with the volumes of the cordoned node \(node)",
      evidence: volumes.prefix(7).map(\.title),
      remedies: [Remedy(easel: "uncordon \(machine.name)", "lets their pods start")])
  }

  /// Its newest backup went to other targets than the site has now.
  private func atFormerTargets(_ volumes: [ObservedVolume]) -> Finding? {
    guard site.site.spec.simulation == nil, let targets = site.site.spec.backupTargets?.map(\.description) else {
      return nil
    }
    let left = volumes.filter { attempt($0)?.error == nil }.compactMap { volume -> String? in
      guard let places = site.lastBackup(of: volume, in: cluster.uid)?.status.targets,
        !places.contains(where: targets.contains)
      else { return nil }
      return "the last backup of \(volume.title) is at \(places.joined(separator: ", "))"
    }
    guard !left.isEmpty else { return nil }
    return Finding(
      cause: .volumeNotSaved, summary: "the site's present targets have no backup of some volumes",
      evidence: Array(left.prefix(7)), remedies: [Remedy(.backupCluster, on: cluster.name, "stores them there")])
  }

  private func notice(_ summary: String, _ volumes: [ObservedVolume], _ remedy: Remedy) -> Finding {
    Finding(
      cause: .volumeAtRisk, severity: .notice, summary: summary,
      evidence: volumes.prefix(7).map { "\($0.title) on \($0.node ?? "")" }, remedies: [remedy])
  }
}
