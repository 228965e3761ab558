internal import EaselModel

enum NutanixAPI {
  static let clusters = Choices("clusters", examples: ["PE1", "PE2"]) { nutanix in
    // Prism Central lists itself too, which runs no machines.
    try nutanix.list("cluster").filter { !isPrismCentral($0) }.compactMap(\.status.name.string).map { Choices.Item($0) }
  }

  static let subnets = Choices("subnets", examples: ["vlan0", "vlan1"]) { nutanix in
    try nutanix.list("subnet").compactMap(\.status.name.string).map { Choices.Item($0) }
  }

  static let images = Choices("images", examples: ["ubuntu-2404-kube-{version}"]) { nutanix in
    Choices.Item.images(try nutanix.list("image").compactMap(\.status.name.string))
  }

  private static func isPrismCentral(_ cluster: JSON) -> Bool {
    cluster.status.resources.config.service_list.array?.contains("PRISM_CENTRAL") == true
  }

  static func server(_ values: [String: String]) -> (host: String, port: Int) {
    values["prismCentral", default: ""].hostAndPort(or: 9440)
  }

  /// `NAME:PASSWORD`.
  static func login(_ credentials: [String: String]) throws -> String {
    let login = try JSON(parsing: Array((credentials["credentials"] ?? "").utf8)).array?.first?.data.prismCentral
    return "\(login?.username.string ?? ""):\(login?.password.string ?? "")"
  }

  @Sendable static func permissions(_ nutanix: Inquiry) throws -> Permissions {
    _ = try nutanix.call("users/me")
    return .unchecked
  }

  @Sendable static func preflight(_ check: inout Preflight) throws {
    try check.require("prismElement", among: "clusters", clusters.values)
    try check.require("subnet", among: "subnets", subnets.values)
    try check.require("image", among: "images") { try $0.list("image").compactMap(\.status.name.string) }
    let used = check.cluster.groups.map { $0["prismElement"] }
    for cluster in try check.ask(about: "the versions", { try $0.list("cluster") }) ?? []
    where isPrismCentral(cluster) || used.contains(cluster.status.name) {
      let version = cluster.status.resources.config.build.version.string ?? ""
      let numbers = version.trimmingPrefix("pc.").split(separator: ".").compactMap { Int($0) }
      // Before 7.3, Prism Central's versions were years.
      guard let major = numbers.first, major > 2000 || numbers.lexicographicallyPrecedes([7, 5]) else { continue }
      check.add(
        EaselError(
          .refused, .versionNotSupported,
          "\(cluster.status.name.string ?? "Prism") has the version \(version), and the provider needs 7.5",
          advice: "upgrade it"))
    }
  }

  static let leftovers = Leftovers("virtual machines") { nutanix, cluster in
    try nutanix.list("vm").compactMap(\.status.name.string).filter(cluster.ownsMachine)
  }
}

extension Inquiry {
  /// - Parameter body: sent by POST.
  fileprivate func call(_ path: String, _ body: JSON? = nil) throws -> JSON {
    let server = NutanixAPI.server(values)
    var request = Request(url: "https://\(server.host):\(server.port)/api/nutanix/v3/\(path)")
    (request.login, request.isInsecure) = (try NutanixAPI.login(credentials), values["certificate"] == "ignore")
    if let body { (request.body, request.headers) = (body.text, ["Content-Type: application/json"]) }
    return try json(request)
  }

  fileprivate func list(_ kind: String) throws -> [JSON] {
    var items: [JSON] = []
    while true {
      let page = try call("\(kind)s/list", ["kind": .string(kind), "length": 250, "offset": .int(items.count)])
      let entities = page.entities.array ?? []
      items += entities
      if entities.isEmpty || items.count >= page.metadata.total_matches.int ?? 0 { return items }
    }
  }
}
