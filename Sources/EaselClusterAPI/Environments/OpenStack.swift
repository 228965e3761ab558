internal import EaselModel

extension Environment {
  static let openstack = Environment(
    "openstack", "OpenStack",
    provider: Provider(
      release: "v0.14.7", version: "v1beta1", prefix: "OpenStack",
      repository: "kubernetes-sigs/cluster-api-provider-openstack",
      needs: [
        ProviderRelease(
          name: "openstack-resource-controller", repository: "k-orc/openstack-resource-controller", version: "v2.4.0",
          file: "install.yaml", definition: "images.openstack.k-orc.cloud")
      ]),
    accountFields: [.standard("cloud", "The name of the cloud in clouds.yaml", "openstack")],
    fields: [
      .required("externalNetwork", "The network with floating IP addresses", example: "public", permanent: true)
        .chosen(from: externalNetworks),
      .required(
        "image", "The image with Kubernetes; {version} stands for v1.35.2", example: "ubuntu-2404-kube-{version}"
      ).chosen(from: images),
      .required("controlPlaneFlavor", "The flavor of control-plane machines", example: "m1.medium").chosen(
        from: flavors),
      .required("workerFlavor", "The flavor of workers", example: "m1.medium").chosen(from: flavors),
      .standard("subnetCIDR", "The network that is created for the machines", "10.6.0.0/24", permanent: true),
      .optional("dnsServer", "The machines' name server (default: OpenStack's own)"),
      .sshPublicKey,
    ],
    credentials: Credentials(
      keys: ["clouds.yaml"], file: .openstack,
      check: { openstack in
        _ = try openstack.token()
        return .unchecked
      }),
    cloudProvider: "cloud-provider-openstack",
    notes: [
      "The provider needs openstack-resource-controller beside it: add it to the profile's network layer too.",
      "The API servers' load balancer needs Octavia.",
    ]
  ) { cluster in
    func machine(_ flavor: String) -> JSON {
      ["flavor": cluster[flavor], "image": ["filter": ["name": .string(cluster.image("image"))]]]
    }
    return Infrastructure(
      cluster: [
        "identityRef": ["type": "Secret", "name": .string(cluster.credentialsSecret), "cloudName": cluster["cloud"]],
        "externalNetwork": ["filter": ["name": cluster["externalNetwork"]]],
        "managedSubnets": [
          [
            "cidr": cluster["subnetCIDR"],
            "dnsNameservers": cluster["dnsServer"] == .null ? .null : [cluster["dnsServer"]],
          ]
        ],
        "managedSecurityGroups": ["allowAllInClusterTraffic": true], "apiServerLoadBalancer": ["enabled": true],
      ], controlPlane: machine("controlPlaneFlavor"), workers: machine("workerFlavor"),
      node: Node(
        name: "{{ local_hostname }}",
        kubeletArguments: ["cloud-provider": "external", "provider-id": "openstack:///{{ instance_id }}"]))
  }
}

// MARK: What OpenStack is asked

private let externalNetworks = Choices("external networks", examples: ["public"]) { openstack in
  try openstack.call("network", "v2.0", "networks?router:external=true").networks.array?.compactMap(\.name.string)
    .map { Choices.Item($0) } ?? []
}

private let images = Choices("images", examples: ["ubuntu-2404-kube-{version}"]) { openstack in
  Choices.Item.images(
    try openstack.call("image", "v2", "images?limit=1000").images.array?.compactMap(\.name.string) ?? [])
}

private let flavors = Choices("flavors", examples: ["m1.large", "m1.medium", "m1.small"]) { openstack in
  try openstack.call("compute", "", "flavors/detail").flavors.array?.map {
    Choices.Item($0.name.string ?? "", Choices.size(cpus: $0.vcpus.int, memoryMiB: $0.ram.int))
  } ?? []
}

extension Inquiry {
  private func cloud() throws -> JSON {
    try JSON(parsing: Array((credentials["clouds.yaml"] ?? "").utf8)).clouds[values["cloud"] ?? ""]
  }

  private func ask(_ request: Request) throws -> Answer {
    var request = request
    request.isInsecure = try cloud().verify == false
    return try send(request)
  }

  /// Asks Keystone for a token; its answer lists the addresses of all other services.
  fileprivate func token() throws -> Answer {
    let auth = try cloud().auth
    guard var url = auth.auth_url.string else {
      throw EaselError(.usage, "InvalidCredentials", "the cloud has no auth_url", advice: "complete clouds.yaml")
    }
    while url.hasSuffix("/") { url.removeLast() }
    if !url.hasSuffix("/v3") { url += "/v3" }
    let body = try KeystoneRequest.body(auth: auth)
    return try ask(
      Request(
        url: "\(url)/auth/tokens", headers: ["Content-Type: application/json"], body: (["auth": body] as JSON).text))
  }

  /// - Parameter version: the part of the path that some clouds have in their catalog, and others do not.
  fileprivate func call(_ service: String, _ version: String, _ path: String) throws -> JSON {
    let token = try token()
    let region = try cloud().region_name
    let endpoints = token.json.token.catalog.array?.first { $0.type.string == service }?.endpoints.array ?? []
    guard
      var url = endpoints.first(where: {
        $0.interface == "public" && (region == .null || $0.region == region)
      })?.url.string
    else {
      throw EaselError(
        .failed, "NoChoices", "OpenStack's catalog has no \(service) service for this account",
        advice: "clouds.yaml must name a project")
    }
    while url.hasSuffix("/") { url.removeLast() }
    if !version.isEmpty, !url.hasSuffix("/\(version)") { url += "/\(version)" }
    return try ask(
      Request(url: "\(url)/\(path)", headers: ["X-Auth-Token: \(token.headers["x-subject-token"] ?? "")"])
    ).json
  }
}
