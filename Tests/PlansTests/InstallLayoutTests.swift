import EaselHostPlan
import EaselModel
import Testing

@testable import EaselPlans

@Suite struct InstallLayoutTests {
  private let distribution = KubeadmDistribution()

  private func host(_ prefix: String = InstallLayout.readOnlyUsr.rawValue) -> Inventory {
    var inventory = server()
    inventory.installPrefix = prefix
    return inventory
  }

  private func plan(_ verb: TaskVerb, on host: Inventory, version: KubernetesVersion = goldenVersions[4]) throws
    -> HostPlan
  {
    try distribution.plan(for: verb, context: context(version), inventory: host, content: fullContent)
  }

  @Test(arguments: plannedVerbs)
  func `no plan uses a path below a read-only /usr`(verb: TaskVerb) throws {
    let lines = PlanPrinter.text(try plan(verb, on: host())).split(separator: "\n")
    #expect(
      lines.filter {
        $0.contains("/usr/") && !$0.contains("PATH=") && !$0.contains(".image/usr/") && !$0.contains("/usr/lib/easel/")
      } == [])
  }

  @Test(arguments: plannedVerbs)
  func `no plan writes into the image of a box`(verb: TaskVerb) throws {
    for step in try plan(verb, on: host(InstallLayout.image.rawValue)).steps {
      let paths: [String] =
        switch step.action {
        case .write(let file): [file.path]
        case .place(_, let path, _), .directory(let path, _), .block(let path, _, _): [path]
        case .remove(let paths): paths
        default: []
        }
      #expect(
        paths.allSatisfy { path in ["/etc/", "/var/", "/opt/", "/run/", "/root/"].contains(where: path.hasPrefix) },
        "\(step.name)")
    }
  }

  @Test func `a service's program below /opt is labelled before its unit is written`() throws {
    var (labelled, programs) = (Set<String>(), Set<String>())
    var content = fullContent
    content.items += ContentIndex.runtime.map {
      .init(path: $0, sha256: String(repeating: "a", count: 64), size: 1, role: "binary", name: $0, version: "v2.3.7")
    }
    let context = context(goldenVersions[4])
    for step in try distribution.plan(for: .prepare, context: context, inventory: host(), content: content).steps {
      if case .run(let command) = step.action, command.arguments.first == "restorecon" {
        labelled.formUnion(command.arguments.suffix(1))
      }
      guard case .write(let file) = step.action else { continue }
      for match in file.text.matches(of: #/ExecStart=(/opt\S*)/(\w+)/#) {
        programs.insert(String(match.2))
        #expect(labelled.contains(String(match.1)), "\(step.name)")
      }
    }
    #expect(programs == ["containerd", "kubelet"])
  }

  @Test func `another site can read a cluster through such a host`() throws {
    let plans =
      try [distribution.definitionPlan(inventory: host())]
      + distribution.pollPlans(context: context(goldenVersions[4]), inventory: host())
    for plan in plans {
      #expect(plan.steps.allSatisfy { $0.isKnownReading } && !PlanPrinter.text(plan).contains("/usr/"))
    }
  }

  @Test func `a prefix that is no layout does not reach a plan`() throws {
    #expect(try plan(.reset, on: host("/tmp; reboot")) == plan(.reset, on: server()))
  }

  @Test func `a version without patches is refused before the host changes`() {
    let error = #expect(throws: EaselError.self) { try plan(.preflight, on: host(), version: goldenVersions[0]) }
    #expect(error?.code == "ReadOnlyUsr")
  }
}
