internal import EaselModel
internal import FoundationEssentials

extension Environment {
  static let aws = Environment(
    "aws", "AWS",
    provider: Provider(
      release: "v2.11.1", version: "v1beta2", prefix: "AWS", repository: "kubernetes-sigs/cluster-api-provider-aws",
      // As "clusterawsadm controller zero-credentials" leaves it.
      variables: ["AWS_B64ENCODED_CREDENTIALS": "Cg=="], emptyCredentials: ["credentials": "\n"]),
    accountFields: [.standard("profile", "The section of the credentials file", "default")],
    fields: [
      .required("region", "The region", example: "eu-central-1", permanent: true).chosen(from: regions),
      .standard("controlPlaneInstanceType", "The size of control-plane machines", "t3.large")
        .chosen(from: instanceTypes),
      .standard("workerInstanceType", "The size of workers", "t3.large").chosen(from: instanceTypes),
      .number("diskGiB", "The size of each machine's disk", 80, in: 20...16_384),
      .optional("ami", "The image with Kubernetes (default: the provider's own image for the version)")
        .chosen(from: images),
      .sshPublicKey,
    ],
    credentials: Credentials(
      namespace: "capa-system", keys: ["AccessKeyID", "SecretAccessKey"], file: .aws, check: permissions),
    cloudProvider: "cloud-provider-aws",
    notes: [
      "The IAM roles of the machines must exist: clusterawsadm bootstrap iam create-cloudformation-stack.",
      "The security groups let the network layer's packets pass as Calico sends them.",
    ]
  ) { cluster in
    func machine(_ type: String, role: String) -> JSON {
      [
        "instanceType": cluster[type], "ami": ["id": cluster["ami"]], "rootVolume": ["size": cluster.number("diskGiB")],
        "iamInstanceProfile": "\(role).cluster-api-provider-aws.sigs.k8s.io", "sshKeyName": "",
        // Pods such as the cloud provider's ask for the metadata too, one hop further away.
        "instanceMetadataOptions": ["httpTokens": "required", "httpPutResponseHopLimit": 2],
      ]
    }
    let identity = cluster.object(
      "infrastructure.cluster.x-k8s.io/v1beta2", "AWSClusterStaticIdentity", cluster.name, isGlobal: true,
      spec: [
        "secretRef": .string(cluster.credentialsSecret), "allowedNamespaces": ["list": [.string(Blueprint.namespace)]],
      ])
    return Infrastructure(
      cluster: [
        "region": cluster["region"],
        // Without the empty name, the provider wants a key pair that is called "default".
        "sshKeyName": "",
        "controlPlaneLoadBalancer": ["loadBalancerType": "nlb"],
        "identityRef": ["kind": identity.kind, "name": identity.metadata.name],
      ],
      controlPlane: machine("controlPlaneInstanceType", role: "control-plane"),
      workers: machine("workerInstanceType", role: "nodes"), others: [identity],
      node: Node(name: "{{ ds.meta_data.local_hostname }}"))
  }
}

// MARK: What AWS is asked

private let regions = Choices("regions", examples: ["eu-central-1", "eu-north-1", "us-east-1"]) { aws in
  try aws.call("ec2", "DescribeRegions").items("regionInfo").map { Choices.Item($0.text("regionName")) }
}

private let instanceTypes = Choices(
  "instance types", needs: ["region"], examples: ["m6i.large", "t3.large", "t3.xlarge"]
) { aws in
  try aws.call("ec2", "DescribeInstanceTypeOfferings").items("instanceTypeOfferingSet").map {
    Choices.Item($0.text("instanceType"))
  }
}

private let images = Choices("images", needs: ["region"], examples: ["ami-0123456789abcdef0"]) { aws in
  try aws.call("ec2", "DescribeImages", [("Owner.1", "self")]).items("imagesSet").map {
    Choices.Item($0.text("imageId"), $0.text("name"))
  }
}

/// What Cluster API's provider does in any cluster, as far as its documented policy does not restrict it to some resources.
private let neededActions =
  [
    "AllocateAddress", "AuthorizeSecurityGroupIngress", "CreateInternetGateway", "CreateNatGateway", "CreateRouteTable",
    "CreateSecurityGroup", "CreateSubnet", "CreateTags", "CreateVpc", "DeleteVpc", "RunInstances", "TerminateInstances",
  ].map { "ec2:\($0)" }
  + ["CreateListener", "CreateLoadBalancer", "CreateTargetGroup", "DeleteLoadBalancer", "RegisterTargets"].map {
    "elasticloadbalancing:\($0)"
  }

@Sendable private func permissions(_ aws: Inquiry) throws -> Permissions {
  var user = try aws.call("sts", "GetCallerIdentity").first("Arn")?.text ?? ""
  let parts = user.split(separator: "/")
  if parts.count > 1, parts[0].hasSuffix(":assumed-role") {
    // The policies are those of the role, not of the session.
    user = parts[0].replacing(":sts:", with: ":iam:").replacing(":assumed-role", with: ":role") + "/" + parts[1]
  }
  let actions = neededActions.enumerated().map { ("ActionNames.member.\($0 + 1)", $1) }
  // Few accounts may ask about themselves.
  guard let results = try? aws.call("iam", "SimulatePrincipalPolicy", [("PolicySourceArn", user)] + actions) else {
    return .unchecked
  }
  let refused = results.first("EvaluationResults")?["member"].filter { $0.text("EvalDecision") != "allowed" }
  return refused.map { .missing($0.map { $0.text("EvalActionName") }) } ?? .unchecked
}

extension Inquiry {
  fileprivate func call(
    _ service: String, _ action: String, _ parameters: [(name: String, value: String)] = []
  ) throws -> XML {
    let versions = ["ec2": "2016-11-15", "iam": "2010-05-08", "sts": "2011-06-15"]
    // Only this one differs by region; the other ones are signed for the first region.
    let region = service == "ec2" ? values["region"] ?? "us-east-1" : "us-east-1"
    let host = service == "ec2" ? "ec2.\(region)" : service
    // The variable that the tools of AWS know.
    let endpoint = ProcessInfo.processInfo.environment["AWS_ENDPOINT_URL"] ?? "https://\(host).amazonaws.com"
    var request = Request(url: "\(endpoint)/")
    request.body = ([("Action", action), ("Version", versions[service] ?? "")] + parameters).map {
      "\($0)=\($1.percentEncoded)"
    }.joined(separator: "&")
    request.login = "\(credentials["AccessKeyID"] ?? ""):\(credentials["SecretAccessKey"] ?? "")"
    request.signature = "aws:amz:\(region):\(service)"
    if let token = credentials["SessionToken"] { request.headers = ["X-Amz-Security-Token: \(token)"] }
    return try send(request).xml ?? XML()
  }
}

extension XML {
  fileprivate func items(_ list: String) -> [XML] { first(list)?["item"] ?? [] }
}
