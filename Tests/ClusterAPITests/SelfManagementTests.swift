import EaselModel
import EaselSimulation
import Foundation
import Testing

@testable import EaselClusterAPI

@Suite struct NetworkOverlapTests {
  private func overlaps(_ blueprint: Blueprint, replacing old: Cluster.Spec? = nil) -> [String] {
    blueprint.problems(replacing: old).filter { $0.is(.overlap) }.compactMap(\.field)
  }

  @Test(arguments: Environment.all) func `the default networks fit every sample`(environment: Environment) throws {
    for sample in try Samples.all(environment) { #expect(overlaps(sample) == []) }
  }

  @Test func `machines and servers inside the cluster's networks are refused, but only once`() throws {
    let inServices = [
      try Samples.blueprint(.vsphere, values: ["gateway": "10.100.4.1/24"]),
      try Samples.blueprint(.openstack, values: ["subnetCIDR": "10.96.0.0/24"]),
      try Samples.blueprint(.maas, account: ["endpoint": "http://10.97.0.5:5240/MAAS"]),
    ]
    for cluster in inServices {
      #expect(overlaps(cluster) == ["spec.network.serviceCIDR"] && overlaps(cluster, replacing: cluster.spec) == [])
    }
    #expect(overlaps(try Samples.blueprint(.aws) { $0.network.podCIDR = "10.0.0.0/16" }) == ["spec.network.podCIDR"])
    #expect(overlaps(try Samples.blueprint(.aws, values: ["noProxy": "10.0.0.0/8"])) == [])
  }

  @Test(arguments: 1...40) func `an address is refused exactly if it is in one of the two networks`(seed: UInt64) throws
  {
    var random = RandomSource(seed: seed)
    let second = [90, 238][random.below(2)] + random.below(16)
    let cluster = try Samples.blueprint(
      .nutanix, values: ["controlPlaneAddress": "10.\(second).\(random.below(256)).9"])
    #expect(overlaps(cluster).isEmpty != ((96...111).contains(second) || second == 244))
  }
}

@Suite struct SelfManagementTests {
  private static let minors = Blueprint.supportedMinors.first...Blueprint.supportedMinors.last

  private func cluster(_ minor: Int) throws -> Blueprint {
    try Samples.blueprint(.aws) { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: minor, patch: 2) }
  }

  private func core(_ version: String, problem: String? = nil) -> [ClusterObservation.Controller] {
    [.init(name: "cluster-api", namespace: "capi-system", version: version, problem: problem)]
  }

