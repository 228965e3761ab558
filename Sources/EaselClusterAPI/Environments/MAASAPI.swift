internal import EaselModel
internal import FoundationEssentials

enum MAASAPI {
  static func names(_ name: String, of path: String, examples: [String]) -> Choices {
    Choices(name, examples: examples) { maas in
      try maas.names("\(path)/").map { Choices.Item($0) }
    }
  }

  /// Those that were uploaded: the others are distributions without Kubernetes.
  static let images = Choices("images", examples: ["custom/kube-{version}"]) { maas in
    Choices.Item.images(try maas.names("boot-resources/?type=uploaded"))
  }

  static let machineQueries = MachineQueries(
    deployment: { maas, id in try maas.events(of: id[0]).first { $0.type == "Deploying" }?.id.text ?? "" },
    // Not only of the last deployment: the provider repeats a failed one at once.
    bootLog: { maas, id, since in
      try maas.events(of: id[0]).prefix { time(of: $0) ?? .zero >= since }.reversed()
        .map { "\($0.type.string ?? ""): \($0["description"].string ?? "")\n" }.joined()
    })

  /// MAAS writes `Wed, 30 Dec. 2026 14:10:46`.
  private static func time(of event: JSON) -> Timestamp? {
    let words = (event.created.string ?? "").split(separator: " ")
    let months = "Jan. Feb. Mar. Apr. May. Jun. Jul. Aug. Sep. Oct. Nov. Dec.".split(separator: " ")
    guard words.count == 5, let month = months.firstIndex(of: words[2]) else { return nil }
    return Timestamp("\(words[3])-\(month < 9 ? "0" : "")\(month + 1)-\(words[1])T\(words[4])Z")
  }

  @Sendable static func permissions(_ maas: Inquiry) throws -> Permissions {
    try maas.call("users/?op=whoami").is_superuser.bool.map {
      .missing($0 ? [] : ["an administrator's, for DNS records"])
    } ?? .unchecked
  }

  @Sendable static func preflight(_ check: inout Preflight) throws {
    try check.require("dnsDomain", among: "domains") { try $0.names("domains/") }
    try check.require("resourcePool", among: "resource pools") { try $0.names("resourcepools/") }
    try check.require("tag", among: "tags") { try $0.names("tags/") }
    try check.require("zone", "controlPlaneZones", among: "zones") { try $0.names("zones/") }
    // The provider takes a name without a system for a custom one, and MAAS lists those in either way.
    try check.require("image", among: "images") {
      try $0.names("boot-resources/").flatMap {
        [$0, $0.contains("/") ? String($0.trimmingPrefix("custom/")) : "custom/\($0)"]
      }
    }
    try requireSpareMachines(&check)
  }

  /// A rollout deploys a new machine before it releases an old one. One spare can serve several pools, one after another.
  private static func requireSpareMachines(_ check: inout Preflight) throws {
    let cluster = check.cluster
    let surging = cluster.spec.pools.filter { $0.replicas > 0 && $0.rollout.maxUnavailable == 0 }.map(\.name)
    let groups = check.replacedGroups.filter { $0.map(surging.contains) ?? true }
    guard !groups.isEmpty,
      let answer = try check.ask(about: "the spare machines", { try $0.call("machines/?status=ready") })
    else { return }
    let ready = (answer.array ?? []).filter { $0.status_name == "Ready" }
    for pool in groups {
      let group = pool.map(cluster.forPool) ?? cluster
      let zones = group.list(pool == nil ? "controlPlaneZones" : "zone")
      func fits(_ machine: JSON) -> Bool {
        guard machine.cpu_count.int ?? 0 >= group.number("cpus").int ?? 0,
          machine.memory.int ?? 0 >= group.number("memoryMiB").int ?? 0
        else { return false }
        if group.has("resourcePool"), machine.pool.name != group["resourcePool"] { return false }
        if group.has("tag"), machine.tag_names.array?.contains(group["tag"]) != true { return false }
        return zones.isEmpty || zones.contains(machine.zone.name.string ?? "")
      }
      if ready.contains(where: fits) { continue }
      check.add(
        EaselError(
          .refused, .noSpareMachine,
          "MAAS has no Ready machine that fits \(pool.map { "pool \($0)" } ?? "the control plane"), and the rollout needs a spare one",
          advice: "commission or release one\(pool == nil ? "" : ", or set the pool's rollout.maxUnavailable to 1")"))
    }
  }
}

extension Inquiry {
  fileprivate func names(_ path: String) throws -> [String] { try call(path).array?.compactMap(\.name.string) ?? [] }

  /// The newest first.
  fileprivate func events(of machine: String) throws -> [JSON] {
    try call("events/?op=query&limit=1000&id=\(machine)").events.array ?? []
  }

  fileprivate func call(_ path: String) throws -> JSON {
    let key = (credentials["apiKey"] ?? "").split(separator: ":", omittingEmptySubsequences: false)
    guard key.count == 3 else {
      throw EaselError(
        .usage, .invalidCredentials, "an API key of MAAS has three parts with \":\" between them",
        advice: "copy it from your profile in MAAS")
    }
    var endpoint = values["endpoint", default: ""]
    while endpoint.hasSuffix("/") { endpoint.removeLast() }
    // OAuth 1.0 (RFC 5849) with the key itself as the signature.
    let parameters = [
      "version": "1.0", "signature_method": "PLAINTEXT", "consumer_key": String(key[0]), "token": String(key[1]),
      "signature": "&\(key[2])", "nonce": "\(UInt64.random(in: 1...UInt64.max))",
      "timestamp": "\(Int(Date().timeIntervalSince1970))",
    ]
    let list = parameters.sorted { $0.key < $1.key }.map { "oauth_\($0)=\"\($1.percentEncoded)\"" }
    return try json(
      Request(url: "\(endpoint)/api/2.0/\(path)", headers: ["Authorization: OAuth \(list.joined(separator: ", "))"]))
  }
}
