import EaselHostPlan
import EaselModel
import Foundation
import Testing

@testable import EaselPlans

/// Every plan as text. `EASEL_UPDATE_GOLDENS=1` writes the files anew; review the difference like code.
@Suite struct GoldenPlanTests {
  private static let directory = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .appendingPathComponent("Goldens")

  private func compare(_ text: String, with name: String) throws {
    let file = Self.directory.appendingPathComponent(name)
    if ProcessInfo.processInfo.environment["EASEL_UPDATE_GOLDENS"] == "1" {
      try FileManager.default.createDirectory(at: Self.directory, withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
      return
    }
    let golden = try String(contentsOf: file, encoding: .utf8)
    #expect(text == golden, "\(name) differs; EASEL_UPDATE_GOLDENS=1 writes it anew")
  }

  private func plan(_ verb: TaskVerb, _ version: KubernetesVersion, _ role: Machine.Role = .controlPlane) throws
    -> HostPlan
  {
    var context = context(version, role: role)
    if settingsVerbs.contains(verb) { context.settings = allSettings }
    return try KubeadmDistribution().plan(
      for: verb, context: context, inventory: server(), content: fullContent.including(images: allSettings.images()))
  }

  @Test("each verb's plan on a control plane is as written down, for a current version", arguments: plannedVerbs)
  func currentPlans(verb: TaskVerb) throws {
    let version = KubernetesVersion(major: 1, minor: 34, patch: 0)
    try compare(PlanPrinter.text(plan(verb, version)), with: "\(verb.rawValue)-\(version).txt")
  }

  @Test func `the stop for a restore is as written down`() throws {
    let version = KubernetesVersion(major: 1, minor: 34, patch: 0)
    let plan = try KubeadmDistribution().plan(
      for: .stopControlPlane, context: context(version, role: .controlPlane), input(for: .initializeFromSnapshot),
      inventory: server(), content: fullContent)
    try compare(PlanPrinter.text(plan), with: "stop-control-plane-restore-\(version).txt")
  }

  @Test(
    "a worker's plans are as written down",
    arguments: [TaskVerb.preflight, .prepare, .join, .stage, .upgradeComponents, .upgradeKubelet])
  func workerPlans(verb: TaskVerb) throws {
    let version = KubernetesVersion(major: 1, minor: 34, patch: 0)
    try compare(PlanPrinter.text(plan(verb, version, .worker)), with: "\(verb.rawValue)-worker-\(version).txt")
  }

  @Test(
    "what differs for other versions is as written down",
    arguments: goldenVersions.filter { $0 != goldenVersions[4] },
    [TaskVerb.preflight, .prepare, .initialize, .join, .mintJoinSecrets, .stage, .upgradeComponents, .reset])
  func otherPlans(version: KubernetesVersion, verb: TaskVerb) throws {
    let written = goldenVersions[4]
    try compare(
      PlanPrinter.difference(from: plan(verb, written), to: plan(verb, version)),
      with: "\(verb.rawValue)-\(version).diff")
  }

  @Test("a host that is a container, with swap and without CoreDNS, is treated as such", arguments: goldenVersions)
  func containers(version: KubernetesVersion) throws {
    var content = ContentIndex.synthetic()
    content.items.removeAll { $0.name == "coredns" }
    let host = server(cgroupMode: "hybrid", kernelModules: false, swap: 1 << 30)
    var text = ""
    for verb in [TaskVerb.prepare, .initialize, .join, .upgradeComponents] {
      let after = try KubeadmDistribution().plan(
        for: verb, context: context(version, role: .controlPlane), inventory: host, content: content)
      text += PlanPrinter.difference(from: try plan(verb, version), to: after)
    }
    try compare(text, with: "container-\(version).diff")
  }

  @Test("the look at a cluster is as written down")
  func look() throws {
    let version = KubernetesVersion(major: 1, minor: 34, patch: 0)
    try compare(
      KubeadmDistribution().pollPlans(context: context(version), hasAgent: true).map(PlanPrinter.text).joined(),
      with: "observation.txt"
    )
  }

  @Test("no golden file is left over from a plan that is no more")
  func noLeftovers() throws {
    let names = try FileManager.default.contentsOfDirectory(atPath: Self.directory.path)
    let verbs = Set(TaskType.all.map(\.verb.rawValue))
    for name in names {
      let known =
        name == "observation.txt" || name.hasPrefix("container-") || verbs.contains { name.hasPrefix($0 + "-") }
      #expect(known, "\(name) belongs to no test")
    }
  }
}

extension PlanPrinter {
  /// The lines that two plans differ in, with `-` and `+`, and the name of the step before each group; empty when they are the same.
  fileprivate static func difference(from old: HostPlan, to new: HostPlan) -> String {
    let before = text(old).split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    let after = text(new).split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    let changes = after.difference(from: before)
    if changes.isEmpty { return "" }
    var removed: Set<Int> = []
    var inserted: Set<Int> = []
    for change in changes {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): inserted.insert(offset)
      }
    }
    var lines: [String] = []
    var (i, j) = (0, 0)
    var heading = ""
    var printed = ""
    func show(_ line: String) {
      if heading != printed && !heading.isEmpty {
        lines.append("@ \(heading)")
        printed = heading
      }
      lines.append(line)
    }
    while i < before.count || j < after.count {
      if i < before.count && removed.contains(i) {
        show("-\(before[i])")
        i += 1
      } else if j < after.count && inserted.contains(j) {
        show("+\(after[j])")
        j += 1
      } else {
        if j < after.count, after[j].first?.isNumber == true { heading = after[j] }
        i += 1
        j += 1
      }
    }
    return lines.joined(separator: "\n") + "\n"
  }
}
