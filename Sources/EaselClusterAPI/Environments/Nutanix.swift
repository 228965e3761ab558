internal import EaselModel

extension Environment {
  static let nutanix = Environment(
    "nutanix", "Nutanix",
    provider: Provider(
      version: "v1beta1", prefix: "Nutanix", namespace: "capx-system",
      repository: "nutanix-cloud-native/cluster-api-provider-nutanix",
      variables: ["NUTANIX_ENDPOINT": "", "NUTANIX_USER": "", "NUTANIX_PASSWORD": ""],
      emptyCredentials: [
        "credentials": #"[{"type":"basic_auth","data":{"prismCentral":{"username":"","password":""}}}]"#
      ], moves: MoveBehavior()),
    accountFields: [
      .required("prismCentral", "The name or address of Prism Central", example: "prism.example.com").of(.host),
      .choice("certificate", "Whether Prism Central needs a certificate of a known authority", ["verify", "ignore"]),
      .authority,
    ],
    fields: [
      .controlPlaneAddress,
      .required("prismElement", "The Prism Element cluster of the machines", example: "PE1").chosen(
        from: NutanixAPI.clusters
      ).perPool,
      .required("subnet", "The subnet of the machines", example: "vlan0").chosen(from: NutanixAPI.subnets).perPool,
      .required(
        "image", "The image with Kubernetes; {version} stands for v1.35.2", example: "ubuntu-2404-kube-{version}"
      ).chosen(from: NutanixAPI.images).image,
      .number("cpus", "Processors of each machine", 2, in: 1...256).perPool,
      .number("memoryGiB", "Memory of each machine", 8, in: 2...4096).perPool,
      .number("diskGiB", "The size of each machine's disk", 60, in: 20...65_536).perPool,
      .sshPublicKey, .extra("bootType", "How the image boots (default: uefi)", .choice(["uefi", "legacy"])).perPool,
      .extra("storageContainer", "The storage container of volumes (default: SelfServiceContainer)", permanent: true),
    ],
    credentials: Credentials(
      keys: ["credentials"], file: .nutanix,
      check: NutanixAPI.permissions),
    cloudProvider: "cloud-provider-nutanix",
    notes: [
      "Prism Central and Prism Element must be 7.5 or newer, with an image with Kubernetes.",
      "The subnet must assign addresses.",
    ],
    addOns: [
      CloudAddOn("cloud-provider-nutanix", configuration: cloudConfiguration), CloudAddOn("calico"),
      CloudAddOn("nutanix-csi", configuration: storageConfiguration),
    ], rules: processorRules, preflight: NutanixAPI.preflight, leftovers: NutanixAPI.leftovers
  ) { cluster in
    let machine: JSON = [
      "vcpuSockets": cluster.number("cpus"), "vcpusPerSocket": 1, "memorySize": "\(cluster.text("memoryGiB"))Gi",
      "systemDiskSize": "\(cluster.text("diskGiB"))Gi",
      "bootType": cluster.has("bootType") ? cluster["bootType"] : "uefi",
      "image": ["type": "name", "name": .string(cluster.image("image"))],
      "cluster": ["type": "name", "name": cluster["prismElement"]],
      "subnet": [["type": "name", "name": cluster["subnet"]]],
    ]
    var node = Node(name: "{{ ds.meta_data.hostname }}")
    node.shareAddress(of: cluster)
    return Infrastructure(
      cluster: [
        "controlPlaneEndpoint": ["host": cluster["controlPlaneAddress"], "port": 6443],
        "prismCentral": prismCentral(cluster, ["kind": "Secret", "name": .string(cluster.credentialsSecret)]),
      ], controlPlane: machine, workers: machine, node: node)
  }
}

@Sendable private func processorRules(_ cluster: Blueprint) -> [EaselError] {
  guard cluster.number("cpus") == 1 else { return [] }
  return [
    cluster.problem(
      "cpus", "kubeadm needs two processors on a control plane", advice: "for a pool alone, use --set POOL.cpus=1")
  ]
}

private func prismCentral(_ cluster: Blueprint, _ secret: JSON) -> JSON {
  let server = NutanixAPI.server(cluster.values)
  return [
    "address": .string(server.host), "port": .int(server.port),
    "insecure": cluster.text("certificate") == "ignore" ? true : .null,
    "additionalTrustBundle": cluster.has("ca") ? ["kind": "String", "data": cluster["ca"]] : .null,
    "credentialRef": secret,
  ]
}

@Sendable private func cloudConfiguration(_ cluster: Blueprint, _ credentials: [String: String]) -> [JSON] {
  let config: JSON = [
    "prismCentral": prismCentral(cluster, ["kind": "secret", "name": "easel-nutanix", "namespace": "kube-system"]),
    "topologyDiscovery": ["type": "Prism"],
    // kube-vip's address must not become a node's.
    "ignoredNodeIPs": [cluster["controlPlaneAddress"]],
  ]
  return [
    CloudAddOn.secret("easel-nutanix", ["credentials": credentials["credentials"] ?? ""]),
    CloudAddOn.configMap("easel-nutanix", ["nutanix_config.json": config.withoutNulls.text]),
  ]
}

@Sendable private func storageConfiguration(_ cluster: Blueprint, _ credentials: [String: String]) throws -> [JSON] {
  let server = NutanixAPI.server(cluster.values)
  let secret = CloudAddOn.secret(
    "ntnx-pc-secret", in: "ntnx-system", ["key": "\(server.host):\(server.port):\(try NutanixAPI.login(credentials))"])
  var parameters: JSON = [
    "storageType": "NutanixVolumes", "hypervisorAttached": "ENABLED", "csi.storage.k8s.io/fstype": "ext4",
    "storageContainer": cluster.has("storageContainer") ? cluster["storageContainer"] : "SelfServiceContainer",
  ]
  for use in ["provisioner", "node-publish", "controller-expand"] {
    for field in ["name", "namespace"] {
      parameters["csi.storage.k8s.io/\(use)-secret-\(field)"] = secret.metadata[field]
    }
  }
  let storageClass: JSON = [
    "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass",
    "metadata": ["name": "nutanix", "annotations": ["storageclass.kubernetes.io/is-default-class": "true"]],
    "provisioner": "csi.nutanix.com", "parameters": parameters, "allowVolumeExpansion": true,
    "volumeBindingMode": "WaitForFirstConsumer",
  ]
  return [secret, storageClass]
}
