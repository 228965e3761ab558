internal import EaselModel
internal import FoundationEssentials

enum AWSAPI {
  static let regions = Choices("regions", examples: ["eu-central-1", "eu-north-1", "us-east-1"]) { aws in
    try aws.list("DescribeRegions", "regionInfo").map { Choices.Item($0.text("regionName")) }
  }

  static let instanceTypes = Choices(
    "instance types", needs: ["region"], examples: ["m6i.large", "t3.large", "t3.xlarge"]
  ) { aws in
    try aws.list("DescribeInstanceTypes", "instanceTypeSet").map { type in
      let (cpus, memory) = (type.first("defaultVCpus")?.text, type["memoryInfo"].first?.text("sizeInMiB"))
      return Choices.Item(
        type.text("instanceType"), Choices.size(cpus: cpus.flatMap(Int.init), memoryMiB: memory.flatMap(Int.init)))
    }
  }

  static let images = Choices("images", needs: ["region"], examples: ["ami-0123456789abcdef0"]) { aws in
    try aws.list("DescribeImages", "imagesSet", [("Owner.1", "self")]).map {
      Choices.Item($0.text("imageId"), $0.text("name"))
    }
  }

  /// What Cluster API's provider does in any cluster, as far as its documented policy does not restrict it to some resources.
  private static let neededActions =
    [
      "AllocateAddress", "AuthorizeSecurityGroupIngress", "CreateInternetGateway", "CreateNatGateway",
      "CreateRouteTable",
      "CreateSecurityGroup", "CreateSubnet", "CreateTags", "CreateVpc", "DeleteVpc", "RunInstances",
      "TerminateInstances",
    ].map { "ec2:\($0)" }
    + ["CreateListener", "CreateLoadBalancer", "CreateTargetGroup", "DeleteLoadBalancer", "RegisterTargets"].map {
      "elasticloadbalancing:\($0)"
    }

  static func instanceProfile(_ role: String) -> String { "\(role).cluster-api-provider-aws.sigs.k8s.io" }
  private static let instanceProfiles = ["control-plane", "nodes"].map(instanceProfile)

  @Sendable static func permissions(_ aws: Inquiry) throws -> Permissions {
    var user = try aws.call("sts", "GetCallerIdentity").first("Arn")?.text ?? ""
    let parts = user.split(separator: "/")
    if parts.count > 1, parts[0].hasSuffix(":assumed-role") {
      // The policies are those of the role, not of the session.
      user =
        aws.values["roleARN"] ?? parts[0].replacing(":sts:", with: ":iam:").replacing(":assumed-role", with: ":role")
        + "/" + parts[1]
    }
    let account = user.split(separator: ":", omittingEmptySubsequences: false).dropFirst(4).first ?? ""
    let secret = "arn:aws:secretsmanager:\(aws.region):\(account):secret:aws.cluster.x-k8s.io/easel"
    let questions =
      [(neededActions, "*"), (["secretsmanager:CreateSecret"], secret)]
      + instanceProfiles.map { (["iam:PassRole"], "arn:aws:iam::\(account):role/\($0)") }
    var missing: Set<String> = []
    for (actions, resource) in questions {
      let parameters =
        [("PolicySourceArn", user), ("ResourceArns.member.1", resource)]
        + actions.enumerated().map { ("ActionNames.member.\($0 + 1)", $1) }
      // Few accounts may ask about themselves.
      guard let results = try? aws.call("iam", "SimulatePrincipalPolicy", parameters).first("EvaluationResults") else {
        return .unchecked
      }
      missing.formUnion(
        results["member"].filter { $0.text("EvalDecision") != "allowed" }.map { $0.text("EvalActionName") })
    }
    return .missing(missing.sorted())
  }

  @Sendable static func expiry(_ aws: Inquiry) -> (kind: String, alternative: String)? {
    aws.credentials["SessionToken"].map { _ in ("a session's", AWSCredentialsFile.alternative) }
  }

  @Sendable static func preflight(_ check: inout Preflight) throws {
    let cluster = check.cluster
    try check.require("region", among: "regions", regions.values)
    // A region that does not exist has no address.
    if check.problems.contains(where: { $0.field?.hasSuffix(".region") == true }) { return }
    try check.require("controlPlaneInstanceType", "workerInstanceType", among: "instance types") { aws in
      let types = [cluster.text("controlPlaneInstanceType")] + cluster.groups.map { $0.text("workerInstanceType") }
      // With the rest of their families, for the advice.
      let families = Set(types + types.map { $0.prefix { $0 != "." } + ".*" }).sorted()
      return try aws.list("DescribeInstanceTypes", "instanceTypeSet", filter("instance-type", families)).map {
        $0.text("instanceType")
      }
    }
    try check.require("zone", among: "zones") {
      try $0.list("DescribeAvailabilityZones", "availabilityZoneInfo").map { $0.text("zoneName") }
    }
    try checkImages(&check)
    if cluster.has("vpc") { try checkNetwork(&check) }
    for name in instanceProfiles {
      let exists = try check.ask(about: "the instance profile \(name)") { aws in
        try aws.ifFound { try aws.call("iam", "GetInstanceProfile", [("InstanceProfileName", name)]) } != nil
      }
      guard exists == false else { continue }
      check.add(
        EaselError(
          .refused, .notInEnvironment, "AWS has no instance profile \(name)",
          advice: "create it with: clusterawsadm bootstrap iam create-cloudformation-stack"))
    }
  }

