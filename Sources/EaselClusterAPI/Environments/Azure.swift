internal import EaselModel

extension Environment {
  static let azure = Environment(
    "azure", "Azure",
    provider: Provider(
      release: "v1.26.0", version: "v1beta1", prefix: "Azure",
      repository: "kubernetes-sigs/cluster-api-provider-azure",
      secretSettings: [
        "AZURE_AUTHORITY_HOST", "AZURE_RESOURCE_MANAGER_ENDPOINT", "AZURE_RESOURCE_MANAGER_AUDIENCE",
        "AZURE_SYNC_PERIOD", "AZURE_USER_AGENT_SUFFIX",
      ]),
    accountFields: [
      .required("subscriptionID", "The subscription", example: "00000000-0000-0000-0000-000000000001"),
      .required("tenantID", "The tenant of the service principal", example: "00000000-0000-0000-0000-000000000002"),
      .required("clientID", "The client ID of the service principal", example: "00000000-0000-0000-0000-000000000003"),
    ],
    fields: [
      .required("location", "The region", example: "westeurope", permanent: true).chosen(from: locations),
      .standard("controlPlaneVMSize", "The size of control-plane machines", "Standard_D2s_v5").chosen(from: sizes),
      .standard("workerVMSize", "The size of workers", "Standard_D2s_v5").chosen(from: sizes),
      .number("diskGiB", "The size of each machine's disk", 128, in: 30...4095),
      .sshPublicKey,
    ],
    credentials: Credentials(
      keys: ["clientSecret"], file: .azure,
      check: { azure in
        _ = try azure.token()
        return .unchecked
      }),
    cloudProvider: "cloud-provider-azure"
  ) { cluster in
    /// The cloud provider reads it. The infrastructure provider writes it into a Secret beside each machine template.
    func cloudConfiguration(_ role: Machine.Role, _ template: String) -> [JSON] {
      let key = role == .controlPlane ? "control-plane-azure.json" : "worker-node-azure.json"
      return [
        [
          "path": "/etc/kubernetes/azure.json", "owner": "root:root", "permissions": "0644",
          "contentFrom": ["secret": ["name": "\(template)-azure-json", "key": .string(key)]],
        ]
      ]
    }
    func machine(_ size: String) -> JSON {
      [
        "vmSize": cluster[size],
        "osDisk": [
          "osType": "Linux", "diskSizeGB": cluster.number("diskGiB"),
          "managedDisk": ["storageAccountType": "Premium_LRS"],
        ],
      ]
    }
    var identity = cluster.object(
      "infrastructure.cluster.x-k8s.io/v1beta1", "AzureClusterIdentity", cluster.name,
      spec: [
        "type": "ServicePrincipal", "tenantID": cluster["tenantID"], "clientID": cluster["clientID"],
        "clientSecret": ["name": .string(cluster.credentialsSecret), "namespace": .string(Blueprint.namespace)],
        "allowedNamespaces": ["list": [.string(Blueprint.namespace)]],
      ])
    identity.metadata.labels["clusterctl.cluster.x-k8s.io/move-hierarchy"] = "true"
    return Infrastructure(
      cluster: [
        "location": cluster["location"], "subscriptionID": cluster["subscriptionID"],
        "resourceGroup": .string(cluster.name),
        "identityRef": [
          "apiVersion": identity.apiVersion, "kind": identity.kind, "name": identity.metadata.name,
          "namespace": identity.metadata.namespace,
        ],
        "networkSpec": [
          "vnet": ["name": "\(cluster.name)-vnet"],
          "subnets": [
            ["name": "control-plane-subnet", "role": "control-plane"],
            ["name": "node-subnet", "role": "node", "natGateway": ["name": "node-natgateway"]],
          ],
        ],
      ], controlPlane: machine("controlPlaneVMSize"), workers: machine("workerVMSize"), others: [identity],
      node: Node(name: "{{ ds.meta_data[\"local_hostname\"] }}", files: cloudConfiguration))
  }
}

// MARK: What Azure is asked

private let locations = Choices("regions", examples: ["northeurope", "westeurope", "westus3"]) { azure in
  try azure.list("locations?api-version=2022-12-01").compactMap { location in
    // The others are groups of regions, in which nothing can be created.
    guard location.metadata.regionType != "Logical", let name = location.name.string else { return nil }
    return Choices.Item(name, location.displayName.string ?? "")
  }
}

private let sizes = Choices("sizes", needs: ["location"], examples: ["Standard_D2s_v5", "Standard_D4s_v5"]) { azure in
  let location = azure.values["location", default: ""].percentEncoded
  return try azure.list("providers/Microsoft.Compute/locations/\(location)/vmSizes?api-version=2024-07-01").map {
    size in
    Choices.Item(
      size.name.string ?? "", Choices.size(cpus: size.numberOfCores.int, memoryMiB: size.memoryInMB.int))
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

  /// What the subscription has at a path.
  fileprivate func list(_ path: String) throws -> [JSON] {
    let subscription = values["subscriptionID", default: ""].percentEncoded
    var request = Request(url: "https://management.azure.com/subscriptions/\(subscription)/\(path)")
    request.headers = ["Authorization: Bearer \(try token())"]
    return try json(request).value.array ?? []
  }
}
