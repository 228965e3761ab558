/// What an executor observed. Executors only append observations; the engine computes the status from them.
package struct Observation: Codable, Sendable, Hashable {
  package var object: UID
  /// The source, for example `agent/lab1` or `task`. A source never replaces the observations of another.
  package var source: String
  /// Increases per source and object. Observations with a lower number than the stored one are dropped.
  package var sequence: Int64
  package var observedAt: Timestamp
  package var value: ObservationValue

  package init(object: UID, source: String, sequence: Int64, observedAt: Timestamp, value: ObservationValue) {
    self.object = object
    self.source = source
    self.sequence = sequence
    self.observedAt = observedAt
    self.value = value
  }
}

package enum ObservationValue: Codable, Sendable, Hashable {
  case host(HostObservation)
  case cluster(ClusterObservation)
  case task(DurableTask.Status)
}

/// The observed state of a host.
package struct HostObservation: Codable, Sendable, Hashable {
  package var reachable: Bool
  /// The reason and message if the host is not reachable.
  package var reason: String
  package var message: String
  /// The address at which the host was not reachable.
  package var address: String?
  package var bootID: String?
  package var agentVersion: String?
  /// Nil if they were not observed.
  package var agentCapabilities: [String]?
  package var inventory: Inventory? {
    get { boxedInventory?.value }
    set { boxedInventory = newValue.map { Boxed($0) } }
  }
  private var boxedInventory: Boxed<Inventory>?
  /// The cluster that the host reports as its own; nil if there is none.
  package var ownerCluster: UID?
  /// The owner of the host; nil if it has none.
  package var owner: HostOwner?

  private enum CodingKeys: String, CodingKey {
    case reachable, reason, message, address, bootID, agentVersion, agentCapabilities
    case boxedInventory = "inventory"
    case ownerCluster, owner
  }

  package init(
    reachable: Bool, reason: String = "", message: String = "", address: String? = nil, bootID: String? = nil,
    agentVersion: String? = nil,
    agentCapabilities: [String]? = nil,
    inventory: Inventory? = nil, ownerCluster: UID? = nil, owner: HostOwner? = nil
  ) {
    self.reachable = reachable
    self.reason = reason
    self.message = message
    self.address = address
    self.bootID = bootID
    self.agentVersion = agentVersion
    self.agentCapabilities = agentCapabilities
    boxedInventory = inventory.map { Boxed($0) }
    self.ownerCluster = ownerCluster
    self.owner = owner
  }
}
