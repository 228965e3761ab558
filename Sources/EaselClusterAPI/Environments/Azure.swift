internal import EaselModel

extension Environment {
  static let azure = Environment(
    "azure", "Azure",
    provider: Provider(
      version: "v1beta1", prefix: "Azure", namespace: "capz-system",
      repository: "kubernetes-sigs/cluster-api-provider-azure",
      secretSettings: [
        "AZURE_AUTHORITY_HOST", "AZURE_RESOURCE_MANAGER_ENDPOINT", "AZURE_RESOURCE_MANAGER_AUDIENCE",
        "AZURE_SYNC_PERIOD", "AZURE_USER_AGENT_SUFFIX",
      ],
      // It asks a move to wait by an annotation. Azure Service Operator installs its own definitions.
      moves: MoveBehavior(definitionSelector: "app.kubernetes.io/name=azure-service-operator")),
    accountFields: [
      .required("subscriptionID", "The subscription", example: "00000000-0000-0000-0000-000000000001"),
      .required("tenantID", "The tenant of the service principal", example: "00000000-0000-0000-0000-000000000002"),
      .required("clientID", "The client ID of the service principal", example: "00000000-0000-0000-0000-000000000003"),
    ],
    fields: [
      .required("location", "The region", example: "westeurope", permanent: true).chosen(from: AzureAPI.locations),
      .standard("controlPlaneVMSize", "The size of control-plane machines", "Standard_D2s_v5").chosen(
        from: AzureAPI.sizes),
      .standard("workerVMSize", "The size of workers", "Standard_D2s_v5").chosen(from: AzureAPI.sizes).perPool,
      .number("diskGiB", "The size of each machine's disk", 128, in: 30...2048).perPool,
      .sshPublicKey, .zone,
      .extra("image", "The resource ID of the image; {version} stands for 1.35.2 (default: the provider's own image)")
        .image,
      .extra(
        "identity", "The resource ID of a managed identity for the machines (default: they get the account's secret)"),
      .extra("vnet", "An existing virtual network (default: a new one)", permanent: true),
      .extra("vnetResourceGroup", "Its resource group", permanent: true),
      .extra("controlPlaneSubnet", "Its subnet for control planes", permanent: true),
      .extra("workerSubnet", "Its subnet for workers", permanent: true),
      .extra(
        "workerSecurityGroup", "That subnet's security group, which Services of the type LoadBalancer need",
        permanent: true),
    ],
    credentials: Credentials(
      keys: ["clientSecret"], file: .azure,
      check: AzureAPI.permissions),
    cloudProvider: "cloud-provider-azure",
    notes: [
      "The service principal needs the role Contributor on the subscription.",
      "Machines get premium disks, which their size must support: Standard_D2s_v5 does, Standard_D2_v5 does not.",
      "The pod network must use VXLAN: Azure drops IP in IP.",
    ],
    addOns: [CloudAddOn("cloud-provider-azure"), CloudAddOn("calico-operator"), CloudAddOn("azure-disk-csi")],
    rules: azureRules, preflight: AzureAPI.preflight, publishedImages: AzureAPI.publishedImages,
    leftovers: AzureAPI.leftovers
  ) { cluster in
    /// The cloud provider reads it. The infrastructure provider writes it into a Secret beside each machine template.
    func cloudConfiguration(_ role: Machine.Role, _ template: String) -> [JSON] {
      let key = role == .controlPlane ? "control-plane-azure.json" : "worker-node-azure.json"
      return [
        [
          "path": "/etc/kubernetes/azure.json", "owner": "root:root",
          "permissions": cluster.machineRevision < 2 ? "0644" : "0600",
          "contentFrom": ["secret": ["name": "\(template)-azure-json", "key": .string(key)]],
        ]
      ]
    }
    func machine(_ size: String) -> JSON {
      [
        "vmSize": cluster[size], "image": cluster.has("image") ? ["id": .string(AzureAPI.image(of: cluster))] : .null,
        "identity": cluster.has("identity") ? "UserAssigned" : .null,
        "userAssignedIdentities": cluster.has("identity")
          ? [["providerID": "azure://\(cluster.text("identity"))"]] : .null,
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
    func value(_ field: String, or standard: JSON) -> JSON { cluster.has(field) ? cluster[field] : standard }
    // The gateway's name is also that of an object in the namespace that all clusters share. The default contains the cluster's.
    let gateway: JSON = cluster.revision < 2 ? ["name": "node-natgateway"] : .null
    var node = Node(name: "{{ ds.meta_data[\"local_hostname\"] }}", files: cloudConfiguration)
    if cluster.machineRevision >= 2 { node.controlPlaneTimeoutSeconds = 1200 }
    // The cloud provider allocates them.
    if cluster.revision >= 2 { node.controllerManagerArguments = ["allocate-node-cidrs": "false"] }
    return Infrastructure(
      cluster: [
        "location": cluster["location"], "subscriptionID": cluster["subscriptionID"],
        "resourceGroup": .string(cluster.name),
        "identityRef": [
          "apiVersion": identity.apiVersion, "kind": identity.kind, "name": identity.metadata.name,
          "namespace": identity.metadata.namespace,
        ],
        "networkSpec": [
          "vnet": ["name": value("vnet", or: "\(cluster.name)-vnet"), "resourceGroup": cluster["vnetResourceGroup"]],
          "subnets": [
            ["name": value("controlPlaneSubnet", or: "control-plane-subnet"), "role": "control-plane"],
            [
              "name": value("workerSubnet", or: "node-subnet"), "role": "node", "natGateway": gateway,
              "securityGroup": ["name": cluster["workerSecurityGroup"]],
            ],
          ],
        ],
      ], controlPlane: machine("controlPlaneVMSize"), workers: machine("workerVMSize"), others: [identity],
      node: node, machinesKeepCredentials: !cluster.has("identity"),
      defaultNetworks: cluster.has("vnet") ? [] : ["10.0.0.0/16", "10.1.0.0/16"])
  }
}

@Sendable private func azureRules(_ cluster: Blueprint) -> [EaselError] {
  var problems = cluster.require("vnetResourceGroup", "controlPlaneSubnet", "workerSubnet", with: "vnet")
  if cluster.has("workerSubnet"), cluster["workerSubnet"] == cluster["controlPlaneSubnet"] {
    problems.append(
      cluster.problem("workerSubnet", "it is the subnet of the control planes", advice: "name another one"))
  }
  // It begins the DNS label of the API servers' address.
  if cluster.name.count < 2 || cluster.name.first?.isLetter != true {
    problems.append(
      EaselError(
        .refused, .invalidName, "in Azure, a cluster's name starts with a letter and has at least two characters",
        advice: "choose another name", field: "metadata.name"))
  }
  for group in cluster.groups {
    for field in ["image", "identity"] where group.has(field) && !group.text(field).hasPrefix("/subscriptions/") {
      let problem = group.problem(field, "it is not a resource ID", advice: "it starts with /subscriptions/")
      if !problems.contains(problem) { problems.append(problem) }
    }
  }
  if cluster.spec.infrastructure?.networkPorts?.contains(where: { NodePort($0)?.transport == "4" }) == true {
    problems.append(
      EaselError(
        .refused, .networkNotSupported, "the profile's pod network sends IP in IP, which Azure drops",
        advice: "use one with VXLAN, such as the pack calico-operator or cilium", field: "spec.profile"))
  }
  return problems
}
