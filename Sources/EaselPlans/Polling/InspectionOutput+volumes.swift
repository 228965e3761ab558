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

  /// Nil if they were not listed.
  var services: ClusterServices? {
    guard value("services") != nil else { return nil }
    func plain(_ text: String) -> String { ProbeOutput.plain(text[...]) }
    var services = ClusterServices()
    for fields in rows("entrance").prefix(ClusterServices.limit) {
      guard var entrance = EtcdOutput.decode(ClusterServices.Entrance.self, String(fields[0])) else { continue }
      entrance.name = plain(entrance.name)
      entrance.addresses = entrance.addresses.map(plain)
      entrance.routes = entrance.routes.map(plain)
      // The site connects to it.
      if entrance.addresses.contains(where: { IPAddress($0)?.isLoopback != false }) { entrance.isIngress = nil }
      services.entrances.append(entrance)
    }
    services.unserved = rows("unserved").prefix(ClusterServices.limit).compactMap { fields in
      EtcdOutput.decode(ClusterServices.Unserved.self, String(fields[0])).map {
        .init($0.kind, plain($0.name), plain($0.reason))
      }
    }
    return services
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
