internal import EaselEngine
internal import EaselModel

extension Preview {
  /// The volumes that a cluster loses with its machines or its layers, whichever operation removes those. A restore and a replacement
  /// have said what becomes of the volumes with a claim.
  static func lostVolumes(_ operation: Operation, from site: SiteSnapshot, to after: SiteSnapshot) -> [String] {
    guard let cluster = site.clusters.first(operation.spec.target.uid) else { return [] }
    let staying = after.machines.of(cluster.uid).map(\.spec.nodeName)
    let leaving = site.machines.of(cluster.uid).map(\.spec.nodeName).filter { !staying.contains($0) }
    let isExplained = [.restoreCluster, .replaceMachine].contains(operation.spec.verb)
    let layers = site.profiles.composed(for: operation.spec.before ?? cluster.spec)?.spec.addOns.filter {
      operation.spec.deletesData?.contains($0.name) == true
    }
    var lines = cluster.volumes.compactMap { volume -> String? in
      let name = site.describe(volume, in: cluster.uid)
      if let node = volume.node, leaving.contains(node), volume.claim == nil || !isExplained {
        return "\(name) is lost with \(node); Easel does not erase its folder"
      }
      // The claims of a StatefulSet have no label of their layer.
      let layer = layers?.first { layer in
        volume.layer.map { $0 == layer.name } ?? volume.title.hasPrefix("\(layer.namespace ?? "default")/")
      }
      return layer.map {
        "\(name) is deleted \(volume.layer == nil ? "if it belongs to" : "with") the layer \($0.name)"
      }
    }
    let uncovered = cluster.volumes.filter { !$0.isLocal }.map { "\($0.title) (\($0.uncovered ?? ""))" }
    if !leaving.isEmpty, !uncovered.isEmpty, operation.spec.verb != .restoreCluster {
      let more = uncovered.count > 10 ? ["and \(uncovered.count - 10) more"] : []
      lines.append(
        "Easel does not cover these volumes, which may have data on \(leaving.joined(separator: ", ")): "
          + (uncovered.prefix(10) + more).joined(separator: ", "))
    }
    return lines
  }
}
