package import EaselModel

/// One message to a receiver.
package struct Notice: Sendable {
  package enum Kind: String, Sendable { case firing, resolved, heartbeat, test }

  package let kind: Kind
  /// Nil for a heartbeat and a test.
  package var alert: Alert?

  package init(_ kind: Kind, _ alert: Alert? = nil) { (self.kind, self.alert) = (kind, alert) }

  /// What a receiver lacks, in the order in which the alerts began.
  static func backlog(of receiver: Receiver, in alerts: some Sequence<Alert>) -> [Notice] {
    alerts.filter { !$0.isDelivered }.sorted { NaturalOrder.precedes($0.name, $1.name) }.flatMap { alert -> [Notice] in
      guard let delivered = alert.status.delivered[receiver.description], delivered != .resolved else { return [] }
      return (delivered == .nothing ? [Notice(.firing, alert)] : [])
        + (alert.isFiring ? [] : [Notice(.resolved, alert)])
    }
  }

  /// For a journal or a chat.
  package func text(of site: Site) -> String {
    let place =
      ([site.name] + [alert?.spec.cluster].compactMap(\.self)).joined(separator: "/")
      + (site.spec.simulation == nil ? "" : " (simulated)")
    guard let spec = alert?.spec else {
      return "\(place): \(kind == .test ? "this is a test of its notifications" : "the site is running")"
    }
    return kind == .resolved
      ? "\(place): resolved: \(spec.summary) [\(spec.cause)]"
      : (["\(place): \(spec.severity): \(spec.summary) [\(spec.cause)]"] + spec.evidence.prefix(2) + [
        "run: \(spec.command)", spec.advice,
      ]).joined(separator: "; ")
  }

  /// What webhooks and programs get. Its fields are added to, never renamed.
  package func json(of site: Site, now: Timestamp) -> JSON {
    var body = alert.flatMap { try? JSON(parsing: JSONWriter.encode($0.spec)) } ?? [:]
    body["type"] = .string(kind.rawValue)
    body["site"] = .string(site.name)
    body["simulated"] = .bool(site.spec.simulation != nil)
    body["sentAt"] = .string("\(now)")
    body["text"] = .string(text(of: site))
    guard let alert else { return body }
    body["id"] = .string(alert.uid.text)
    body["startedAt"] = .string("\(alert.metadata.createdAt)")
    if kind == .resolved { body["resolvedAt"] = .string("\(alert.status.resolvedAt ?? now)") }
    return body
  }

  /// A `postableAlert` of Alertmanager's API v2.
  ///
  /// Alertmanager resolves an alert at `endsAt`. So a heartbeat ends soon after its site, and a finding outlasts a silent site by a day.
  package func alertmanagerJSON(of site: Site, now: Timestamp) -> JSON {
    let spec = alert?.spec
    let labels: [String: String?] = [
      "alertname": "Easel" + (spec?.cause ?? (kind == .test ? "Test" : "Heartbeat")), "site": site.name,
      "cluster": spec?.cluster,
      "hosts": spec?.hosts.joined(separator: ","), "severity": spec?.severity ?? "none", "finding": spec?.fingerprint,
      "simulated": site.spec.simulation.map { _ in "true" },
    ]
    let annotations: [String: String?] = [
      "summary": spec?.summary ?? text(of: site), "description": spec?.evidence.joined(separator: "\n"),
      "command": spec?.command, "advice": spec?.advice, "automation": spec?.automation?.joined(separator: "\n"),
    ]
    func object(_ values: [String: String?]) -> JSON {
      .object(values.compactMapValues { $0?.isEmpty == false ? $0.map(JSON.string) : nil })
    }
    let end =
      kind == .resolved ? min(now, alert?.status.resolvedAt ?? now) : now.adding(seconds: alert == nil ? 240 : 86_400)
    return [
      "labels": object(labels), "annotations": object(annotations),
      "startsAt": .string("\(min(now, alert?.metadata.createdAt ?? now))"),
      "endsAt": .string("\(end)"),
    ]
  }
}
