internal import EaselModel

/// Intents about hosts.
extension IntentRules {
  func add(
    host name: String, _ spec: Host.Spec, _ labels: [String: String], hostUID: UID, operationUID: UID
  ) throws -> Admitted {
    try checkNew(host: name, spec, labels)
    let host = Host(metadata: Metadata(name: name, uid: hostUID, createdAt: now, labels: labels), spec: spec)
    let operation = makeOperation(.addHost, "add", on: ObjectReference(host), generation: 1, uid: operationUID)
    return accept(operation, "host-add", "add host".naming(name) + " at \(spec.address)", writing: [Record(host)])
  }

  /// What every host that is new to the site must keep.
  func checkNew(host name: String, _ spec: Host.Spec, _ labels: [String: String] = [:]) throws {
    try throwAll(HostValidation.check(name: name, spec: spec) + LabelValidation.check(labels))
    if site.hosts.first(named: name) != nil {
      throw EaselError(.conflict, .hostExists, "host \"\(name)\" already exists")
    }
    let taken = site.hosts.first { other in
      let known = other.spec
      return known.address == spec.address && known.transport == spec.transport
    }
    if let other = taken {
      throw EaselError(
        .conflict, .addressTaken, "host \(other.name) already has the address \(spec.address)", field: "spec.address")
    }
    if (spec.transport == .simulated) != (site.site.spec.simulation != nil) {
      throw EaselError(
        .refused, .wrongTransport,
        site.site.spec.simulation == nil
          ? "a simulated host cannot be added to a real site" : "a real host cannot be added to a simulated site",
        field: "spec.transport")
    }
  }

  func remove(host name: String, force: Bool, operationUID: UID) throws -> Admitted {
    var host = try self.host(name)
    if site.claims[host.uid] != nil {
      throw EaselError(
        .refused, .hostInUse,
        "host \(name) runs machine \(host.status.machine ?? "?") of cluster "
          + "\(host.status.cluster ?? "?")", advice: releaseAdvice(for: host))
    }
    try requireIdle(ObjectReference(host))
    if host.status.phase != .ready, !force {
      throw EaselError(
        .refused, .hostUnreachable, "host \(name) does not respond, so the agent cannot be uninstalled",
        advice: "repeat it with --force to remove the host and leave the agent installed")
    }
    if force { host.metadata.annotations["easel.dev/force-removal"] = "true" }
    let operation = makeOperation(
      .removeHost, "remove", on: ObjectReference(host), generation: host.metadata.generation, uid: operationUID)
    return accept(operation, "host-remove", "remove host".naming(name), writing: force ? [Record(host)] : [])
  }

  func setSiteKey(_ name: String, _ on: Bool) throws -> Admitted {
    var host = try self.host(name)
    let reference = ObjectReference(host)
    let state = on ? "has the site's key" : "no longer has the site's key"
    if (host.spec.siteKey == true) == on { return nothing(reference, "site-key", "host \(name) already \(state)") }
    host.spec.siteKey = on ? true : nil
    try throwAll(HostValidation.check(name: name, spec: host.spec))
    host.metadata.generation += 1
    host.status.conditions.removeAll { $0.type == Host.siteKeyInstalled }
    var admitted = nothing(reference, "site-key", "host \(name) \(state)")
    admitted.writes = [Record(host)]
    admitted.events = [Event(at: now, reason: "SiteKey", message: "host \(name) \(state)", object: reference)]
    return admitted
  }

  func setHostKey(_ name: String, _ key: String) throws -> Admitted {
    var host = try self.host(name)
    let reference = ObjectReference(host)
    guard host.spec.transport == .ssh else {
      throw EaselError(.refused, .noHostKey, "host \(name) is not reached over ssh: it has no key to confirm")
    }
    let before = host.spec.hostKey
    if before == key { return nothing(reference, "host-trust", "host \(name) already has that key") }
    host.spec.hostKey = key
    if let wrong = HostValidation.check(name: name, spec: host.spec).first { throw wrong }
    host.metadata.generation += 1
    var admitted = nothing(
      reference, "host-trust", "host \(name) now has the key \(key)" + (before.map { ", replacing \($0)" } ?? ""))
    admitted.writes = [Record(host)]
    admitted.events = [
      Event(at: now, reason: "HostKey", message: "\(actor.name) confirmed the key \(key) of \(name)", object: reference)
    ]
    return admitted
  }

  func setMaintenance(_ name: String, _ on: Bool) throws -> Admitted {
    var host = try self.host(name)
    let reference = ObjectReference(host)
    let state = on ? "in maintenance" : "not in maintenance"
    if host.spec.maintenance == on { return nothing(reference, "maintenance", "host \(name) is already \(state)") }
    host.spec.maintenance = on
    host.metadata.generation += 1
    var admitted = nothing(reference, "maintenance", "host \(name) is now \(state)")
    admitted.writes = [Record(host)]
    admitted.events = [
      Event(at: now, reason: "Maintenance", message: "host \(name) is now \(state)", object: reference)
    ]
    return admitted
  }
}
