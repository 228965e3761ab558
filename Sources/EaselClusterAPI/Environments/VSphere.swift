internal import EaselModel

extension Environment {
  static let vsphere = Environment(
    "vsphere", "VMware vSphere",
    provider: Provider(
      version: "v1beta2", prefix: "VSphere", namespace: "capv-system",
      repository: "kubernetes-sigs/cluster-api-provider-vsphere",
      variables: ["VSPHERE_USERNAME": "", "VSPHERE_PASSWORD": ""],
      emptyCredentials: ["credentials.yaml": "username: ''\npassword: ''"],
      reportsCapacity: false,
      moves: MoveBehavior(acknowledgingKinds: ["VSphereCluster", "VSphereMachine", "VSphereVM"])),
    accountFields: [
      .required("server", "The vCenter's name or address", example: "vcenter.example.com").of(.host),
      .optional(
        "thumbprint",
        "The SHA-256 or SHA-1 thumbprint of its certificate (default: it must be signed by a known authority)"
      ).of(.thumbprint), .authority,
    ],
    fields: [
      .controlPlaneAddress,
      .required("datacenter", "The datacenter", example: "DC0", permanent: true)
        .chosen(from: VSphereAPI.inventory("datacenters", of: "Datacenter", examples: ["DC0"])),
      .required("datastore", "The datastore of the machines' disks", example: "LocalDS_0")
        .chosen(from: VSphereAPI.inventory("datastores", of: "Datastore", examples: ["LocalDS_0", "LocalDS_1"]))
        .perPool,
      .required("resourcePool", "The resource pool", example: "DC0_C0/Resources")
        .chosen(from: VSphereAPI.inventory("resource pools", of: "ResourcePool", examples: ["DC0_C0/Resources"]))
        .perPool,
      .required("network", "The port group or network", example: "VM Network")
        .chosen(from: VSphereAPI.inventory("networks", of: "Network", examples: ["DVPG0", "VM Network"])).perPool,
      .required(
        "template", "The virtual machine template with Kubernetes; {version} stands for v1.35.2",
        example: "ubuntu-2404-kube-{version}"
      ).chosen(from: VSphereAPI.inventory("templates", of: "VirtualMachine", examples: ["ubuntu-2404-kube-{version}"]))
        .image,
      .optional("folder", "The folder of the machines (default: the datacenter's own)")
        .chosen(from: VSphereAPI.inventory("folders", of: "Folder", examples: ["kubernetes"])),
      .number("cpus", "Processors of each machine", 2, in: 2...256).perPool,
      .number("memoryMiB", "Memory of each machine", 8192, in: 2048...4_194_304).perPool,
      .number("diskGiB", "The size of each machine's disk", 40, in: 20...65_536).perPool,
      .sshPublicKey,
      .extra(
        "cloneMode", "A linked clone starts sooner, but keeps the size of the template's disk (default: fullClone)",
        .choice(["fullClone", "linkedClone"])),
      .extra("addresses", "Static addresses of the machines, such as 192.0.2.20-192.0.2.60 (default: DHCP)", .list),
      .extra("gateway", "Their gateway with the prefix length, such as 192.0.2.1/24", permanent: true),
      .extra("dnsServers", "Their name servers", .list),
    ],
    credentials: Credentials(
      keys: ["username", "password"], file: .vsphere,
      check: VSphereAPI.permissions),
    cloudProvider: "cloud-provider-vsphere",
    notes: [
      "vCenter needs a template with Kubernetes, and the network DHCP unless addresses is set.",
      "The user name needs its domain, such as easel@vsphere.local.",
    ],
    addOns: [
      CloudAddOn("cloud-provider-vsphere", configuration: cloudConfiguration), CloudAddOn("calico"),
      CloudAddOn("vsphere-csi", configuration: storageConfiguration),
    ], rules: addressRules, preflight: VSphereAPI.preflight, leftovers: VSphereAPI.leftovers
  ) { cluster in
    let isFirstRevision = cluster.machineRevision < 2
    let pool = addressPool(cluster)
    var device: JSON = [
      "networkName": cluster["network"], "dhcp4": .bool(pool == nil), "nameservers": cluster.strings("dnsServers"),
    ]
    if let pool {
      device.addressesFromPools = [
        ["apiGroup": "ipam.cluster.x-k8s.io", "kind": pool.kind, "name": pool.metadata.name]
      ]
    }
    var machine: JSON = [
      "server": cluster["server"], "datacenter": cluster["datacenter"],
      "datastore": cluster["datastore"], "resourcePool": cluster["resourcePool"], "folder": cluster["folder"],
      "template": .string(cluster.image("template")), "powerOffMode": "trySoft", "network": ["devices": [device]],
      "numCPUs": cluster.number("cpus"), "memoryMiB": cluster.number("memoryMiB"),
      "diskGiB": cluster.number("diskGiB"),
    ]
    machine.cloneMode = cluster.has("cloneMode") ? cluster["cloneMode"] : isFirstRevision ? "linkedClone" : "fullClone"
    // A machine's own thumbprint can never be changed. Without one, it follows the cluster's.
    for field in isFirstRevision ? ["server", "thumbprint"] : [] {
      if let value = cluster.account.values[field], !value.isEmpty { machine[field] = .string(value) }
    }
    var node = Node(name: "{{ local_hostname }}")
    node.shareAddress(of: cluster)
    return Infrastructure(
      cluster: [
        "server": cluster["server"], "thumbprint": cluster["thumbprint"],
        "controlPlaneEndpoint": ["host": cluster["controlPlaneAddress"], "port": 6443],
        "identityRef": ["kind": "Secret", "name": .string(cluster.credentialsSecret)],
      ], controlPlane: machine, workers: machine, others: [pool].compactMap(\.self), node: node,
      releases: pool == nil ? [] : [.ipam])
  }
}

