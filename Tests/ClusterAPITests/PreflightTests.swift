import EaselModel
import EaselSimulation
import Testing

@testable import EaselClusterAPI

/// `make account-test` runs the checks against moto, Keystone and the vCenter simulator.
@Suite struct PreflightTests {
  private static func inventory(_ paths: [(String, String)]) -> VSphereInventory {
    var objects: [String: VSphereInventory.Object] = [:]
    for (type, path) in paths {
      let parts = path.split(separator: "/").map(String.init)
      for count in 1...parts.count where objects["id " + parts[..<count].joined(separator: " ")] == nil {
        objects["id " + parts[..<count].joined(separator: " ")] = .init(
          type: count == parts.count ? type : "Folder", name: parts[count - 1],
          parent: "id " + parts[..<(count - 1)].joined(separator: " "), isTemplate: true)
      }
    }
    return VSphereInventory(objects)
  }

  @Test func `a folder's name is ambiguous beside one for hosts, and its path starts at the datacenter`() {
    let inventory = Self.inventory([
      ("Datacenter", "F0/DC1"), ("Folder", "F0/DC1/vm/F0/k8s"), ("ResourcePool", "F0/DC1/host/F0/Resources"),
    ])
    #expect(inventory.find("Folder", "F0", in: "DC1") == ["/F0/DC1/host/F0", "/F0/DC1/vm/F0"])
    #expect(
      inventory.find("Folder", "F0/k8s", in: "DC1") == [] && inventory.find("Folder", "vm/F0/k8s", in: "DC1").count == 1
    )
    #expect(inventory.choices("Folder", in: "/F0/DC1").sorted() == ["/F0/DC1/vm/F0", "k8s"])
    #expect(inventory.find("ResourcePool", "*/Res*s", in: "DC1").count == 1)
  }

  @Test(arguments: 1...30) func `every choice names exactly one object`(seed: UInt64) {
    var random = RandomSource(seed: seed)
    let kinds = [("Folder", "vm"), ("VirtualMachine", "vm"), ("Datastore", "datastore")]
    let paths = (0..<12).map { index in
      let (type, top) = kinds[index % 3]
      return (
        type,
        (["DC", top] + (0..<random.below(3)).map { _ in "f\(random.below(2))" } + ["\(type)\(random.below(2))"]).joined(
          separator: "/")
      )
    }
    let inventory = Self.inventory([("Datacenter", "DC")] + paths)
    for (type, _) in kinds {
      #expect(Set(inventory.choices(type, in: "DC").map { inventory.find(type, $0, in: "DC").count }) == [1])
    }
  }

  @Test func `what an account may not ask about is unchecked, and all pages are read`() throws {
    let cluster = try Samples.blueprint(.aws)
    let api = Inquiry(cluster.values, [:]) { request in
      let body = request.body ?? ""
      let page =
        body.contains("NextToken=2")
        ? "<regionInfo><item><regionName>eu-central-1</regionName></item></regionInfo>" : "<nextToken>2</nextToken>"
      return .init(
        status: body.contains("GetCaller") || body.contains("DescribeRegions") ? 200 : 403,
        body: Array("<R>\(page)</R>".utf8))
    }
    let preflight = try Preflight(cluster, api)
    #expect(preflight.problems == [] && preflight.unchecked.contains("the provider's images (status 403)"))
  }

  @Test func `a rollout in MAAS needs a Ready machine that fits each group that it replaces`() throws {
    let old = try Samples.blueprint(.maas, values: ["workers.tag": "gpu"]) { $0.pools[0].rollout.maxUnavailable = 0 }
    func lacking(_ machines: [JSON], _ change: (inout Cluster.Spec) -> Void) throws -> [String] {
      var new = old
      change(&new.spec)
      let api = Inquiry(old.values, ["apiKey": "a:b:c"]) { request in
        .init(status: 200, body: Array((request.url.contains("/machines/") ? JSON.array(machines) : []).text.utf8))
      }
      return try Preflight(new, api, replacing: old.spec).problems.filter { $0.code == "NoSpareMachine" }.map {
        $0.message.contains("pool workers") ? "workers" : "control plane"
      }
    }
    func upgrade(_ spec: inout Cluster.Spec) {
      spec.kubernetesVersion = KubernetesVersion(major: 1, minor: 35, patch: 3)
    }
    let plain: JSON = ["status_name": "Ready", "cpu_count": 4, "memory": 8192]
    var (tagged, small, deployed) = (plain, plain, plain)
    (tagged.tag_names, small.memory, deployed.status_name) = (["gpu"], 4096, "Deployed")
    #expect(try lacking([small, deployed], upgrade) == ["control plane", "workers"])
    #expect(try lacking([plain], upgrade) == ["workers"] && lacking([tagged], upgrade) == [])
    #expect(try lacking([]) { $0.pools[0].labels = ["a": "b"] } == ["workers"])
    #expect(try lacking([]) { $0.pools[0].replicas = 1 } == [])
  }

  @Test func `machines of a cluster with a longer name are not leftovers`() throws {
    let names = [
      "cloud-control-plane-x7k2p", "cloud-workers-b4d8f-x7k2p", "cloud-workers-control-plane-x7k2p",
      "cloud-2-workers-b4d8f-x7k2p",
    ]
    #expect(try names.map(Samples.blueprint(.vsphere).ownsMachine) == [true, true, false, false])
  }

  @Test(arguments: Environment.all)
  func `every default image is warned of, and can be looked up`(environment: Environment) throws {
    let cluster = try Samples.blueprint(environment)
    let field = environment.imageField
    #expect((cluster.imageWarning != nil) == (field.map { !cluster.has($0) } ?? false))
    if let field { #expect(try Samples.blueprint(environment, values: [field: "own"]).imageWarning == nil) }
  }
}
