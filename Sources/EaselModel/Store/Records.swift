/// The membership of a host in a cluster. Each host has at most one.
package struct Claim: Codable, Sendable, Hashable {
  package var host: UID
  package var cluster: UID
  package var machine: UID
  /// The machine's /24 of the pod network; unique in the cluster. For a machine without one, its host stands in.
  package var podCIDR: String
  package var claimedAt: Timestamp

  package init(host: UID, cluster: UID, machine: UID, podCIDR: String, claimedAt: Timestamp) {
    (self.host, self.cluster, self.machine, self.claimedAt) = (host, cluster, machine, claimedAt)
    self.podCIDR = podCIDR.isEmpty ? host.text : podCIDR
  }
}

/// An event. The store assigns its number.
package struct Event: Codable, Sendable, Hashable {
  package enum Severity: String, Codable, Sendable, Hashable { case normal = "Normal", warning = "Warning" }

  package var sequence: Int64
  package var at: Timestamp
  package var severity: Severity
  /// A CamelCase reason.
  package var reason: String
  package var message: String
  package var object: ObjectReference
  /// The name of its operation.
  package var operation: String?

  package init(
    sequence: Int64 = 0, at: Timestamp, severity: Severity = .normal, reason: String, message: String,
    object: ObjectReference, operation: String? = nil
  ) {
    self.sequence = sequence
    self.at = at
    self.severity = severity
    self.reason = reason
    self.message = message
    self.object = object
    self.operation = operation
  }
}

/// An audit record of a user's action. The store assigns its number and hash.
package struct AuditRecord: Codable, Sendable, Hashable {
  package var sequence: Int64
  /// Real time, also on a simulated site.
  package var at: Timestamp
  /// The Unix user, and the client address if known.
  package var actor: String
  package var verb: String
  package var object: ObjectReference
  /// Details for people; never contains a secret.
  package var detail: String
  /// The keyed hash over the previous and this record, in hexadecimal.
  package var hash: String

  package init(
    sequence: Int64 = 0, at: Timestamp, actor: String, verb: String, object: ObjectReference, detail: String,
    hash: String = ""
  ) {
    self.sequence = sequence
    self.at = at
    self.actor = actor
    self.verb = verb
    self.object = object
    self.detail = detail
    self.hash = hash
  }
}
