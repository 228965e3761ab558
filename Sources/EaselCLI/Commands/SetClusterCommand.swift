import EaselModel

let setCommand = CommandDefinition(
  name: "set", summary: "Set a cluster's maintenance windows, patch command, check and labels",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"],
      summary: "Set a cluster's maintenance windows, patch command, check and labels",
      discussion: "The change applies at once and touches no host. The value none removes most settings.",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The cluster's name", completes: .clusters, field: FormField("Cluster", example: "edge"))
      ],
      options: [
        .value(
          "window", "WINDOW", "A weekly window such as 'Sat 02:00-05:00'; those given replace all others",
          repeats: true, field: FormField("Windows", example: "'Sat 02:00-05:00'", empty: "none", emptyValue: "none")
        ),
        .value(
          "time-zone", "ZONE", "The time zone of the windows, such as Europe/Berlin (default UTC)",
          field: FormField("Time zone", example: "Europe/Berlin", emptyValue: "none")),
        .value(
          "patch-command", "COMMAND",
          "What easel patch cluster runs as root on each host, such as 'apt-get -y upgrade'",
          field: FormField("Patch command", example: "apt-get -y upgrade", emptyValue: "none")),
        .value(
          "check-pods", "ON", "Whether the check starts its test pods: on or off", choices: ["on", "off"],
          field: FormField(
            "Test pods", standard: "on",
            help: "The health check starts small pods to test the network and DNS. Without them it only reads")),
        .value(
          "label", "KEY=VALUE", "A label, for the waves of a rollout; those given replace all others", short: "l",
          repeats: true,
          field: FormField("Labels", example: "region=south", source: .labels, empty: "none", emptyValue: "none")),
        .value(
          "add-label", "KEY=VALUE", "Add or change a label, and keep the others", repeats: true,
          field: FormField("Add labels", example: "ring=canary", source: .labels)),
        .value(
          "remove-label", "KEY", "Remove a label, and keep the others", repeats: true,
          field: FormField("Remove labels", example: "ring")),
      ], formats: OutputFormat.structures, run: setCluster)
  ])

private func setCluster(_ invocation: Invocation) throws {
  guard invocation.command.options.contains(where: { invocation.has($0.name) }) else {
    let names = invocation.command.options.map { "--\($0.name)" }
    throw invocation.usage("\(invocation.path) needs one of \(names.joined(separator: ", "))")
  }
  let cluster = try invocation.named(Cluster.self)
  var spec = cluster.spec
  if case let texts = invocation.all("window"), !texts.isEmpty {
    spec.maintenance.windows = texts == ["none"] ? nil : try texts.map { try MaintenanceWindow(option: "window", $0) }
  }
  if let zone = invocation.value("time-zone") { spec.maintenance.timeZone = zone == "none" ? nil : zone }
  if let command = invocation.value("patch-command") {
    spec.maintenance.patchCommand = command == "none" ? nil : command
  }
  if let isOn = try invocation.checkPods() { spec.maintenance.checkPods = isOn ? nil : false }
  // An unchanged spec would complete an aborted upgrade.
  var intents: [Intent] =
    spec == cluster.spec ? [] : [.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation)]
  if ["label", "add-label", "remove-label"].contains(where: invocation.has) {
    let wanted = try labels(of: cluster, invocation)
    intents.append(.setLabels(cluster: cluster.name, labels: wanted, expecting: cluster.metadata.labels))
  }
  guard !intents.isEmpty else { return invocation.say("cluster \(cluster.name) is unchanged") }
  try invocation.perform(intents, asks: false)
}

private func labels(of cluster: Cluster, _ invocation: Invocation) throws -> [String: String] {
  var labels = cluster.metadata.labels
  if invocation.has("label") { labels = invocation.all("label") == ["none"] ? [:] : try pairs(invocation, "label") }
  let added = try pairs(invocation, "add-label")
  for key in Set(invocation.all("remove-label")).sorted() {
    guard added[key] == nil else { throw invocation.usage("the label \(key) is both added and removed") }
    guard labels.removeValue(forKey: key) != nil else {
      throw EaselError(
        .notFound, .notFound, "cluster \(cluster.name) has no label \"\(key)\"",
        advice: "see its labels: \(easel: "describe cluster \(cluster.name)")")
    }
  }
  return labels.merging(added) { $1 }
}

extension Invocation {
  /// The value of `--check-pods`; nil without it.
  func checkPods() throws -> Bool? {
    guard let text = value("check-pods") else { return nil }
    guard ["on", "off"].contains(text) else { throw usage("--check-pods takes on or off, not \"\(text)\"") }
    return text == "on"
  }
}
