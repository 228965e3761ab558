/// A finding from its beginning to its end, and what each receiver has been told of it.
package struct Alert: Resource {
  package static let kind = Kind.alert
  package static let words = ["alert", "alerts"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }

  /// The finding as it was at the beginning, without secrets.
  package struct Spec: Codable, Sendable, Hashable {
    /// The same for each time that this finding occurs.
    package var fingerprint = ""
    package var cause = ""
    package var severity = ""
    package var cluster: String?
    package var hosts: [String] = []
    package var summary = ""
    package var evidence: [String] = []
    package var command = ""
    package var advice = ""
    /// When the site acts on it, and how to prevent that; nil where that does not apply.
    package var automation: [String]?

    package init() {}
  }

  /// The last thing that a receiver has got.
  package enum Delivery: String, Codable, Sendable, CaseIterable { case nothing, firing, resolved }

  package struct Status: ObjectStatus {
    package var resolvedAt: Timestamp?
    /// By receiver, for those that the site had while it fired.
    package var delivered: [String: Delivery] = [:]

    package init() {}
  }

  package var isFiring: Bool { status.resolvedAt == nil }
  package var isDelivered: Bool { status.delivered.values.allSatisfy { $0 == (isFiring ? .firing : .resolved) } }

  package static let columns: [PrintedColumn<Alert>] = [
    .name, PrintedColumn("STATE") { alert, _ in alert.isFiring ? alert.spec.severity : "resolved" },
    PrintedColumn("CLUSTER") { alert, _ in alert.spec.cluster ?? "-" }, .age,
    PrintedColumn("SENT") { alert, _ in alert.status.delivered.isEmpty ? "-" : alert.isDelivered ? "yes" : "not yet" },
    PrintedColumn("SUMMARY") { alert, _ in alert.spec.summary },
    PrintedColumn("COMMAND", wide: true) { alert, _ in alert.spec.command },
  ]
}

extension Kind {
  package static let alert = Kind("Alert")
}
