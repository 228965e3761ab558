internal import EaselModel

extension Environment {
  static let openstack = Environment(
    "openstack", "OpenStack",
    provider: Provider(
      version: "v1beta1", prefix: "OpenStack", namespace: "capo-system",
      repository: "kubernetes-sigs/cluster-api-provider-openstack",
      needs: [
        ProviderRelease(
          name: "openstack-resource-controller", repository: "k-orc/openstack-resource-controller",
          file: "install.yaml", definition: "images.openstack.k-orc.cloud")
      ], moves: MoveBehavior()),
    accountFields: [.standard("cloud", "The name of the cloud in clouds.yaml", "openstack")],
    fields: [
      .required(
        "externalNetwork", "The network with floating IP addresses, or none", example: "public", permanent: true
      )
      .chosen(from: OpenStackAPI.externalNetworks),
      .required(
        "image", "The image with Kubernetes; {version} stands for v1.35.2", example: "ubuntu-2404-kube-{version}"
      ).chosen(from: OpenStackAPI.images).image,
      .required("controlPlaneFlavor", "The flavor of control-plane machines", example: "m1.medium").chosen(
        from: OpenStackAPI.flavors),
      .required("workerFlavor", "The flavor of workers", example: "m1.medium").chosen(from: OpenStackAPI.flavors)
        .perPool,
      .standard("subnetCIDR", "The network that is created for the machines", "10.6.0.0/24", permanent: true),
      .optional("dnsServer", "The machines' name server (default: OpenStack's own)"),
      .sshPublicKey, .zone, .controlPlaneZones,
      .extra("network", "An existing network for the machines (default: a new one)", permanent: true),
      .extra("subnet", "Its subnet, if it has several", permanent: true),
      .extra(
        "loadBalancer", "With none, the control planes share controlPlaneAddress (default: octavia)",
        .choice(["octavia", "none"]), permanent: true),
      .extra(
        "controlPlaneAddress",
        "Without a load balancer: a free address in the existing network, for kube-vip",
        .address, permanent: true),
      .extra("bootVolumeGiB", "Boot from a volume of this size (default: the flavor's disk)", .number(10...65_536))
        .perPool,
      .extra("bootVolumeType", "Its type").perPool,
    ],
    credentials: Credentials(
      keys: ["clouds.yaml"], file: .openstack,
      check: OpenStackAPI.permissions, expiry: OpenStackAPI.expiry),
    cloudProvider: "cloud-provider-openstack",
    notes: ["The cloud needs an image with Kubernetes, Cinder for volumes, and Octavia unless loadBalancer is none."],
    addOns: [
      CloudAddOn("cloud-provider-openstack", configuration: cloudConfiguration), CloudAddOn("calico"),
      CloudAddOn("openstack-cinder-csi", configuration: cloudConfiguration),
    ], rules: openStackRules,
    // The provider releases a floating address with its machine, and only an administrator can allocate the same one again.
    endpointDiesWithMachine: { !$0.usesOctavia && !$0.has("controlPlaneAddress") }, preflight: OpenStackAPI.preflight,
    leftovers: OpenStackAPI.leftovers, machineQueries: OpenStackAPI.machineQueries
  ) { cluster in
    func named(_ field: String) -> JSON { cluster.has(field) ? ["filter": ["name": cluster[field]]] : .null }
    func machine(_ flavor: String) -> JSON {
      [
        "flavor": cluster[flavor], "image": ["filter": ["name": .string(cluster.image("image"))]],
        "rootVolume": ["sizeGiB": cluster.number("bootVolumeGiB"), "type": cluster["bootVolumeType"]],
      ]
    }
    var spec: JSON = [
      "identityRef": ["type": "Secret", "name": .string(cluster.credentialsSecret), "cloudName": cluster["cloud"]],
      "managedSecurityGroups": ["allowAllInClusterTraffic": true], "network": named("network"),
      "subnets": cluster.has("subnet") ? [named("subnet")] : .null,
      "controlPlaneAvailabilityZones": cluster.strings("controlPlaneZones"),
    ]
    if cluster.usesOctavia { spec.apiServerLoadBalancer = ["enabled": true] }
    if !cluster.has("network") {
      spec.managedSubnets = [["cidr": cluster["subnetCIDR"], "dnsNameservers": cluster.strings("dnsServer")]]
    }
    if cluster.hasExternalNetwork {
      spec.externalNetwork = named("externalNetwork")
    } else {
      (spec.disableExternalNetwork, spec.disableAPIServerFloatingIP) = (true, true)
    }
    var controlPlane = machine("controlPlaneFlavor")
    var node = Node(
      name: "{{ local_hostname }}",
      kubeletArguments: ["cloud-provider": "external", "provider-id": "openstack:///{{ instance_id }}"])
    if case let address = cluster["controlPlaneAddress"], address != .null {
      (spec.disableAPIServerFloatingIP, spec.apiServerFixedIP) = (true, address)
      controlPlane.ports = [["allowedAddressPairs": [["ipAddress": address]]]]
      node.shareAddress(of: cluster)
    }
    return Infrastructure(cluster: spec, controlPlane: controlPlane, workers: machine("workerFlavor"), node: node)
  }
}

