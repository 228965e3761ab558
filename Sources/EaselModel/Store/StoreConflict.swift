/// The conflicts that all stores report in the same way.
extension EaselError {
  /// The object's stored version is not the expected one; version 0 means "absent".
  package static func versionConflict(
    _ kind: Kind, name: String, expected: Int64, stored: Int64
  ) -> EaselError {
    let what = "\(kind.rawValue) \"\(name)\""
    let why =
      switch (expected, stored) {
      case (0, _): "it already exists"
      case (_, 0): "it has been deleted"
      default: "it has been changed (version \(stored), expected \(expected))"
      }
    return EaselError(.conflict, .conflict, "writing \(what): \(why)", advice: "read it again and repeat the change")
  }

  /// Another object of the kind has the name.
  package static func nameTaken(_ kind: Kind, name: String) -> EaselError {
    EaselError(
      .conflict, .conflict, "writing \(kind.rawValue) \"\(name)\": another \(kind.rawValue) already has that name",
      advice: "choose another name, or delete the other one first", field: "metadata.name")
  }

  /// The uid belongs to an object of another kind.
  package static func identityTaken(_ kind: Kind, uid: UID, by other: Kind) -> EaselError {
    EaselError(
      .conflict, .conflict, "writing \(kind.rawValue) with uid \(uid): a \(other.rawValue) has that uid",
      advice: "give the new object a uid of its own")
  }

  /// The host already belongs to a cluster.
  package static func hostClaimed(_ claim: Claim, by other: Claim) -> EaselError {
    EaselError(
      .conflict, .hostClaimed,
      "claiming host \(claim.host) for cluster \(claim.cluster): it is claimed by cluster \(other.cluster)",
      advice: "choose a free host, or remove the machine from the other cluster first")
  }

  /// Another machine already has the pod network.
  package static func podNetworkClaimed(_ claim: Claim) -> EaselError {
    EaselError(
      .conflict, .hostClaimed,
      "claiming host \(claim.host) for cluster \(claim.cluster): another machine has the pod network \(claim.podCIDR)",
      advice: "read the stored claims and decide again")
  }
}
