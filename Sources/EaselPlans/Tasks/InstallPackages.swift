internal import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// Install what a node needs with the host's own package manager, and read the inventory again.
  package static let installPackages = TaskVerb("install-packages")
}

package struct PackagesInput: TaskInput {
  package var manager: String
  package var packages: [String]

  package func validate() throws {
    try ContextCheck.check(HostRequirement.packageManagers.contains(manager), manager, "a package manager", "manager")
    for name in packages {
      try ContextCheck.check(Argument.isFileName(name.replacing("+", with: "")), name, "a package", "packages")
    }
  }

  fileprivate var install: [String] {
    [manager] + (manager == "zypper" ? ["-n", "install"] : ["install", "-y"])
      + (manager == "apt-get" ? ["--no-install-recommends"] : []) + packages
  }

  /// To paste into a shell.
  package var commandLine: String {
    (manager == "apt-get" ? "apt-get update && " : "") + install.joined(separator: " ")
  }

  fileprivate var steps: [PlanStep] {
    // A fresh cloud host runs its own updates for some minutes.
    let options = manager == "apt-get" ? ["-o", "DPkg::Lock::Timeout=600"] : []
    let refresh = PlanStep(
      "refresh", "Read the lists of packages", .run(Command(["apt-get", "update"], successStatuses: [0, 100])),
      check: .idempotent(because: "it only reads the repositories"), timeLimitSeconds: 600)
    return (manager == "apt-get" ? [refresh] : []) + [
      PlanStep(
        "install", "Install \(packages.joined(separator: ", "))",
        .run(Command(install + options, environment: ["DEBIAN_FRONTEND": "noninteractive"])),
        check: .idempotent(because: "an installed package stays installed"), timeLimitSeconds: 1500)
    ]
  }
}

extension TaskDefinition<PackagesInput, NoResult> {
  package static let installPackages = TaskDefinition(
    .installPackages, words: "install missing packages on", impact: .softwareInstalled, timeLimitSeconds: 2200,
    simulation: Simulation((15, 5)),
    plan: Plan(title: { context, _ in "install packages on \(context.here)" }, steps: { $1.steps }),
    risk: { task, _ in
      (task.input as? PackagesInput).map { "from its own repositories: \($0.packages.joined(separator: ", "))" } ?? ""
    },
    succeeded: { task, site in site.updateHost { $0.takeIn(task) } })
}