extension Blueprint {
  var usesOctavia: Bool { text("loadBalancer") != "none" }
  var hasExternalNetwork: Bool { text("externalNetwork") != "none" }
}

@Sendable private func openStackRules(_ cluster: Blueprint) -> [EaselError] {
  var problems =
    cluster.require("network", with: "subnet") + cluster.require("network", with: "controlPlaneAddress")
    + cluster.groups.flatMap { $0.require("bootVolumeGiB", with: "bootVolumeType") }.prefix(1)
  if cluster.has("controlPlaneAddress"), cluster.usesOctavia {
    problems.append(
      cluster.problem(
        "controlPlaneAddress", "the load balancer has the API servers' address", advice: "add --set loadBalancer=none"))
  }
  if !cluster.hasExternalNetwork, cluster.usesOctavia, !cluster.has("network") {
    problems.append(
      cluster.problem(
        "network", "without an external network, nothing could reach the API servers",
        advice: "use --set network=VALUE",
        code: .missingValue))
  }
  return problems
}

@Sendable private func cloudConfiguration(_ cluster: Blueprint, _ credentials: [String: String]) throws -> [JSON] {
  let cloud = try OpenStackAPI.cloud(cluster.values, credentials)
  let auth = try KeystoneRequest.explicit(auth: cloud.auth)
  func value(_ name: String) -> String? { auth[name].string }
  let global = CloudAddOn.section(
    "Global", nil,
    [
      "auth-url": value("auth_url"), "user-id": value("user_id"), "username": value("username"),
      "password": value("password"),
      "user-domain-id": value("user_domain_id"), "user-domain-name": value("user_domain_name"),
      "tenant-id": value("project_id"),
      "tenant-name": value("project_name"), "tenant-domain-id": value("project_domain_id"),
      "tenant-domain-name": value("project_domain_name"),
      "application-credential-id": value("application_credential_id"),
      "application-credential-name": value("application_credential_name"),
      "application-credential-secret": value("application_credential_secret"), "region": cloud.region_name.string,
      "os-endpoint-type": OpenStackAPI.interface(of: cloud), "tls-insecure": cloud.verify == false ? "true" : nil,
      "ca-file": credentials["cacert"].map { _ in "/etc/config/cacert" },
    ])
  let balancer = CloudAddOn.section(
    "LoadBalancer", nil, ["enabled": "\(cluster.usesOctavia)", "internal-lb": "\(!cluster.hasExternalNetwork)"])
  return [
    CloudAddOn.secret("easel-openstack", ["cloud.conf": global + balancer, "cacert": credentials["cacert"] ?? ""])
  ]
}
