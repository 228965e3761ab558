internal import CLibcrypto
internal import EaselModel
internal import FoundationEssentials

enum GCPAPI {
  static let regions = Choices("regions", examples: ["europe-west3", "us-central1"]) { gcp in
    try gcp.list("regions").compactMap(\.name.string).map { Choices.Item($0) }
  }

  static let networks = Choices("networks", examples: ["default"]) { gcp in
    try gcp.list("global/networks").compactMap(\.name.string).map { Choices.Item($0) }
  }

  static let images = Choices("images", examples: ["projects/example-project/global/images/ubuntu-2404-kube-{version}"])
  { gcp in
    let path = "projects/\(gcp.values["project"] ?? "")/global/images"
    let names = try gcp.list("global/images").compactMap(\.name.string).map { "\(path)/\($0)" }
    // image-builder ends names with the time of the build, which the next version's image does not share.
    let fixed = names.filter { $0.suffix(10).allSatisfy(\.isNumber) }
    return fixed.map { Choices.Item($0) } + Choices.Item.images(names.filter { !fixed.contains($0) }, hasDots: false)
  }

  static let machineTypes = Choices(
    "machine types", needs: ["region"], examples: ["n2-standard-2", "n2-standard-4"]
  ) { gcp in
    let region = gcp.values["region", default: ""].percentEncoded
    // The zones of a region have nearly the same.
    guard let zone = try zones(of: "regions/\(region)", gcp).first else {
      return []
    }
    return try gcp.list("zones/\(zone)/machineTypes").map { type in
      Choices.Item(type.name.string ?? "", Choices.size(cpus: type.guestCpus.int, memoryMiB: type.memoryMb.int))
    }
  }

  /// What Cluster API's provider does in any cluster.
  private static let neededPermissions =
    [
      "backendServices.create", "disks.create", "firewalls.create", "globalAddresses.create",
      "globalForwardingRules.create", "healthChecks.create", "instanceGroups.create", "instances.create",
      "instances.delete", "networks.create", "routers.create", "instances.setServiceAccount", "targetTcpProxies.create",
    ].map { "compute.\($0)" } + ["iam.serviceAccounts.actAs"]

  @Sendable static func permissions(_ gcp: Inquiry) throws -> Permissions {
    let token = try gcp.token()
    let project = gcp.values["project", default: ""].percentEncoded
    let request = Inquiry.Request(
      url: "https://cloudresourcemanager.googleapis.com/v1/projects/\(project):testIamPermissions",
      headers: ["Authorization: Bearer \(token)", "Content-Type: application/json"],
      body: (["permissions": .array(neededPermissions.map { .string($0) })] as JSON).text)
    // Not every project has this API.
    guard let answer = try? gcp.json(request) else { return .unchecked }
    let granted = answer.permissions.array?.compactMap(\.string) ?? []
    return .missing(neededPermissions.filter { !granted.contains($0) })
  }

  static func network(of cluster: Blueprint) -> String {
    cluster.has("network") ? cluster.text("network") : cluster.name
  }

  @Sendable static func preflight(_ check: inout Preflight) throws {
    let cluster = check.cluster
    let region = "regions/\(cluster.text("region").percentEncoded)"
    try check.require("region", among: "regions", regions.values)
    try check.require("controlPlaneInstanceType", "workerInstanceType", among: "machine types") { gcp in
      let custom = cluster.values.values.filter { $0.contains("custom-") }
      return try machineTypes.values(gcp) + custom
    }
    try check.require("zone", "controlPlaneZones", among: "zones") { try zones(of: region, $0) }
    try check.require("subnet", among: "subnets") { try $0.list("\(region)/subnetworks").compactMap(\.name.string) }
    for group in cluster.groups {
      let image = group.image("image", dot: "-")
      let path = image.firstRange(of: "projects/").map { String(image[$0.lowerBound...]) } ?? image
      guard try check.ask(about: image, { gcp in try gcp.ifFound { try gcp.get(path) } != nil }) == false else {
        continue
      }
      let names = try check.ask(about: "the images") { try $0.list("global/images").compactMap(\.name.string) } ?? []
      check.missing(
        image, "image", of: group, among: "images",
        names.map { "projects/\(cluster.text("project"))/global/images/\($0)" })
    }
    // The provider creates a NAT only in a network of its own (cloud/services/compute/networks/reconcile.go).
    let network = network(of: cluster)
    let hasWayOut = try check.ask(about: "the NAT") { gcp in
      try !networks.values(gcp).contains(network)
        || gcp.list("\(region)/routers").contains {
          $0.network.string?.hasSuffix("/\(network)") == true && $0.nats.array?.isEmpty == false
        }
    }
    guard hasWayOut == false else { return }
    check.add(
      cluster.problem(
        "network",
        "the network \(network) has no Cloud NAT in \(cluster.text("region")), so machines cannot reach their API servers",
        advice: "add one, or name a network that does not exist yet", code: .noNAT))
  }

