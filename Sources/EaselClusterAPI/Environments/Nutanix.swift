internal import EaselModel

extension Environment {
  static let nutanix = Environment(
    "nutanix", "Nutanix",
    provider: Provider(
      release: "v1.10.3", version: "v1beta1", prefix: "Nutanix",
      repository: "nutanix-cloud-native/cluster-api-provider-nutanix",
      variables: ["NUTANIX_ENDPOINT": "", "NUTANIX_USER": "", "NUTANIX_PASSWORD": ""],
      emptyCredentials: [
        "credentials": #"[{"type":"basic_auth","data":{"prismCentral":{"username":"","password":""}}}]"#
      ]),
    accountFields: [
      .required("prismCentral", "The name or address of Prism Central", example: "prism.example.com"),
      .choice("certificate", "Whether Prism Central needs a certificate of a known authority", ["verify", "ignore"]),
    ],
    fields: [
      .controlPlaneAddress,
      .required("prismElement", "The Prism Element cluster of the machines", example: "PE1").chosen(from: clusters),
      .required("subnet", "The subnet of the machines", example: "vlan0").chosen(from: subnets),
      .required(
        "image", "The image with Kubernetes; {version} stands for v1.35.2", example: "ubuntu-2404-kube-{version}"
      ).chosen(from: images),
      .number("cpus", "Processors of each machine", 2, in: 1...256),
      .number("memoryGiB", "Memory of each machine", 8, in: 2...4096),
      .number("diskGiB", "The size of each machine's disk", 60, in: 20...65_536),
      .sshPublicKey,
    ],
    credentials: Credentials(
      keys: ["credentials"], file: .nutanix,
      check: { nutanix in
        _ = try nutanix.call("users/me")
        return .unchecked
      }),
    cloudProvider: "cloud-provider-nutanix"
  ) { cluster in
    let machine: JSON = [
      "vcpuSockets": cluster.number("cpus"), "vcpusPerSocket": 1, "memorySize": "\(cluster.text("memoryGiB"))Gi",
      "systemDiskSize": "\(cluster.text("diskGiB"))Gi", "bootType": "uefi",
      "image": ["type": "name", "name": .string(cluster.image("image"))],
      "cluster": ["type": "name", "name": cluster["prismElement"]],
      "subnet": [["type": "name", "name": cluster["subnet"]]],
    ]
    var node = Node(name: "{{ ds.meta_data.hostname }}")
    node.shareAddress(cluster.text("controlPlaneAddress"))
    return Infrastructure(
      cluster: [
        "controlPlaneEndpoint": ["host": cluster["controlPlaneAddress"], "port": 6443],
        "prismCentral": [
          "address": cluster["prismCentral"], "port": 9440,
          "insecure": ignoresCertificate(cluster.text("certificate")) ? true : .null,
          "credentialRef": ["kind": "Secret", "name": .string(cluster.credentialsSecret)],
        ],
      ], controlPlane: machine, workers: machine, node: node)
  }
}

private func ignoresCertificate(_ value: String?) -> Bool { value == "ignore" }

// MARK: What Prism Central is asked

private let clusters = Choices("clusters", examples: ["PE1", "PE2"]) { nutanix in
  // Prism Central lists itself too, which runs no machines.
  try nutanix.list("cluster").filter {
    $0.status.resources.config.service_list.array?.contains("PRISM_CENTRAL") != true
  }.compactMap(\.status.name.string).map { Choices.Item($0) }
}

private let subnets = Choices("subnets", examples: ["vlan0", "vlan1"]) { nutanix in
  try nutanix.list("subnet").compactMap(\.status.name.string).map { Choices.Item($0) }
}

private let images = Choices("images", examples: ["ubuntu-2404-kube-{version}"]) { nutanix in
  Choices.Item.images(try nutanix.list("image").compactMap(\.status.name.string))
}

extension Inquiry {
  /// - Parameter body: sent by POST.
  fileprivate func call(_ path: String, _ body: JSON? = nil) throws -> JSON {
    var request = Request(url: "https://\(values["prismCentral"] ?? ""):9440/api/nutanix/v3/\(path)")
    let login = try JSON(parsing: Array((credentials["credentials"] ?? "").utf8)).array?.first?.data.prismCentral
    request.login = "\(login?.username.string ?? ""):\(login?.password.string ?? "")"
    request.isInsecure = ignoresCertificate(values["certificate"])
    if let body { (request.body, request.headers) = (body.text, ["Content-Type: application/json"]) }
    return try json(request)
  }

  fileprivate func list(_ kind: String) throws -> [JSON] {
    try call("\(kind)s/list", ["kind": .string(kind), "length": 500]).entities.array ?? []
  }
}
