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

  func steps(_ plan: KubeadmPlan) -> [PlanStep] {
    // A fresh cloud host runs its own updates for some minutes.
    let options = manager == "apt-get" ? ["-o", "DPkg::Lock::Timeout=600"] : []
    let refresh = PlanStep(
      "refresh", "Read the lists of packages",
      .run(plan.packageCommand(["apt-get", "update"], successStatuses: [0, 100])),
      check: .idempotent(because: "it only reads the repositories"), timeLimitSeconds: 600)
    let needsModules = packages.contains { $0.contains("-modules-extra-") }
    let words = needsModules ? Self.advisingReboot.command(install + options).arguments : install + options
    // zypper has installed the packages, but asks for a reboot, has skipped a repository, or one of their scripts has failed.
    let statuses: [Int32] = manager == "zypper" ? [0, 102, 106, 107] : [0]
    return (manager == "apt-get" ? [refresh] : []) + [
      PlanStep(
        "install", "Install \(packages.joined(separator: ", "))",
        .run(plan.packageCommand(words, successStatuses: statuses)),
        check: .idempotent(because: "an installed package stays installed"), timeLimitSeconds: 1500)
    ]
  }

  private static let advisingReboot = Script(
    #"""
    "$@" && exit 0
    echo "if the repository no longer has the modules of the running kernel, update the host and reboot it" >&2
    exit 1
    """#)
}

extension KubeadmPlan {
  /// A command that uses the host's package manager. A proxy with a login is left out, as the command's output is logged.
  func packageCommand(_ words: [String], successStatuses: [Int32] = [0]) -> Command {
    let proxy = settings.values.proxy
    let direct = (["localhost", "127.0.0.1"] + proxy.noProxy).joined(separator: ",")
    let fallback = proxy.login ? ["", "", ""] : [proxy.http, proxy.https, direct]
    return Command(
      Self.withProxy.command(["/etc/environment"] + fallback + words).arguments,
      environment: ["DEBIAN_FRONTEND": "noninteractive", "ZYPP_LOCK_TIMEOUT": "600"], successStatuses: successStatuses)
  }

  /// The host's own proxy takes precedence. Its file is PAM's, and no shell script.
  static let withProxy = Script(
    #"""
    file=$1
    own() { sed -nE "s/^[[:space:]]*(export +)?$1=[\"']?([^\"'[:cntrl:]]*).*/\2/Ip" "$file" 2>/dev/null | tail -n 1; }
    http=$(own http_proxy) https=$(own https_proxy) direct=$(own no_proxy)
    test -n "$http$https" || http=$2 https=$3 direct=$4
    test -z "$http$https" || export http_proxy="$http" https_proxy="$https" no_proxy="$direct"
    shift 4
    exec "$@"
    """#)
}

extension TaskDefinition<PackagesInput, NoResult> {
  package static let installPackages = TaskDefinition(
    .installPackages, words: "install missing packages on", impact: .softwareInstalled, timeLimitSeconds: 2200,
    simulation: Simulation((15, 5)),
    plan: Plan(title: { context, _ in "install packages on \(context.here)" }, steps: { $1.steps($0) }),
    risk: { task, _ in
      (task.input as? PackagesInput).map { "from its own repositories: \($0.packages.joined(separator: ", "))" } ?? ""
    },
    succeeded: { task, site in site.updateHost { $0.takeIn(task) } })
}
