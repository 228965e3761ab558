package import EaselModel

/// One message to a receiver.
package struct Notice: Sendable {
  package enum Kind: String, Sendable { case firing, resolved, heartbeat, test }

  /// Who it is about.
  package struct Origin: Sendable {
    package let name: String
    /// It tells sites apart that have the same name.
    package let id: String
    package let isSimulated: Bool

    package init(name: String, id: String, isSimulated: Bool) {
      self.name = name
      self.id = id
      self.isSimulated = isSimulated
    }

    /// A member of a fleet has its name there, which is unique.
    package init(_ site: SiteSnapshot) {
      self.init(
        name: site.membership?.name ?? site.site.name, id: String(site.site.uid.text.prefix(8)),
        isSimulated: site.site.spec.simulation != nil)
    }
  }

  package let kind: Kind
  /// Nil for a heartbeat and a test.
  package var alert: Alert?
  /// Set if headquarters sends it about one of its sites.
  package var origin: Origin?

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
  package func text(of site: Origin) -> String {
    let place =
      ([site.name] + [alert?.spec.cluster].compactMap(\.self)).joined(separator: "/")
      + (site.isSimulated ? " (simulated)" : "")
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
  package func json(of site: Origin, now: Timestamp) -> JSON {
    var body = alert.flatMap { try? JSON(parsing: JSONWriter.encode($0.spec)) } ?? [:]
    body["type"] = .string(kind.rawValue)
    body["site"] = .string(site.name)
    body["siteID"] = .string(site.id)
    body["simulated"] = .bool(site.isSimulated)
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
  ///
  /// - Parameter offset: the seconds by which the receiver's clock is ahead.
  package func alertmanagerJSON(of site: Origin, now: Timestamp, offset: Double = 0) -> JSON {
    let spec = alert?.spec
    let labels: [String: String?] = [
      "alertname": "Easel" + (spec?.cause ?? (kind == .test ? "Test" : "Heartbeat")), "site": site.name,
      "site_id": site.id, "cluster": spec?.cluster,
      "hosts": spec?.hosts.joined(separator: ","), "severity": spec?.severity ?? "none", "finding": spec?.fingerprint,
      "simulated": site.isSimulated ? "true" : nil,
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
      "startsAt": .string("\(min(now, alert?.metadata.createdAt ?? now).adding(seconds: offset))"),
      "endsAt": .string("\(end.adding(seconds: offset))"),
    ]
  }
}
