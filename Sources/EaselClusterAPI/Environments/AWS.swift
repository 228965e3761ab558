internal import EaselModel

extension Environment {
  static let aws = Environment(
    "aws", "AWS",
    provider: Provider(
      version: "v1beta2", prefix: "AWS", namespace: "capa-system",
      repository: "kubernetes-sigs/cluster-api-provider-aws",
      // As "clusterawsadm controller zero-credentials" leaves it.
      variables: ["AWS_B64ENCODED_CREDENTIALS": "Cg=="], emptyCredentials: ["credentials": "\n"],
      // A template stops being reconciled once its capacity is known, and keeps Paused=False.
      moves: MoveBehavior(acknowledgingKinds: ["AWSCluster", "AWSMachine"])),
    accountFields: [
      .standard("profile", "The section of the credentials file", "default"),
      .extra("roleARN", "A role that is assumed with the keys"),
      .extra("externalID", "The external ID that the role demands"),
    ],
    fields: [
      .required("region", "The region", example: "eu-central-1", permanent: true).chosen(from: AWSAPI.regions),
      .standard("controlPlaneInstanceType", "The size of control-plane machines", "t3.large")
        .chosen(from: AWSAPI.instanceTypes),
      .standard("workerInstanceType", "The size of workers", "t3.large").chosen(from: AWSAPI.instanceTypes).perPool,
      .number("diskGiB", "The size of each machine's disk", 80, in: 20...16_384).perPool,
      .optional("ami", "The image with Kubernetes (default: the provider's own image for the version)")
        .chosen(from: AWSAPI.images).image,
      .sshPublicKey, .zone, .extra("vpc", "The ID of an existing VPC (default: a new one)", permanent: true),
      .extra(
        "subnets", "The IDs of its subnets: public ones for the load balancer, private ones for machines", .list,
        permanent: true),
    ],
    credentials: Credentials(
      namespace: "capa-system", keys: ["AccessKeyID", "SecretAccessKey"], file: .aws, check: AWSAPI.permissions,
      expiry: AWSAPI.expiry),
    cloudProvider: "cloud-provider-aws",
    notes: [
      "The instance profiles of the machines must exist: clusterawsadm bootstrap iam create-cloudformation-stack.",
      "The account needs that stack's controllers policy, and AmazonEBSCSIDriverPolicy for volumes.",
    ],
    addOns: [
      CloudAddOn("cloud-provider-aws"), CloudAddOn("calico"), CloudAddOn("aws-ebs-csi", configuration: driverSecret),
    ],
    rules: { $0.require("subnets", with: "vpc") + $0.require("vpc", with: "subnets") },
    preflight: AWSAPI.preflight, publishedImages: AWSAPI.publishedImages, leftovers: AWSAPI.leftovers,
    machineQueries: AWSAPI.machineQueries
  ) { cluster in
    func machine(_ type: String, role: String) -> JSON {
      // With two hops, every pod of a control plane would have the role that creates and deletes instances.
      let hops: JSON = role == "control-plane" && cluster.machineRevision >= 2 ? 1 : 2
      return [
        "instanceType": cluster[type], "ami": ["id": cluster["ami"]], "rootVolume": ["size": cluster.number("diskGiB")],
        "iamInstanceProfile": .string(AWSAPI.instanceProfile(role)), "sshKeyName": "",
        "instanceMetadataOptions": ["httpTokens": "required", "httpPutResponseHopLimit": hops],
      ]
    }
    let keys = cluster.object(
      "infrastructure.cluster.x-k8s.io/v1beta2", "AWSClusterStaticIdentity", cluster.name, isGlobal: true,
      spec: [
        "secretRef": .string(cluster.credentialsSecret), "allowedNamespaces": ["list": [.string(Blueprint.namespace)]],
      ])
    let role = cluster.object(
      "infrastructure.cluster.x-k8s.io/v1beta2", "AWSClusterRoleIdentity", cluster.name, isGlobal: true,
      spec: [
        "roleARN": cluster["roleARN"], "externalID": cluster["externalID"], "sessionName": "easel",
        "sourceIdentityRef": ["kind": keys.kind, "name": keys.metadata.name],
        "allowedNamespaces": keys.spec.allowedNamespaces,
      ])
    let identity = cluster.has("roleARN") ? role : keys
    return Infrastructure(
      cluster: [
        "region": cluster["region"],
        // Without the empty name, the provider wants a key pair that is called "default".
        "sshKeyName": "",
        "controlPlaneLoadBalancer": [
          "loadBalancerType": "nlb", "healthCheckProtocol": cluster.revision < 2 ? .null : "HTTPS",
        ],
        "network": [
          "vpc": ["id": cluster["vpc"]], "subnets": .list(cluster.list("subnets").map { ["id": .string($0)] }),
          "cni": ["cniIngressRules": ingressRules(cluster)],
        ],
        "identityRef": ["kind": identity.kind, "name": identity.metadata.name],
      ],
      controlPlane: machine("controlPlaneInstanceType", role: "control-plane"),
      workers: machine("workerInstanceType", role: "nodes"), others: cluster.has("roleARN") ? [keys, role] : [keys],
      node: Node(name: "{{ ds.meta_data.local_hostname }}"), defaultNetworks: cluster.has("vpc") ? [] : ["10.0.0.0/16"])
  }
}

/// What the nodes accept from each other. Without rules, the provider opens only BGP and IP in IP.
private func ingressRules(_ cluster: Blueprint) -> JSON {
  func rule(_ transport: String, _ range: ClosedRange<Int>?) -> JSON {
    [
      "description": "pod network", "protocol": .string(transport), "fromPort": .int(range?.lowerBound ?? -1),
      "toPort": .int(range?.upperBound ?? 65535),
    ]
  }
  guard let ports = cluster.spec.infrastructure?.networkPorts?.compactMap(NodePort.init) else {
    return cluster.revision < 2 ? .null : [rule("-1", nil)]
  }
  // The provider has rules for no other protocols.
  guard ports.allSatisfy({ ["tcp", "udp", "4", "50"].contains($0.transport) }) else { return [rule("-1", nil)] }
  return .list(ports.map { rule($0.transport, $0.range) })
}

@Sendable private func driverSecret(_ cluster: Blueprint, _ credentials: [String: String]) -> [JSON] {
  let role =
    ["role_arn = \(cluster.text("roleARN"))", "source_profile = keys"]
    + (cluster.has("externalID") ? ["external_id = \(cluster.text("externalID"))"] : []) + ["[profile keys]"]
  let keys = [
    "aws_access_key_id = \(credentials["AccessKeyID"] ?? "")",
    "aws_secret_access_key = \(credentials["SecretAccessKey"] ?? "")",
  ]
  let config = (["[default]"] + (cluster.has("roleARN") ? role : []) + keys).map { $0 + "\n" }.joined()
  return [CloudAddOn.secret("easel-aws", ["config": config, "region": cluster.text("region")])]
}