  static let machineQueries = MachineQueries(bootLog: { gcp, id, _ in
    try gcp.get("zones/\(id[1])/instances/\(id[0])/serialPort").contents.string ?? ""
  })

  static let leftovers = Leftovers("instances and networks") { gcp, cluster in
    let tag = "capg-cluster-\(cluster.name)"
    let instances = try zones(of: "regions/\(cluster.text("region").percentEncoded)", gcp).flatMap {
      try gcp.list("zones/\($0)/instances")
    }
    let networks = try gcp.list("global/networks").filter { $0["description"] == .string(tag) }
    return (instances.filter { $0.labels[tag] == "owned" } + networks).compactMap(\.name.string)
  }

  private static func zones(of region: String, _ gcp: Inquiry) throws -> [String] {
    (try gcp.get(region).zones.array ?? []).compactMap { $0.string?.split(separator: "/").last.map(String.init) }
  }
}

extension Inquiry {
  /// Signs in with the key of the service account (RFC 7523).
  fileprivate func token() throws -> String {
    let key = try JSON(parsing: Array((credentials["credentials"] ?? "").utf8))
    let url = key.token_uri.string ?? "https://oauth2.googleapis.com/token"
    let now = Int(Date().timeIntervalSince1970)
    let claims: JSON = [
      "iss": key.client_email, "scope": "https://www.googleapis.com/auth/cloud-platform", "aud": .string(url),
      "iat": .int(now), "exp": .int(now + 3600),
    ]
    let text = [["alg": "RS256", "typ": "JWT"], claims].map { encoded(Array($0.text.utf8)) }.joined(separator: ".")
    let signature = encoded(try signature(of: text, key.private_key.string ?? ""))
    return try json(
      Request(
        url: url,
        body: "grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&assertion=\(text).\(signature)")
    ).access_token.string ?? ""
  }

  private func signature(of text: String, _ key: String) throws -> [UInt8] {
    // Room for a key of 16,384 bits.
    var signature = [UInt8](repeating: 0, count: 2048)
    var size = signature.count
    if let problem = clibcrypto_sign(key, text, text.utf8.count, &signature, &size) {
      throw EaselError(
        .usage, .invalidCredentials, "signing in to Google Cloud: \(String(cString: problem))",
        advice: "create a new key for the service account")
    }
    return Array(signature[..<size])
  }

  /// In base64 for URLs.
  private func encoded(_ bytes: [UInt8]) -> String {
    Data(bytes).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_").replacing("=", with: "")
  }

  fileprivate func get(_ path: String, _ token: String? = nil) throws -> JSON {
    let project = path.hasPrefix("projects/") ? "" : "projects/\(values["project", default: ""].percentEncoded)/"
    return try json(
      Request(
        url: "https://compute.googleapis.com/compute/v1/\(project)\(path)",
        headers: ["Authorization: Bearer \(try token ?? self.token())"]))
  }

  /// All pages of a list.
  fileprivate func list(_ path: String) throws -> [JSON] {
    let token = try token()
    var items: [JSON] = []
    var page: String? = ""
    while let next = page {
      let answer = try get(next.isEmpty ? path : "\(path)?pageToken=\(next.percentEncoded)", token)
      items += answer.items.array ?? []
      page = answer.nextPageToken.string
    }
    return items
  }
}