  @Test(arguments: minors) func `every supported minor has its autoscaler, its CoreDNS and its first Cluster API`(
    minor: Int
  ) throws {
    let blueprint = try cluster(minor)
    let release = try #require(VersionTable.builtIn.autoscalers.first { $0.minor == minor })
    #expect(blueprint.autoscaler.last?.text.contains("cluster-autoscaler:\(release)") == true)
    let tag = try #require(
      blueprint.objects.compactMap(\.spec.kubeadmConfigSpec.clusterConfiguration.dns.imageTag.string).first)
    #expect(blueprint.spec.kubernetesVersion.knownMinor.coreDNS == "coredns/coredns:\(tag)")
    try blueprint.requireSupport(by: core(ProviderRelease.clusterAPIVersion))
    #expect(throws: EaselError.self) { try blueprint.requireSupport(by: core("v1.10.0")) }
  }

  @Test func `support begins within each series, and no provider is downgraded`() throws {
    let blueprint = try cluster(36)
    let supported = ["v1.12.7", "v1.12.8", "v1.13.0", "v1.13.1"].filter {
      (try? blueprint.requireSupport(by: core($0))) != nil
    }
    #expect(supported == ["v1.12.8", "v1.13.1"])
    let pinned = ProviderRelease.clusterAPIVersion
    let states = [core("v1.12.7"), core(pinned), core(pinned, problem: "down"), core("v1.99.0", problem: "down")]
    #expect(states.map { blueprint.providerUpgrades(from: $0).count } == [1, 0, 1, 0])
  }

  @Test func `an upgraded provider keeps its registry`() throws {
    let text = "kind: Deployment\nspec: {template: {spec: {containers: [{image: 'registry.k8s.io/capi/core:v2'}]}}}"
    var components = try ProviderComponents(Environment.aws.releases[0], files: [Array(text.utf8)]) { _ in nil }
    components.useRegistry(of: ["harbor.example:8443/k8s/capi/core:v1"])
    #expect(components.images == ["harbor.example:8443/k8s/capi/core:v2"])
  }

  @Test(arguments: Environment.all.filter { $0.fields.contains { $0.name == "controlPlaneAddress" && !$0.isExtra } })
  func `a cloud provider is told that the shared address is no node's`(environment: Environment) throws {
    let objects = try Samples.blueprint(environment).addOnConfiguration(
      for: [environment.cloudProvider ?? ""], credentials: [:])
    #expect(objects.contains { $0.text.contains("192.0.2.10") })
  }

  @Test func `what Azure's provider would refuse is refused at once`() throws {
    var cluster = try Samples.blueprint(.azure, values: ["controlPlaneSubnet": "a", "workerSubnet": "a"])
    cluster.name = "1a"
    #expect(cluster.problems(replacing: nil).map(\.code) == ["InvalidValue", "InvalidName"])
    #expect(throws: EaselError.self) { try Samples.blueprint(.azure, values: ["diskGiB": "2049"]) }
  }

  @Test func `in Nutanix only a pool may have one processor`() throws {
    #expect(try Samples.blueprint(.nutanix, values: ["cpus": "1"]).problems(replacing: nil).count == 1)
    #expect(try Samples.blueprint(.nutanix, values: ["batch.cpus": "1"]).problems(replacing: nil).isEmpty)
  }

  @Test(arguments: Environment.all.filter { !$0.packs.isEmpty })
  func `the profile's image counts unless the user has named one`(environment: Environment) throws {
    let field = try #require(environment.imageField)
    var infrastructure = Cluster.Infrastructure(
      environment: environment.name, account: "", values: ["region": "north", "location": "north"])
    func take(_ images: [String: String]) -> String? {
      var layer = Profile.Layer(name: "os", kind: .os, version: "1")
      layer.machineImages = images
      environment.takeImage(of: layer, into: &infrastructure)
      return infrastructure.values[field]
    }
    #expect(take([environment.name: "a", "\(environment.name)/south": "b"]) == "a")
    let (key, hasRegions) = ("\(environment.name)/north", ["aws", "azure", "gcp"].contains(environment.name))
    #expect(take([environment.name: "a", key: "c"]) == (hasRegions ? "c" : "a"))
    let accepted = [environment.name, key, "\(key)/a", "\(environment.name)/", ""].filter {
      (try? Environment.check(imageKey: $0)) != nil
    }
    #expect(accepted == [environment.name] + (hasRegions ? [key] : []))
    #expect(take([:]) == nil)
    infrastructure.values[field] = "mine"
    #expect(take([environment.name: "a"]) == "mine" && take([:]) == "mine")
  }

  @Test func `the bootstrap error is kubeadm's cause, and not cloud-init's summary`() throws {
    let log = "error execution phase preflight:\r\n\t[ERROR NumCPU]: too few\r\nFailed to run module scripts_user\r\n"
    let api = Inquiry([:], [:]) { request in
      #expect(request.body?.contains("InstanceId=i-1") == true)
      return .init(status: 200, body: Array("<r><output>\(Data(log.utf8).base64EncodedString())</output></r>".utf8))
    }
    #expect(
      try Environment.aws.machineQueries.bootError(of: "aws:///eu-west-1a/i-1", since: .zero, api)
        == "[ERROR NumCPU]: too few")
  }

  @Test(arguments: [("2026-09-05T13:00:00Z", true), ("2026-09-05T14:00:01Z", false)])
  func `a failure in MAAS counts after the provider's next attempt, but not for a later machine`(
    since: String, counts: Bool
  ) throws {
    let events: JSON = [
      ["created": "Thu, 01 Oct. 2026 00:00:02", "type": "Deploying"],
      ["created": "Sat, 05 Sep. 2026 14:00:00", "type": "Marking node failed", "description": "no disk"],
    ]
    let api = Inquiry(["endpoint": "http://maas.example/MAAS"], ["apiKey": "a:b:c"]) { _ in
      .init(status: 200, body: Array(JSON.object(["events": events]).text.utf8))
    }
    let time = try #require(Timestamp(since))
    let error = try Environment.maas.machineQueries.bootError(of: "maas:///zone/abc", since: time, api)
    #expect(error == (counts ? "Marking node failed: no disk" : nil))
  }

  @Test(arguments: Environment.all)
  func `an empty pool tells the autoscaler of its nodes, or is refused`(environment: Environment) throws {
    let cluster = try Samples.blueprint(environment) { $0.pools[1].maxReplicas = 3 }
    let pool = try #require(cluster.objects.first { $0.metadata.name == "cloud-batch" })
    func fact(_ name: String) -> String? {
      pool.metadata.annotations["capacity.cluster-autoscaler.kubernetes.io/\(name)"].string
    }
    #expect(fact("labels") == "tier=batch" && fact("taints") == "dedicated=batch:NoSchedule")
    let isKnown = environment.provider.reportsCapacity || fact("cpu") != nil && fact("memory") == "8192Mi"
    #expect(isKnown == (environment.name != "gcp"))
    #expect(cluster.problems(replacing: nil).map(\.code) == (isKnown ? [] : ["InvalidReplicas"]))
    #expect(cluster.problems(replacing: cluster.spec).isEmpty)
  }
}
