internal import EaselModel

enum AzureAPI {
  static let locations = Choices("regions", examples: ["northeurope", "westeurope", "westus3"]) { azure in
    try azure.list("locations?api-version=2022-12-01").compactMap { location in
      // The others are groups of regions, in which nothing can be created.
      guard location.metadata.regionType != "Logical", let name = location.name.string else { return nil }
      return Choices.Item(name, location.displayName.string ?? "")
    }
  }

  static let sizes = Choices("sizes", needs: ["location"], examples: ["Standard_D2s_v5", "Standard_D4s_v5"]) { azure in
    let location = azure.values["location", default: ""].percentEncoded
    return try azure.list("providers/Microsoft.Compute/locations/\(location)/vmSizes?api-version=2024-07-01").map {
      size in
      Choices.Item(
        size.name.string ?? "", Choices.size(cpus: size.numberOfCores.int, memoryMiB: size.memoryInMB.int))
    }
  }

  /// The versions of a gallery's images have no "v".
  static func image(of cluster: Blueprint) -> String {
    cluster.text("image").replacing("{version}", with: cluster.spec.kubernetesVersion.digits)
  }

  private static let neededActions = [
    "Compute/disks", "Compute/virtualMachines", "Network/loadBalancers", "Network/networkInterfaces",
    "Network/publicIPAddresses",
    "Resources/subscriptions/resourceGroups",
  ].map { "Microsoft.\($0)/write" }

  @Sendable static func permissions(_ azure: Inquiry) throws -> Permissions {
    // A token is also given for a wrong subscription, and to a principal without any role.
    guard try azure.ifFound({ try azure.get("\(azure.subscription)?api-version=2022-12-01") }) != nil else {
      throw Inquiry.Refusal(status: 404, reason: "they have no access to such a subscription", isMeant: true)
    }
    guard let roles = try? azure.list("providers/Microsoft.Authorization/permissions?api-version=2022-04-01") else {
      return .unchecked
    }
    func covers(_ patterns: JSON, _ action: String) -> Bool {
      (patterns.array ?? []).contains { action.lowercased().matches(wildcard: $0.string?.lowercased() ?? "") }
    }
    return .missing(
      neededActions.filter { action in !roles.contains { covers($0.actions, action) && !covers($0.notActions, action) }
      })
  }

  @Sendable static func preflight(_ check: inout Preflight) throws {
    let cluster = check.cluster
    try check.require("location", among: "regions", locations.values)
    try check.require("controlPlaneVMSize", "workerVMSize", among: "sizes", sizes.values)
    try check.require("controlPlaneSubnet", "workerSubnet", among: "subnets of that network") { azure in
      let (group, vnet) = (cluster.text("vnetResourceGroup").percentEncoded, cluster.text("vnet").percentEncoded)
      let path =
        "resourceGroups/\(group)/providers/Microsoft.Network/virtualNetworks/\(vnet)/subnets?api-version=2023-09-01"
      return try azure.ifFound { try azure.list(path).compactMap(\.name.string) } ?? []
    }
    for group in cluster.groups {
      let resources = [
        ("image", image(of: group), group.text("image").contains("/galleries/") ? "2023-07-03" : "2024-07-01"),
        ("identity", group.text("identity"), "2023-01-31"),
      ]
      for (field, id, version) in resources where !id.isEmpty {
        let exists = try check.ask(about: id) { azure in
          try azure.ifFound { try azure.get("\(id)?api-version=\(version)") } != nil
        }
        if exists == false {
          check.add(
            group.problem(field, "Azure has no \(id)", advice: "check the resource ID", code: .notInEnvironment))
        }
      }
    }
    try check.requirePublishedImage()
  }

  /// The provider's defaults (azure/defaults.go).
  @Sendable static func publishedImages(_ azure: Inquiry) throws -> [KubernetesVersion] {
    let location = (azure.values["location"] ?? "").percentEncoded
    let gallery = "communityGalleries/ClusterAPI-f72ceb4f-5159-4c26-a0fe-2ea738f0d019/images/capi-ubun2-2404"
    let images = try azure.ifFound {
      try azure.list("providers/Microsoft.Compute/locations/\(location)/\(gallery)/versions?api-version=2023-07-03")
    }
    return (images ?? []).compactMap { KubernetesVersion("v\($0.name.string ?? "")") }
  }

  static let leftovers = Leftovers("resources in its resource group") { azure, cluster in
    try azure.ifFound { try azure.list("resourceGroups/\(cluster.name)/resources?api-version=2021-04-01") }?.compactMap(
      \.name.string) ?? []
  }
}

extension Inquiry {
  fileprivate func token() throws -> String {
    let form = [
      ("client_id", values["clientID"]), ("client_secret", credentials["clientSecret"]),
      ("grant_type", "client_credentials"), ("scope", "https://management.azure.com/.default"),
    ]
    var request = Request(
      url: "https://login.microsoftonline.com/\(values["tenantID", default: ""].percentEncoded)/oauth2/v2.0/token")
    request.body = form.map { "\($0)=\(($1 ?? "").percentEncoded)" }.joined(separator: "&")
    return try json(request).access_token.string ?? ""
  }

  private static let management = "https://management.azure.com"
  fileprivate var subscription: String { "/subscriptions/\(values["subscriptionID", default: ""].percentEncoded)" }

  /// - Parameter path: starts with a slash.
  fileprivate func get(_ path: String) throws -> JSON {
    try json(Request(url: Self.management + path, headers: ["Authorization: Bearer \(try token())"]))
  }

  /// All pages of what the subscription has at a path.
  fileprivate func list(_ path: String) throws -> [JSON] {
    var items: [JSON] = []
    var next: String? = "\(subscription)/\(path)"
    while let page = try next.map(get) {
      items += page.value.array ?? []
      next = page.nextLink.string.flatMap { link in
        link.firstRange(of: "/subscriptions/").map { String(link[$0.lowerBound...]) }
      }
    }
    return items
  }
}