// MARK: Static addresses

private func addressPool(_ cluster: Blueprint) -> JSON? {
  guard let network = CIDR.canonical(of: cluster.text("gateway")) else { return nil }
  var pool = cluster.object(
    "ipam.cluster.x-k8s.io/v1alpha2", "InClusterIPPool", cluster.name,
    spec: [
      "addresses": cluster.strings("addresses"), "prefix": .int(network.length),
      "gateway": .string(String(cluster.text("gateway").prefix { $0 != "/" })),
      "excludedAddresses": [cluster["controlPlaneAddress"]],
    ])
  // A move deletes it right after its addresses, which the webhook's cache can still have.
  pool.metadata.annotations = ["ipam.cluster.x-k8s.io/skip-validate-delete-webhook": ""]
  return pool
}

@Sendable private func addressRules(_ cluster: Blueprint) -> [EaselError] {
  let missing =
    cluster.require("gateway", "dnsServers", with: "addresses") + cluster.require("addresses", with: "gateway")
  guard missing.isEmpty, cluster.has("addresses") else { return missing }
  guard let network = CIDR.canonical(of: cluster.text("gateway")) else {
    return [cluster.problem("gateway", "it is not an address with a prefix length", advice: "write 192.0.2.1/24")]
  }
  var count = 0
  for entry in cluster.list("addresses") {
    let bounds = entry.split(separator: "-", omittingEmptySubsequences: false).map { IPAddress(String($0)) }
    guard bounds.count <= 2, let first = bounds[0], let last = bounds[bounds.count - 1], first.bits <= last.bits,
      network.contains(first), network.contains(last)
    else {
      return [
        cluster.problem(
          "addresses", "\"\(entry)\" is not an address or a range in \(network)", advice: "write FIRST-LAST")
      ]
    }
    count += Int(min(last.bits - first.bits, 1 << 20)) + 1
  }
  let needed = ClusterResource.Spec(cluster.spec).nodeCounts.upperBound + 1
  guard count < needed else { return [] }
  return [
    cluster.problem(
      "addresses", "there are \(count), and the machines need \(needed) while one is replaced", advice: "add addresses")
  ]
}

// MARK: Add-ons

@Sendable private func cloudConfiguration(_ cluster: Blueprint, _ credentials: [String: String]) -> [JSON] {
  let (host, port) = cluster.text("server").hostAndPort(or: 443)
  let config: JSON = [
    "global": [
      "port": .int(port), "thumbprint": cluster["thumbprint"], "secretName": "easel-vsphere",
      "secretNamespace": "kube-system",
    ],
    "vcenter": [host: ["server": .string(host), "datacenters": [cluster["datacenter"]]]],
    // kube-vip's address must not become a node's.
    "nodes": [
      "excludeInternalNetworkSubnetCidr": "\(cluster.text("controlPlaneAddress"))/32",
      "excludeExternalNetworkSubnetCidr": "\(cluster.text("controlPlaneAddress"))/32",
    ],
  ]
  return [
    CloudAddOn.secret(
      "easel-vsphere",
      ["\(host).username": credentials["username"] ?? "", "\(host).password": credentials["password"] ?? ""]),
    // The chart fixes this name.
    CloudAddOn.configMap("cloud-config", ["vsphere.conf": config.withoutNulls.text]),
  ]
}

@Sendable private func storageConfiguration(_ cluster: Blueprint, _ credentials: [String: String]) throws -> [JSON] {
  guard credentials["username"]?.contains(where: { $0 == "@" || $0 == "\\" }) == true else {
    throw EaselError(
      .refused, .invalidCredentials, "vSphere's CSI driver refuses a user name without its domain",
      advice: "add the account again with a name such as easel@vsphere.local")
  }
  let (host, port) = cluster.text("server").hostAndPort(or: 443)
  // Without a cluster-id, the driver generates a unique one.
  let config =
    CloudAddOn.section("Global", nil, ["thumbprint": cluster.text("thumbprint")])
    + CloudAddOn.section(
      "VirtualCenter", host,
      [
        "port": "\(port)", "user": credentials["username"], "password": credentials["password"],
        "datacenters": cluster.text("datacenter"), "thumbprint": cluster.text("thumbprint"),
      ])
  return [CloudAddOn.secret("vsphere-config-secret", in: "vmware-system-csi", ["csi-vsphere.conf": config])]
}
