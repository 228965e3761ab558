import EaselModel

/// The part of a poll that finds the addresses of applications, and the claims, Ingresses and Services that nothing serves.
struct ServiceInspection {
  /// A controller has this long to serve a new object.
  private static let graceSeconds = 30.0

  var claims: [JSON] = []
  var storageClasses: [JSON] = []
  var ingresses: [JSON] = []
  var ingressClasses: [JSON] = []
  var services: [JSON] = []
  var now = Timestamp.wallClock()

  static func rows(_ api: APIClient) throws -> [Row] {
    func list(_ path: String) throws -> [JSON] {
      try api.list(path + "?resourceVersion=0").filter { $0.metadata.labels[CheckRun.label] == .null }
    }
    var inspection = ServiceInspection()
    inspection.claims = try list("/api/v1/persistentvolumeclaims").filter { $0.status.phase == "Pending" }
    inspection.ingresses = try list("/apis/networking.k8s.io/v1/ingresses")
    inspection.services = try list("/api/v1/services")
    if !inspection.claims.isEmpty { inspection.storageClasses = try list("/apis/storage.k8s.io/v1/storageclasses") }
    if !inspection.ingresses.isEmpty {
      inspection.ingressClasses = try list("/apis/networking.k8s.io/v1/ingressclasses")
    }
    let found = inspection.found
    func rows(_ section: String, _ values: [some Encodable]) throws -> [Row] {
      try values.prefix(ClusterServices.limit).map {
        [section, String(decoding: try JSONWriter.encode($0), as: UTF8.self)]
      }
    }
    return try rows("entrance", found.entrances) + rows("unserved", found.unserved) + [["services", "listed"]]
  }

  var found: ClusterServices {
    var found = ClusterServices()
    func note(_ kind: ClusterServices.Kind, _ object: JSON, _ reason: String, lacksBackend: Bool? = nil) {
      let created = Timestamp(object.metadata.creationTimestamp.orEmpty) ?? .zero
      guard now.seconds(since: created) >= Self.graceSeconds else { return }
      var unserved = ClusterServices.Unserved(kind, object.qualifiedName, reason)
      unserved.lacksBackend = lacksBackend
      found.unserved.append(unserved)
    }
    // A claim with an empty class, or with the name of a volume, waits for one that someone makes by hand.
    for claim in claims where claim.spec.volumeName == .null && claim.spec.storageClassName != "" {
      let name = claim.spec.storageClassName.string
      if let reason = Self.lack(of: "storage class", named: name, among: storageClasses) { note(.claim, claim, reason) }
    }
    let named = Dictionary(services.map { ($0.qualifiedName, $0) }) { first, _ in first }
    for ingress in ingresses {
      var entrance = Self.entrance(.ingress, ingress)
      // The older annotation needs no class.
      let hasAnnotation =
        ingress.metadata.annotations["kubernetes.io/ingress.class"] != .null && !ingressClasses.isEmpty
      if entrance.addresses.isEmpty, !hasAnnotation,
        let reason = Self.lack(of: "ingress class", named: ingress.spec.ingressClassName.string, among: ingressClasses)
      {
        note(.ingress, ingress, reason)
        continue
      }
      if let reason = Self.missingBackend(of: ingress, among: named) {
        note(.ingress, ingress, reason, lacksBackend: true)
      }
      let routes = (ingress.spec.rules.array ?? []).map {
        $0.host.orEmpty + ($0.http.paths.array?.first?.path.string ?? "/")
      }
      entrance.routes = routes.isEmpty ? ["/"] : routes.prefix(3).map { String($0.prefix(300)) }
      found.entrances.append(entrance)
    }
    for service in services {
      guard let kind = ClusterServices.Kind(rawValue: service.spec.type.orEmpty) else { continue }
      var entrance = Self.entrance(kind, service)
      guard kind == .nodePort || !entrance.addresses.isEmpty else {
        note(kind, service, "no load balancer has given it an address")
        continue
      }
      entrance.routes = (service.spec.ports.array ?? []).prefix(5).map {
        "\((kind == .nodePort ? $0.nodePort : $0.port).int ?? 0)"
      }
      entrance.isIngress = service.metadata.labels[ClusterServices.ingressLabel] == .null ? nil : true
      found.entrances.append(entrance)
    }
    found.entrances.sort { $0.name < $1.name }
    found.unserved.sort { $0.name < $1.name }
    return found
  }

  private static func missingBackend(of ingress: JSON, among services: [String: JSON]) -> String? {
    let paths = (ingress.spec.rules.array ?? []).flatMap { $0.http.paths.array ?? [] }
    for wanted in paths.map(\.backend.service) + [ingress.spec.defaultBackend.service] {
      // With that port, the controller of AWS takes the name for that of an annotation.
      guard let name = wanted.name.string, wanted.port.name != "use-annotation" else { continue }
      guard let service = services["\(ingress.metadata.namespace.orEmpty)/\(name)"] else {
        return "there is no Service \(name)"
      }
      let port = wanted.port.name.string ?? "\(wanted.port.number.int ?? 0)"
      guard let ports = service.spec.ports.array,
        !ports.contains(where: { $0.name.string == port || "\($0.port.int ?? 0)" == port })
      else { continue }
      return "the Service \(name) has no port \(port)"
    }
    return nil
  }

  private static func entrance(_ kind: ClusterServices.Kind, _ object: JSON) -> ClusterServices.Entrance {
    var entrance = ClusterServices.Entrance(kind, object.qualifiedName)
    let given = (object.status.loadBalancer.ingress.array ?? []).compactMap { $0.ip.string ?? $0.hostname.string }
    entrance.addresses = Array((given + (object.spec.externalIPs.array ?? []).map(\.orEmpty)).prefix(2))
    return entrance
  }

  /// Nil if the class exists.
  ///
  /// - Parameter name: nil for the default one.
  private static func lack(of kind: String, named name: String?, among classes: [JSON]) -> String? {
    if let name { return classes.contains { $0.metadata.name.string == name } ? nil : "there is no \(kind) \(name)" }
    let hasDefault = classes.contains { object in
      object.metadata.annotations.object?.contains { $0.key.hasSuffix("/is-default-class") && $0.value == "true" }
        == true
    }
    return hasDefault ? nil : "there is no \(classes.isEmpty ? "" : "default ")\(kind)"
  }
}
