import EaselAgentProtocol
import EaselModel
import EaselSiteAPI

let checkCommand = CommandDefinition(
  name: "check", summary: "Find out whether a cluster or a host's network works, or whether a change would",
  subcommands: [
    checkClusterCommand,
    CommandDefinition(
      name: "host", summary: "Check a host's gateway, DNS and time, its cluster's registries, and the other members",
      discussion: "The host's agent makes the connections. Exit status 1 if one fails.",
      arguments: [
        ArgumentDefinition(
          name: "HOST", help: "The host's name", completes: .hosts, field: FormField("Host", example: "node1"))
      ],
      formats: OutputFormat.structures
    ) { invocation in
      let checks = try invocation.site.send(CheckNetwork(host: invocation.arguments[0]))
      try invocation.print(ItemList(kind: "NetworkCheck", items: checks)) {
        var table = Table(["CHECK", "RESULT", "DETAIL"])
        table.rows = checks.map { [$0.subject, $0.verdict.rawValue, $0.message] }
        Terminal.out(table.text() + "\n" + checks.verdict)
      }
      if checks.contains(where: { $0.verdict == .failed }) { throw Ending(status: 1) }
    },
    CommandDefinition(
      name: "upgrade", summary: "Will this upgrade work, and if not, what is missing on which host?",
      discussion:
        "It checks the rules, the content and every host of the cluster, and needs no internet connection. Exit status 3 if something is\n"
        + "missing or refused.",
      arguments: [
        ArgumentDefinition(
          name: "CLUSTER", help: "The cluster's name", completes: .clusters,
          field: FormField("Cluster", example: "edge"))
      ],
      options: [
        .value(
          "version", "VERSION", "The Kubernetes version, for example v1.32.1", completes: .versions,
          field: FormField("Kubernetes", example: "v1.35.6", isRequired: true))
      ],
      formats: OutputFormat.structures
    ) { invocation in
      guard let text = invocation.value("version") else {
        throw invocation.usage("\(invocation.path) needs --version, for example --version v1.35")
      }
      let version =
        try KubernetesVersion(text) ?? kubernetesVersion(invocation, toUpgrade: invocation.named(Cluster.self))
      let checkup = try invocation.site.send(CheckUpgrade(cluster: invocation.arguments[0], version: version))
      try invocation.print(checkup) { tell(checkup) }
      if !checkup.isPossible { throw Ending(status: 3) }
    },
  ])

private func tell(_ checkup: UpgradeCheckup) {
  let change = "from \(checkup.from) to \(checkup.to)"
  if checkup.isPossible { return Terminal.out("\(checkup.cluster) can be upgraded \(change): nothing is in the way") }
  Terminal.out("\(checkup.cluster) cannot be upgraded \(change) yet:")
  for problem in checkup.problems {
    Terminal.out("  \(problem.host ?? checkup.cluster): \(problem.message) [\(problem.code)]")
  }
}
