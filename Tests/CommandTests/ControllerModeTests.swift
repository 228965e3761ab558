import EaselModel
import Testing

/// Clusters whose machines Cluster API creates, by the lines that the product promises. One environment after another: other tests on
/// the machine wait for moments that they must not miss.
@Suite(.serialized) struct ControllerModeTests {
  @Test(.timeLimit(.minutes(15)), arguments: ["aws", "azure", "gcp", "vsphere", "nutanix", "openstack", "maas", "dev"])
  func `a cluster in an environment is created, scaled and deleted by the promised lines`(environment: String)
    async throws
  {
    let site = try await TestSite.simulated(hosts: 3)
    func succeed(_ arguments: String..., sourceLocation: SourceLocation = #_sourceLocation) async throws -> String {
      let run = try await site.easel(arguments)
      #expect(run.status == 0, "\(run.errors)", sourceLocation: sourceLocation)
      return run.output
    }

    _ = try await succeed("account", "add", "demo", "--environment", environment)
    _ = try await succeed(
      "create", "cluster", "cloud", "--environment", environment, "--account", "demo", "--control-plane", "3",
      "--workers", "3", "--version", "v1.35.2", "--yes", "--wait")
    var cluster = try JSON(try await succeed("get", "cluster", "cloud", "-o", "json"))
    #expect(cluster["status.phase"] == .string("Running"))
    #expect(cluster["spec.mode"] == .string("controller"))
    #expect(cluster["status.controlPlaneReady"] == .number(3) && cluster["status.workersReady"] == .number(3))
    #expect(try await succeed("events").contains("Pivoted"))
    #expect(try await succeed("get", "addons", "--cluster", "cloud").contains("calico") == (environment != "dev"))

    let objects = try await succeed("generate", "cluster", "cloud")
    #expect(objects.contains("\nkind: KubeadmControlPlane\n") && objects.contains("  replicas: 3\n"))
    #expect(objects.contains("maxUnavailable: 0\n"))
    let unchanged = try await site.easel("generate", "cluster", "cloud", "--workers", "9")
    #expect(unchanged.output == objects && unchanged.errors.contains("--workers has no effect without --environment"))

    _ = try await succeed("scale", "cluster", "cloud", "--workers", "5", "--yes", "--wait")
    cluster = try JSON(try await succeed("get", "cluster", "cloud", "-o", "json"))
    #expect(cluster["status.workersReady"] == .number(5))

    _ = try await succeed("delete", "cluster", "cloud", "--yes", "--wait")
    #expect(try JSON(try await succeed("get", "machines", "-o", "json"))["items"]?.array.isEmpty == true)
    #expect(try await succeed("events").contains("NothingLeft"))
    _ = try await succeed("account", "remove", "demo", "--yes")
  }

  @Test func `what a cluster in an environment cannot do is refused with the reason`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    func refusal(_ arguments: String...) async throws -> String {
      let run = try await site.easel(arguments)
      #expect(run.status != 0)
      return run.errors
    }

    let create = ["create", "cluster", "cloud", "--environment", "aws", "--yes", "--wait"]
    #expect(try await site.easel(create).errors.contains("account add NAME --environment aws"))
    try await site.easel("account", "add", "demo", "--environment", "aws")
    #expect(try await site.easel(create + ["--set", "colour=a"]).errors.contains("AWS has no field \"colour\""))
    #expect(try await site.easel(create + ["--set", "diskGiB=1"]).errors.contains("from 20 to 16384"))
    let asked = try await site.easel(create + ["--dry-run=server"])
    #expect(asked.status == 2 && asked.errors.contains("Cluster API, which has no part in a simulated site"))
    #expect(try await site.easel(create).status == 0)
    #expect(try await refusal("account", "remove", "demo", "--yes").contains("in use by cloud"))
    let machine = try JSON(try await site.easel("get", "machines", "-o", "json").output)["items"]?.array.first
    let name = machine?["metadata.name"]?.string ?? ""
    #expect(try await refusal("replace", "machine", name, "--yes").contains("the only control-plane machine"))
    #expect(try await refusal("adopt", "cluster", "hill", "--management", "lab", "--yes").contains("simulated site"))
  }

  @Test func `a simulated site has examples of what a field can be`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.easel("account", "add", "demo", "--environment", "aws")
    let fields = try await site.easel("account", "choices", "demo")
    #expect(fields.output.contains("workerInstanceType        instance types (needs region)\n"), "\(fields.output)")
    let types = try await site.easel("account", "choices", "demo", "workerInstanceType")
    #expect(types.output.contains("t3.large\n") && types.errors == "examples: a simulated site asks nobody\n")
    let wrong = try await site.easel("account", "choices", "demo", "diskGiB")
    #expect(wrong.status == 4 && wrong.errors.contains("region, controlPlaneInstanceType"), "\(wrong.errors)")
  }

  @Test func `a dry run does not abort a move`() async throws {
    let run = try await TestSite().easel("move", "edge", "--to", "/dev/null", "--abort", "--dry-run")
    #expect(run.status == 2 && run.errors.contains("--abort takes no --dry-run"), "\(run.errors)")
  }

  @Test func `a real site asks for credentials and a management cluster, and prints the objects without them`()
    async throws
  {
    let site = try TestSite()
    #expect(try await site.easel("site", "init").status == 0)
    let refused = try await site.easel("account", "add", "demo", "--environment", "aws")
    #expect(refused.status == 2 && refused.errors.contains("--from-file FILE"), "\(refused.errors)")
    #expect(try await site.easel("account", "add", "trial", "--environment", "dev").status == 0)
    let create = try await site.easel(
      "create", "cluster", "cloud", "--environment", "dev", "--version", "v1.35.2", "--yes")
    #expect(create.status == 3 && create.errors.contains("management init NAME --environment dev"), "\(create.errors)")
    let missing = try await site.easel("generate", "cluster", "cloud", "--environment", "aws", "--version", "v1.35.2")
    #expect(missing.errors.contains("--set 'region=eu-central-1'"), "\(missing.errors)")
    let printed = try await site.easel(
      "generate", "cluster", "cloud", "--environment", "aws", "--version", "v1.35.2", "--set", "region=eu-north-1")
    #expect(printed.status == 0 && printed.output.contains("region: eu-north-1"), "\(printed.errors)")
  }
}
