package import EaselModel

extension InspectionOutput {
  /// Nil unless the list is whole.
  var volumes: [ObservedVolume]? {
    let listed = rows("volume").prefix(ObservedVolume.limit).compactMap { fields -> ObservedVolume? in
      guard var volume = EtcdOutput.decode(ObservedVolume.self, String(fields[0])) else { return nil }
      for field in [\ObservedVolume.claim, \.layer, \.node, \.uncovered, \.problem] {
        volume[keyPath: field] = volume[keyPath: field].map { ProbeOutput.plain($0[...]) }
      }
      volume.capacity = ProbeOutput.plain(volume.capacity[...])
      let isPlaced = volume.node != nil && ObservedVolume.isDataFolder(volume.path ?? "")
      return Argument.isFileName(volume.name) && volume.isLocal == isPlaced ? volume : nil
    }
    return value("volumes") == "\(listed.count)" ? listed.sorted { $0.title < $1.title } : nil
  }
}

extension ClusterObservation {
  /// - Parameter output: what `easel-agent member measure` has printed on that node.
  package mutating func addSizes(_ output: String, on node: String) {
    let rows = InspectionOutput(output).rows("size").filter { $0.count == 2 }
    let sizes = Dictionary(rows.map { (String($0[0]), $0[1]) }) { first, _ in first }
    volumes = volumes?.map { volume in
      guard volume.node == node, let size = sizes[volume.path ?? ""] else { return volume }
      var volume = volume
      volume.isMissing = size == "missing" ? true : nil
      volume.usedBytes = Int64(size).map(Self.rounded)
      return volume
    }
  }

  /// To its seven highest bits, so that a volume that grows slowly is no news at each poll.
  private static func rounded(_ bytes: Int64) -> Int64 {
    let shift = max(0, 57 - bytes.leadingZeroBitCount)
    return (max(0, bytes) >> shift) << shift
  }
}
