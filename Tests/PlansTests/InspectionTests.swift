import EaselHostPlan
import EaselModel
import EaselSimulation
import Testing

@testable import EaselPlans

@Suite struct InspectionTests {
  private let plane = context(goldenVersions[3]).member

  @Test(arguments: [
    (#"admission webhook "a" denied the request: no"#, true), (#"violates PodSecurity "baseline:latest""#, true),
    ("exceeded quota: q", true), (#"failed calling webhook "a""#, false), ("error looking up service account", false),
  ])
  func `only a policy's refusal is no failure of the check`(message: String, isRefusal: Bool) {
    var check = ClusterCheck(checkedAt: .zero, nodes: 1, passed: [], failures: [.init(.pods, message)])
    check.separateRefusals()
    #expect(check.failures.isEmpty == isRefusal && (check.refusal == message) == isRefusal)
  }

  @Test func `a check whose pods have found no room has not passed`() {
    var check = ClusterCheck(checkedAt: .zero, nodes: 0, passed: [])
    check.separateRefusals()
    #expect(check.refusal?.contains("limit of pods") == true)
  }

  @Test func `every file that a plan writes is declared, or is temporary`() throws {
    let temporary = [Paths.run, Paths.archives, Paths.backups, "/run"] + InstallLayout.allCases.map(\.writable.library)
    for verb in plannedVerbs where ![.stageImage, .bootImage, .factoryReset].contains(verb) {
      for layout in [InstallLayout.standard, .readOnlyUsr] {
        var host = server()
        host.installPrefix = layout.rawValue
        let plan = try KubeadmDistribution().plan(
          for: verb, context: context(goldenVersions[4]), inventory: host, content: fullContent)
        for step in plan.steps {
          switch step.action {
          case .write(let file):
            #expect(
              MemberDeclaration.isPath(file.path, in: MemberDeclaration.owned + MemberDeclaration.shared + temporary),
              "\(file.path)")
          case .place(_, let path, _):
            #expect(
              MemberDeclaration.programs.contains(path) || MemberDeclaration.isPath(path, in: temporary), "\(path)")
          default: break
          }
        }
      }
    }
  }

  @Test func `a host's defects are its own, and a restarting kubelet does not run`() {
    let error =
      "E0101 run.go:72] \"command failed\" err=\"\(String(repeating: "x", count: 400)) delete /var/lib/kubelet/cpu_manager_state\""
    let output =
      "api\tok\nrestarting\tkubelet\t\(error)\ndefect\tMissing\tother\t/a\u{1b}[31m\t\ndefect\tOfALaterAgent\t\tx\t\n"
    let report = KubeadmObservation.report(
      ["probe": "unit kubelet active\n", "inspect": output], of: plane, now: .zero)
    #expect(report.defects == [.init(.missing, "/a [31m", on: "one")])
    #expect(report.probe.apiReady == true && report.probe.hasStoppedService)
    #expect(report.probe.logs?["kubelet"]?.contains("/var/lib/kubelet/cpu_manager_state") == true)
    #expect(KubeadmObservation.report(["inspect": ""], of: plane, now: .zero).probe.apiReady == false)
  }

  private func poll(_ outputs: String...) -> ClusterObservation {
    let reports = outputs.enumerated().map { index, output in
      var member = plane
      member.nodeName = "n\(index + 1)"
      return KubeadmObservation.report(["inspect": output.replacing(" ", with: "\t")], of: member, now: .zero)
    }
    return ClusterPoll(reports).observation(api: nil, members: nil)
  }

  /// A restore gives it another cluster ID, and `--force-new-cluster` does not.
  @Test(arguments: [7, 8])
  func `a member that leads alone does not outvote the others by its revision`(cluster: Int) {
    let observed = poll("etcd 7 1 1 500 1", "etcd 7 2 1 500 1", "etcd \(cluster) 3 3 1000000500 1\netcd-member 3 n3")
    #expect(observed.probes?.map(\.etcd) == [.serving, .serving, .diverged])
  }

  @Test func `the keys of the control planes are compared`() {
    let observed = poll("keys sa a\nkeys ca a", "keys sa b\nkeys ca a", "keys sa a")
    #expect(observed.defects == [.init(.keysDiffer, "sa", detail: "n1, n3 against n2")])
  }

  @Test func `an older agent's changed manifest may hold anything`() {
    let observed = poll("defect Changed  /etc/kubernetes/manifests/etcd.yaml \ndefect Changed  /etc/easel/routes ")
    #expect(observed.defects?.map(\.mismatch?.kind) == [.unknown, nil])
  }

  @Test func `a node that has registered again lacks its role, and DNS needs its Service`() {
    var poll = ClusterPoll([KubeadmObservation.report(["inspect": "api\tok\n"], of: plane, now: .zero)])
    poll.marks["one"] = NodeMarks(role: .controlPlane, pool: nil, isSchedulable: false, version: goldenVersions[4])
    let output =
      "nodes\tone\t\tv1.34.0\tTrue\tb\tFalse\nmarks\tone\tlabel a=b\ndns\tPod\tcoredns\tTrue\t0\t\t\ninspected\tall\n"
    let observed = KubeadmObservation.observation(["observe": output], completing: poll)
    #expect(observed.nodes.map(\.ready) == [true] && observed.isInspected == true)
    #expect(observed.dns?.problem == "the Service kube-dns is missing")
    let role = "node-role.kubernetes.io/control-plane="
    #expect(observed.defects(.nodeMark).map(\.subject) == ["label \(role)", "taint \(role):NoSchedule"])
  }

  @Test func `damaged output gives a bounded result without control characters`() {
    var random = RandomSource(seed: 37, for: "inspection")
    let output = String(
      repeating: "defect\tChanged\tone\t/etc/a\tdetail\nmarks\tone\tlabel a=b\nrestarting\tkubelet\terror\n", count: 120
    )
    for _ in 0..<40 {
      let defects = InspectionOutput(String(decoding: random.damage(Array(output.utf8)), as: UTF8.self)).defects(
        of: nil)
      #expect(defects.count <= InspectionOutput.defectLimit)
      #expect(!defects.contains { $0.sentence.unicodeScalars.contains(where: \.drivesTerminals) })
    }
  }
}
