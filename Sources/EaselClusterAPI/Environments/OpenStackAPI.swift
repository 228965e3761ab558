internal import EaselModel

enum OpenStackAPI {
  static let externalNetworks = Choices("external networks", examples: ["public"]) { openstack in
    try openstack.names("network", "networks?router:external=true").map { Choices.Item($0) }
  }

  static let images = Choices("images", examples: ["ubuntu-2404-kube-{version}"]) {
    Choices.Item.images(try imageNames($0))
  }

  static let flavors = Choices("flavors", examples: ["m1.large", "m1.medium", "m1.small"]) { openstack in
    try openstack.list("compute", "flavors/detail").map {
      Choices.Item($0.name.string ?? "", Choices.size(cpus: $0.vcpus.int, memoryMiB: $0.ram.int))
    }
  }

  private static func imageNames(_ openstack: Inquiry) throws -> [String] {
    try openstack.names("image", "images?limit=1000")
  }

  static func cloud(_ values: [String: String], _ credentials: [String: String]) throws -> JSON {
    try JSON(parsing: Array((credentials["clouds.yaml"] ?? "").utf8)).clouds[values["cloud"] ?? ""]
  }

  /// `public`, `internal` or `admin`.
  static func interface(of cloud: JSON) -> String {
    (cloud.endpoint_type.string ?? cloud.interface.string ?? "public").replacing("URL", with: "")
  }

  @Sendable static func permissions(_ openstack: Inquiry) throws -> Permissions {
    let token = try openstack.token().json.token
    // The provider crashes on a token without one.
    guard token == .null || token.project != .null else {
      throw EaselError(
        .usage, .invalidCredentials, "the cloud names no project",
        advice: "add project_id or project_name below auth in clouds.yaml")
    }
    return .unchecked
  }

  @Sendable static func expiry(_ openstack: Inquiry) throws -> (kind: String, alternative: String)? {
    let alternative = "use a password, or an application credential without an expiry"
    let auth = try KeystoneRequest.explicit(auth: openstack.cloud().auth)
    if auth.token != .null { return ("a token", alternative) }
    guard auth.application_credential_secret != .null, let answer = try? openstack.token() else { return nil }
    let token = answer.json.token
    let path =
      "users/\(token.user.id.string ?? "")/application_credentials/\(token.application_credential.id.string ?? "")"
    let end = try? openstack.get("\(openstack.keystone())/\(path)", answer).application_credential.expires_at.string
    return end.map { ("an application credential that ends on \($0.prefix(10))", alternative) }
  }

  @Sendable static func preflight(_ check: inout Preflight) throws {
    let cluster = check.cluster
    if cluster.hasExternalNetwork {
      try check.require("externalNetwork", among: "external networks", externalNetworks.values)
    }
    try check.require("image", among: "images", imageNames)
    try check.require("controlPlaneFlavor", "workerFlavor", among: "flavors", flavors.values)
    try check.require("network", among: "networks") { try $0.names("network", "networks") }
    try check.require("subnet", among: "subnets") { try $0.names("network", "subnets") }
    try check.require("zone", "controlPlaneZones", among: "zones") {
      try $0.list("compute", "os-availability-zone", "availabilityZoneInfo").compactMap(\.zoneName.string)
    }
    guard cluster.usesOctavia,
      try check.ask(about: "Octavia", { try $0.endpoint("load-balancer", $0.token()) == nil }) == true
    else { return }
    check.add(
      cluster.problem(
        "loadBalancer", "the cloud has no Octavia",
        advice: "use --set loadBalancer=none --set network=NAME --set controlPlaneAddress=ADDRESS",
        code: .notInEnvironment))
  }

  static let machineQueries = MachineQueries(bootLog: { openstack, id, _ in
    let token = try openstack.token()
    guard let nova = try openstack.endpoint("compute", token) else { return "" }
    let request = Inquiry.Request(
      url: "\(openstack.address(nova, version: nil))/servers/\(id[0])/action",
      headers: ["X-Auth-Token: \(token.headers["x-subject-token"] ?? "")", "Content-Type: application/json"],
      body: #"{"os-getConsoleOutput": {"length": 500}}"#)
    return try openstack.ask(request).json.output.string ?? ""
  })

  static let leftovers = Leftovers("servers and networks") { openstack, cluster in
    try openstack.names("compute", "servers").filter(cluster.ownsMachine)
      + openstack.names("network", "networks").filter {
        $0 == "k8s-clusterapi-cluster-\(Blueprint.namespace)-\(cluster.name)"
      }
  }
}

extension Inquiry {
  fileprivate func cloud() throws -> JSON { try OpenStackAPI.cloud(values, credentials) }

  fileprivate func ask(_ request: Request) throws -> Answer {
    var request = request
    request.isInsecure = try cloud().verify == false
    return try send(request)
  }

  /// Some clouds have the version in their addresses, and others do not.
  fileprivate func address(_ url: String, version: String?) -> String {
    var url = url
    while url.hasSuffix("/") { url.removeLast() }
    return version.flatMap { url.hasSuffix("/\($0)") ? nil : "\(url)/\($0)" } ?? url
  }

  fileprivate func keystone() throws -> String { address(try cloud().auth.auth_url.string ?? "", version: "v3") }

  /// Asks Keystone for a token; its answer lists the addresses of all other services.
  fileprivate func token() throws -> Answer {
    let body: JSON = ["auth": try KeystoneRequest.body(auth: cloud().auth)]
    return try ask(
      Request(url: "\(keystone())/auth/tokens", headers: ["Content-Type: application/json"], body: body.text))
  }

  fileprivate func endpoint(_ service: String, _ token: Answer) throws -> String? {
    let cloud = try cloud()
    return token.json.token.catalog.array?.first { $0.type.string == service }?.endpoints.array?.first {
      $0.interface.string == OpenStackAPI.interface(of: cloud) && [.null, $0.region].contains(cloud.region_name)
    }?.url.string
  }

  fileprivate func get(_ url: String, _ token: Answer) throws -> JSON {
    try ask(Request(url: url, headers: ["X-Auth-Token: \(token.headers["x-subject-token"] ?? "")"])).json
  }

  fileprivate func names(_ service: String, _ path: String) throws -> [String] {
    try list(service, path).compactMap(\.name.string)
  }

  /// All pages of a list.
  ///
  /// - Parameter field: of the answer, if it is not named as the path.
  fileprivate func list(_ service: String, _ path: String, _ field: String? = nil) throws -> [JSON] {
    let token = try token()
    guard let endpoint = try endpoint(service, token) else {
      throw EaselError(
        .failed, .noChoices, "OpenStack's catalog has no \(service) service for this account",
        advice: "check the project, region_name and interface in clouds.yaml")
    }
    let url = "\(address(endpoint, version: ["network": "v2.0", "image": "v2"][service]))/\(path)"
    let field = field ?? String(path.prefix(while: \.isLetter))
    var (items, marker) = ([JSON](), "")
    while true {
      let page = try get(url + marker, token)
      items += page[field].array ?? []
      let hasMore = page.next != .null || page["\(field)_links"].array?.contains { $0.rel == "next" } == true
      guard hasMore, let last = page[field].array?.last?.id.string else { return items }
      marker = "\(path.contains("?") ? "&" : "?")marker=\(last.percentEncoded)"
    }
  }
}
