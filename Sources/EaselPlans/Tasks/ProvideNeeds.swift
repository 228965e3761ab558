internal import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// Check what the add-ons need on a host, and install what is missing with its package manager.
  package static let provideNeeds = TaskVerb("provide-needs")
}

package struct NeedsInput: TaskInput {
  package var needs: [HostNeed]
  /// Nil for a host without one that Easel knows, and for a box.
  package var manager: String?
  package var kernel: String

  package init(_ needs: [HostNeed], on inventory: Inventory?) {
    self.needs = needs
    manager = inventory?.appliance == nil ? inventory?.packageManager : nil
    kernel = inventory?.kernel ?? ""
  }

  package func validate() throws {
    for need in needs { try ContextCheck.check(need.problem == nil, need.description, "a need of an add-on", "needs") }
  }

  fileprivate func package(of need: HostNeed) -> String? {
    guard let manager else { return nil }
    let modules = need.module == nil ? nil : HostRequirement.all.first { $0.kind == .module }
    return need.package(for: manager) ?? modules?.package(for: manager, kernel: kernel)
  }

  fileprivate func steps(_ plan: KubeadmPlan) throws -> [PlanStep] {
    try needs.enumerated().flatMap { index, need -> [PlanStep] in
      var steps: [PlanStep] = []
      if let manager, let package = package(of: need) {
        let input = PackagesInput(manager: manager, packages: [package])
        try input.validate()
        steps = input.steps(plan)
        for index in steps.indices { steps[index].check = .command(need.test.arguments) }
      }
      let problem = need.freePort.map { "an add-on needs port \($0), on which a program of the host listens" }
      steps.append(
        PlanStep(
          "check", "Check that the host has \(need)",
          .require(need.test, code: "NeedMissing", message: problem ?? "an add-on needs \(need), which the host lacks"))
      )
      if let service = need.service {
        steps.append(
          PlanStep("start", "Start \(service)", .unit(name: service + ".service", state: .enabledAndStarted)))
      }
      for step in steps.indices { steps[step].name += "-\(index + 1)" }
      return steps
    }
  }
}

extension HostNeed {
  /// A module is not checked where the kernel has no folder of them, as in a container.
  fileprivate var test: Command {
    if let program { return Script(#"command -v "$1" >/dev/null"#).reading([program]) }
    if let service { return Script(#"systemctl cat "$1.service" >/dev/null"#).reading([service]) }
    if let module { return Script(#"test ! -d "/lib/modules/$(uname -r)" || modprobe -n "$1""#).reading([module]) }
    return Script(#"! ss -Hltnp "sport = :$1" | grep . >&2"#).reading(["\(freePort ?? 0)"])
  }
}

extension TaskDefinition<NeedsInput, NoResult> {
  package static let provideNeeds = TaskDefinition(
    .provideNeeds, words: "check the needs of add-ons on", impact: .softwareInstalled, timeLimitSeconds: 3600,
    simulation: Simulation((2, 2)),
    plan: Plan(title: { context, _ in "check the needs of add-ons on \(context.here)" }, steps: { try $1.steps($0) }),
    risk: { task, _ in
      guard let input = task.input as? NeedsInput else { return "" }
      let packages = Set(input.needs.compactMap(input.package)).sorted().joined(separator: ", ")
      return input.needs.map(\.description).joined(separator: ", ")
        + (packages.isEmpty ? "" : "; if missing, from its own repositories: \(packages)")
    },
    succeeded: { task, site in site.updateMachine { $0.status.provided = task.input?.needs } })
}
