import EaselModel

/// The part of a poll that lists a cluster's volumes, and reads what their claims say about backups.
struct VolumeInspection {
  let volumes: [JSON]
  let claims: [JSON]
  let namespaces: [JSON]
  let nodes: [JSON]

  /// Most polls find no volume, and cost one request.
  static func rows(_ api: APIClient, nodes: [JSON]) throws -> [Row] {
    let volumes = try api.list("/api/v1/persistentvolumes").filter {
      $0.spec.claimRef.namespace != "kube-system" || !$0.spec.claimRef.name.orEmpty.hasPrefix(ClusterCheck.namePrefix)
    }
    func list(_ collection: String) throws -> [JSON] {
      volumes.isEmpty ? [] : try api.list("/api/v1/\(collection)", isMetadata: true)
    }
    let inspection = VolumeInspection(
      volumes: volumes, claims: try list("persistentvolumeclaims"), namespaces: try list("namespaces"), nodes: nodes)
    guard volumes.count <= ObservedVolume.limit else {
      throw APIError("the cluster has more than \(ObservedVolume.limit) volumes")
    }
    return try inspection.observed.map { ["volume", String(decoding: try JSONWriter.encode($0), as: UTF8.self)] }
      + [["volumes", "\(volumes.count)"]]
  }

  var observed: [ObservedVolume] {
    let claims = Dictionary(claims.map { ($0.metadata.uid.orEmpty, $0) }) { first, _ in first }
    let all = volumes.map { object in
      var volume = ObservedVolume()
      volume.name = object.metadata.name.orEmpty
      volume.createdAt = Timestamp(object.metadata.creationTimestamp.orEmpty) ?? .zero
      volume.capacity = object.spec.capacity.storage.orEmpty
      locate(&volume, by: object.spec)
      if let claim = claims[object.spec.claimRef.uid.orEmpty] {
        volume.claim = claim.qualifiedName
        volume.createdAt = Timestamp(claim.metadata.creationTimestamp.orEmpty) ?? .zero
        volume.layer = claim.metadata.labels["easel.dev/layer"].string
        readMode(of: claim, into: &volume)
      }
      return volume
    }
    return Self.markingNested(all)
  }

  private static func markingNested(_ volumes: [ObservedVolume]) -> [ObservedVolume] {
    var inside: [[Substring]: String] = [:]
    for volume in volumes where volume.claim != nil {
      let place = volume.place
      for end in place.indices.dropFirst() { inside[Array(place[..<end])] = volume.title }
    }
    return volumes.map { volume in
      var volume = volume
      volume.nested = inside[volume.place]
      if volume.isIncluded, let nested = volume.nested {
        volume.problem = "its folder contains that of volume \(nested); separate them, or let this one opt out"
      }
      return volume
    }
  }

  private func locate(_ volume: inout ObservedVolume, by spec: JSON) {
    guard let path = spec.local.path.string ?? spec.hostPath.path.string else {
      let type = ["nfs", "iscsi", "fc", "rbd", "cephfs"].first { spec[$0] != .null }
      return volume.uncovered = spec.csi.driver.string ?? type ?? "not on a node"
    }
    let candidates = nodes.filter { Self.admits(spec.nodeAffinity.required, $0) }.map(\.metadata.name.orEmpty)
    // The node of a volume may have been deleted.
    let named = Self.requirements(of: spec.nodeAffinity.required).compactMap(Self.namedNode)
    if spec.volumeMode == "Block" {
      volume.uncovered = "a block device"
    } else if !ObservedVolume.isDataFolder(path) {
      volume.uncovered = "a folder of the system"
    } else if let node = candidates.count == 1 ? candidates.first : candidates.isEmpty ? named.first : nil {
      volume.node = node
      volume.path = path
    } else {
      volume.uncovered = "a folder on no particular node"
    }
  }

  private static func requirements(of selector: JSON) -> [JSON] {
    (selector.nodeSelectorTerms.array ?? []).flatMap {
      ($0.matchExpressions.array ?? []) + ($0.matchFields.array ?? [])
    }
  }

  private static func namedNode(by requirement: JSON) -> String? {
    let isName = ["kubernetes.io/hostname", "metadata.name"].contains(requirement.key.orEmpty)
    return isName && requirement["operator"] == "In" ? requirement["values"].array?.first?.string : nil
  }

  /// Only the operator `In` narrows the choice here, so a volume with another one counts as on no particular node.
  private static func admits(_ selector: JSON, _ node: JSON) -> Bool {
    guard let terms = selector.nodeSelectorTerms.array else { return true }
    return terms.contains { term in
      requirements(of: ["nodeSelectorTerms": [term]]).allSatisfy { requirement in
        let key = requirement.key.orEmpty
        let value = key == "metadata.name" ? node.metadata.name : node.metadata.labels[key]
        return requirement["operator"] != "In" || requirement["values"].array?.contains(value) == true
      }
    }
  }

  private func readMode(of claim: JSON, into volume: inout ObservedVolume) {
    typealias Annotation = Volume.Annotation
    let namespace = namespaces.first { $0.metadata.name == claim.metadata.namespace } ?? .null
    let own = claim.backupSettings
    let inherited = namespace.backupSettings
    let hasCommand = own[Annotation.command] != nil
    let given = own[Annotation.mode] ?? (hasCommand ? Volume.Mode.command.rawValue : inherited[Annotation.mode])
    let mode = given.map { Volume.Mode(rawValue: $0.trimmed.lowercased()) } ?? .running
    volume.mode = mode ?? .running
    volume.isModeChosen = given.map { _ in true }
    volume.mountPoint = own[Annotation.mountPoint].map { String($0.trimmed.prefix(1000)) }
    let unknown = (own.keys.sorted() + inherited.keys.sorted()).first { !Annotation.all.contains($0) }
    if mode == nil {
      volume.problem = "\(Annotation.mode) is \"\(given?.prefix(40) ?? "")\", not running, command, stopped or skip"
    } else if let unknown {
      volume.problem = "its claim or namespace has the unknown annotation \(unknown)"
    } else if let misplaced = inherited.keys.sorted().first(where: { $0 != Annotation.mode }) {
      volume.problem = "its namespace has the annotation \(misplaced), which belongs on a claim"
    } else if mode == .command, !hasCommand {
      volume.problem = "its claim lacks the annotation \(Annotation.command)"
    } else if hasCommand, mode == .running || mode == .stopped {
      volume.problem = "its claim has a command, but \(Annotation.mode) is \(volume.mode.rawValue)"
    }
  }
}

extension JSON {
  /// The annotations and labels of an object that are about backups, or are probably meant to be.
  var backupSettings: [String: String] {
    let all = (self.metadata.labels.object ?? [:]).merging(self.metadata.annotations.object ?? [:]) { $1 }
    return all.filter { key, _ in
      key.hasPrefix("easel.") && key.lowercased().contains("/back")
        || suggestion(key, among: Volume.Annotation.all) != nil
    }.mapValues(\.orEmpty)
  }
}
