internal import CLibcrypto
internal import EaselModel
internal import FoundationEssentials

extension Environment {
  static let gcp = Environment(
    "gcp", "Google Cloud",
    provider: Provider(
      release: "v1.12.0", version: "v1beta1", prefix: "GCP", repository: "kubernetes-sigs/cluster-api-provider-gcp",
      // An empty line: only clusters without a Secret of their own would use it.
      variables: ["GCP_B64ENCODED_CREDENTIALS": "Cg=="], emptyCredentials: ["credentials.json": "\n"]),
    accountFields: [.required("project", "The project's ID", example: "example-project")],
    fields: [
      .required("region", "The region", example: "europe-west3", permanent: true).chosen(from: regions),
      .standard("network", "The VPC network, which is created if it does not exist", "default", permanent: true)
        .chosen(from: networks),
      .required(
        "image", "The image with Kubernetes; {version} stands for v1-35-2",
        example: "projects/example-project/global/images/ubuntu-2404-kube-{version}"
      ).chosen(from: images),
      .standard("controlPlaneInstanceType", "The size of control-plane machines", "n2-standard-2")
        .chosen(from: machineTypes),
      .standard("workerInstanceType", "The size of workers", "n2-standard-2").chosen(from: machineTypes),
      .number("diskGiB", "The size of each machine's disk", 80, in: 20...65_536),
      .sshPublicKey,
    ],
    credentials: Credentials(keys: ["credentials"], file: .gcp, check: permissions),
    cloudProvider: "cloud-provider-gcp",
    notes: ["Machines have no public address: the network needs a Cloud NAT for them to fetch images."]
  ) { cluster in
    func machine(_ type: String) -> JSON {
      [
        "instanceType": cluster[type], "image": .string(cluster.image("image", dot: "-")),
        "rootDeviceSize": cluster.number("diskGiB"),
      ]
    }
    return Infrastructure(
      cluster: [
        "project": cluster["project"], "region": cluster["region"], "network": ["name": cluster["network"]],
        "credentialsRef": ["name": .string(cluster.credentialsSecret), "namespace": .string(Blueprint.namespace)],
      ], controlPlane: machine("controlPlaneInstanceType"), workers: machine("workerInstanceType"),
      node: Node(name: "{{ ds.meta_data.local_hostname.split(\".\")[0] }}"))
  }
}

// MARK: What Google Cloud is asked

private let regions = Choices("regions", examples: ["europe-west3", "us-central1"]) { gcp in
  try gcp.list("regions").compactMap(\.name.string).map { Choices.Item($0) }
}

private let networks = Choices("networks", examples: ["default"]) { gcp in
  try gcp.list("global/networks").compactMap(\.name.string).map { Choices.Item($0) }
}

private let images = Choices("images", examples: ["projects/example-project/global/images/ubuntu-2404-kube-{version}"])
{ gcp in
  let path = "projects/\(gcp.values["project"] ?? "")/global/images"
  return Choices.Item.images(
    try gcp.list("global/images").compactMap(\.name.string).map { "\(path)/\($0)" }, hasDots: false)
}

private let machineTypes = Choices(
  "machine types", needs: ["region"], examples: ["n2-standard-2", "n2-standard-4"]
) { gcp in
  let region = gcp.values["region", default: ""].percentEncoded
  // The zones of a region have nearly the same.
  guard let zone = try gcp.get("regions/\(region)").zones.array?.first?.string?.split(separator: "/").last else {
    return []
  }
  return try gcp.list("zones/\(zone)/machineTypes").map { type in
    Choices.Item(type.name.string ?? "", Choices.size(cpus: type.guestCpus.int, memoryMiB: type.memoryMb.int))
  }
}

/// What Cluster API's provider does in any cluster.
private let neededPermissions = [
  "backendServices.create", "disks.create", "firewalls.create", "globalAddresses.create",
  "globalForwardingRules.create", "healthChecks.create", "instanceGroups.create", "instances.create",
  "instances.delete", "networks.create", "targetTcpProxies.create",
].map { "compute.\($0)" }

@Sendable private func permissions(_ gcp: Inquiry) throws -> Permissions {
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
        .usage, "InvalidCredentials", "signing in to Google Cloud: \(String(cString: problem))",
        advice: "create a new key for the service account")
    }
    return Array(signature[..<size])
  }

  /// In base64 for URLs.
  private func encoded(_ bytes: [UInt8]) -> String {
    Data(bytes).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_").replacing("=", with: "")
  }

  fileprivate func get(_ path: String, _ token: String? = nil) throws -> JSON {
    let project = values["project", default: ""].percentEncoded
    return try json(
      Request(
        url: "https://compute.googleapis.com/compute/v1/projects/\(project)/\(path)",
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