  private static func checkImages(_ check: inout Preflight) throws {
    let cluster = check.cluster
    try check.require("ami", among: "images in \(cluster.text("region"))") { aws in
      let names = Set(cluster.groups.map { $0.text("ami") }).subtracting([""]).sorted()
      return try aws.list("DescribeImages", "imagesSet", filter("image-id", names)).map { $0.text("imageId") }
    }
    try check.requirePublishedImage()
  }

  /// The provider's own lookup (pkg/cloud/services/ec2/ami.go), for all versions.
  @Sendable static func publishedImages(_ aws: Inquiry) throws -> [KubernetesVersion] {
    let query = [("Owner.1", "819546954734")] + filter("name", ["capa-ami-ubuntu-24.04-*"])
    return try aws.list("DescribeImages", "imagesSet", query).compactMap { image in
      image.text("name").split(separator: "-").dropFirst(4).first.flatMap { KubernetesVersion(String($0)) }
    }
  }

  private static func checkNetwork(_ check: inout Preflight) throws {
    let cluster = check.cluster
    let inVPC = filter("vpc-id", [cluster.text("vpc")])
    try check.require("vpc", among: "VPCs") { try $0.list("DescribeVpcs", "vpcSet").map { $0.text("vpcId") } }
    try check.require("subnets", among: "subnets in that VPC") {
      try $0.list("DescribeSubnets", "subnetSet", inVPC).map { $0.text("subnetId") }
    }
    let routes = try check.ask(about: "the routes") {
      try $0.list("DescribeRouteTables", "routeTableSet", inVPC).flatMap { $0.items("routeSet") }
    }
    // Machines have no public address, so an internet gateway is no way out.
    guard let routes,
      !routes.contains(where: {
        $0.text("destinationCidrBlock") == "0.0.0.0/0" && !$0.text("gatewayId").hasPrefix("igw-")
      })
    else { return }
    check.add(
      cluster.problem(
        "vpc", "no private subnet of \(cluster.text("vpc")) has a way out, so machines cannot reach their API servers",
        advice: "add a NAT gateway with a default route, or leave out vpc", code: .noNAT))
  }

  static let machineQueries = MachineQueries(bootLog: { aws, id, _ in
    let output = try aws.call("ec2", "GetConsoleOutput", [("InstanceId", id[0])]).first("output")?.text ?? ""
    return String(decoding: Data(base64Encoded: output.filter { !$0.isWhitespace }) ?? Data(), as: UTF8.self)
  })

  static let leftovers = Leftovers("instances, NAT gateways and VPCs") { aws, cluster in
    let owned = filter("tag:sigs.k8s.io/cluster-api-provider-aws/cluster/\(cluster.name)", ["owned"])
    let instances = try aws.list("DescribeInstances", "reservationSet", owned).flatMap { $0.items("instancesSet") }
      .filter { $0.first("instanceState")?.text("name") != "terminated" }.map { $0.text("instanceId") }
    let gateways = try aws.list("DescribeNatGateways", "natGatewaySet", owned).filter { $0.text("state") != "deleted" }
    return try instances + gateways.map { $0.text("natGatewayId") }
      + aws.list("DescribeVpcs", "vpcSet", owned).map { $0.text("vpcId") }
  }

  private static func filter(_ name: String, _ values: [String]) -> [(name: String, value: String)] {
    [("Filter.1.Name", name)] + values.enumerated().map { ("Filter.1.Value.\($0 + 1)", $1) }
  }
}

extension Inquiry {
  fileprivate var region: String { values["region"] ?? "us-east-1" }

  /// All pages of a list of EC2.
  fileprivate func list(_ action: String, _ set: String, _ parameters: [(name: String, value: String)] = []) throws
    -> [XML]
  {
    let keys = try keys()
    var (items, token) = ([XML](), "")
    repeat {
      let page = try call("ec2", action, parameters + (token.isEmpty ? [] : [("NextToken", token)]), with: keys)
      items += page.items(set)
      token = page.text("nextToken")
    } while !token.isEmpty
    return items
  }

  /// Those of the account's role, if it has one.
  private func keys() throws -> [String: String] {
    guard let role = values["roleARN"], !role.isEmpty else { return credentials }
    let external = values["externalID"].map { [("ExternalId", $0)] } ?? []
    let answer = try call(
      "sts", "AssumeRole", [("RoleArn", role), ("RoleSessionName", "easel")] + external, with: credentials)
    return ["AccessKeyID": "AccessKeyId", "SecretAccessKey": "SecretAccessKey", "SessionToken": "SessionToken"]
      .compactMapValues { answer.first($0)?.text }
  }

  fileprivate func call(
    _ service: String, _ action: String, _ parameters: [(name: String, value: String)] = [],
    with keys: [String: String]? = nil
  ) throws -> XML {
    let credentials = try keys ?? self.keys()
    let versions = ["ec2": "2016-11-15", "iam": "2010-05-08", "sts": "2011-06-15"]
    // Only this one differs by region; the other ones are signed for the first region.
    let region = service == "ec2" && action != "DescribeRegions" ? region.percentEncoded : "us-east-1"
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
