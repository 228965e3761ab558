import EaselContent
import EaselModel
import EaselSimulation
import EaselSiteAPI
import Glibc

/// Where a profile is chosen.
let profileOption = OptionDefinition.value(
  "profile", "NAME[@VERSION]", "The profile; without a version its newest one", completes: .profiles,
  field: FormField("Profile", example: "edge"))

let addOnProfileOptions: [OptionDefinition] = [
  .value(
    "addon-profile", "NAME[@VERSION]", "A profile whose add-ons come on top; can be repeated", repeats: true,
    completes: .profiles, field: FormField("Add-on profiles", example: "monitoring")),
  .value(
    "remove-addon-profile", "NAME", "Remove an add-on profile with its add-ons", repeats: true, completes: .profiles,
    field: FormField("Add-on profiles to remove", example: "monitoring")),
]

/// The values of a profile's variables.
let variableOptions: [OptionDefinition] = [
  .value(
    "set", "NAME=VALUE", "The value of one of the profile's variables", repeats: true,
    field: FormField("Variables", example: "replicas=2")),
  .value(
    "set-file", "NAME=FILE", "The same from a file, as secrets need it; - is standard input, or asks for it",
    repeats: true, completes: .files,
    field: FormField(
      "Values from files", example: "password=/root/password.txt",
      help: "A name, an equals sign and the file with the value; - as the file asks for the value")),
]

/// - Throws: `NoSuchProfile`, with the versions that there are.
func profile(meaning text: String, in snapshot: SiteSnapshot) throws -> Profile {
  if let profile = snapshot.profiles.first(meaning: text) { return profile }
  var error = snapshot.notFound(.profile, text)
  let versions = snapshot.profiles.versions(of: String(text.prefix { $0 != "@" })).map(\.spec.version)
  if !versions.isEmpty { error.remedy = "its versions are: \(versions.joined(separator: ", "))" }
  throw error
}

/// The values that a command line gives to variables. Those of masked ones are never arguments, which other users can read.
struct GivenValues {
  var plain: [String: String] = [:]
  var masked: [String: Secret] = [:]

  /// - Parameter known: the masked variables that have a value already.
  init(_ invocation: Invocation, for profile: Profile, known: Set<String> = []) throws {
    let secrets = profile.spec.variables.filter(\.masked)
    plain = try pairs(invocation, "set")
    for variable in secrets where plain[variable.name] != nil {
      throw EaselError(
        .usage, .maskedValue, "\(variable.name) is a secret, and other users of this machine can read arguments",
        advice: "use --set-file \(variable.name)=FILE, or --set-file \(variable.name)=- to type it")
    }
    for (name, file) in try pairs(invocation, "set-file") {
      if plain[name] != nil { throw invocation.usage("--set and --set-file both set \(name)") }
      let value = try Self.value(name, file)
      if secrets.contains(where: { $0.name == name }) { masked[name] = Secret(value) } else { plain[name] = value }
    }
    for variable in secrets where variable.required && masked[variable.name] == nil && !known.contains(variable.name) {
      if invocation.has("dry-run") { continue }
      guard Terminal.canAsk, let value = Terminal.askSecret("\(Self.title(variable)): "), !value.isEmpty else {
        throw EaselError(
          .usage, .missingValue, "the variable \(variable.name) of the profile \(profile.stack) has no value",
          advice: "use --set-file \(variable.name)=FILE")
      }
      masked[variable.name] = Secret(value)
    }
  }

  private static func title(_ variable: Profile.Variable) -> String {
    variable.description.isEmpty ? variable.name : "\(variable.name) (\(variable.description))"
  }

  static func value(_ name: String, _ file: String) throws -> String {
    if file == "-", Terminal.canAsk { return Terminal.askSecret("\(name): ") ?? "" }
    let text: String
    do { text = try readText(file) } catch let error as EaselError where file != "-" && access(file, F_OK) != 0 {
      // The name may be the secret itself.
      throw EaselError(
        error.category, .fileUnreadable, "the file for \(name) does not exist",
        advice: "give a file that contains the value, or - to type it")
    }
    guard text.utf8.count <= VariableValidation.maxBytes else {
      throw EaselError(
        .usage, .tooLarge, "\(file) is too large for \(name): a value has at most \(VariableValidation.maxBytes) bytes"
      )
    }
    // Editors end a file with a line break, which is no part of a password.
    return text.last?.isNewline == true ? String(text.dropLast()) : text
  }
}

extension Cluster.Spec {
  /// Takes the profiles that the options name. Variables that they no longer have lose their values.
  ///
  /// - Returns: all its profiles as one.
  mutating func takeProfiles(of invocation: Invocation, in snapshot: SiteSnapshot) throws -> Profile {
    if let text = invocation.value("profile") {
      let reference = try EaselCLI.profile(meaning: text, in: snapshot).reference
      // A cluster's first profile is permanent, and this one also works on top of another.
      if reference == Profile.edge, profile.name != reference.name {
        addOnProfiles.include(reference)
      } else {
        use(reference)
      }
    }
    for text in invocation.all("addon-profile") {
      addOnProfiles.include(try EaselCLI.profile(meaning: text, in: snapshot).reference)
    }
    for name in invocation.all("remove-addon-profile") {
      guard let index = addOnProfiles.firstIndex(where: { $0.name == name || $0.text == name }) else {
        throw EaselError(
          .notFound, .noSuchProfile, "the cluster has no add-on profile \(name)",
          advice: "see: \(easel: "describe cluster NAME")")
      }
      addOnProfiles.remove(at: index)
    }
    let composed = try snapshot.profiles.composed(for: self) ?? EaselCLI.profile(meaning: profile.text, in: snapshot)
    dropUnknownVariables(of: composed)
    return composed
  }
}

// MARK: diff

let diffCommand = CommandDefinition(
  name: "diff", summary: "Compare a cluster with another version of its profile, and change nothing",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"],
      summary: "Show what another version of its profile would change, by layer and by node",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The cluster's name", completes: .clusters, field: FormField("Cluster", example: "edge"))
      ],
      options: [profileOption, variableOptions[0]] + addOnProfileOptions, formats: OutputFormat.structures, run: compare
    )
  ])

private struct ClusterDifference: Encodable {
  var cluster: String
  var from: String
  var to: String
  var layers: [LayerChange]
  var nodes: [NodeChange]
  /// What stands against the change.
  var obstacles: [String]
}

private func compare(_ invocation: Invocation) throws {
  let snapshot = try invocation.snapshot.offeringEdge
  let cluster = try snapshot.require(Cluster.self, invocation.arguments[0])
  var spec = cluster.spec
  if !["profile", "addon-profile", "remove-addon-profile"].contains(where: invocation.has) {
    for used in spec.profiles { spec.use(try profile(meaning: used.name, in: snapshot).reference) }
  }
  _ = try spec.takeProfiles(of: invocation, in: snapshot)
  func text(_ spec: Cluster.Spec) -> String { spec.profiles.map(\.text).joined(separator: ", ") }
  spec.variables.merge(try pairs(invocation, "set")) { $1 }
  var difference = ClusterDifference(
    cluster: cluster.name, from: text(cluster.spec), to: text(spec), layers: [], nodes: [],
    obstacles: [])
  if spec != cluster.spec {
    let changes = Changes([.changeCluster(name: cluster.name, spec: spec, expecting: nil)])
    // The import of a built-in profile can precede it.
    let plans = try invocation.site.send(PlanChanges(changes, isDryRun: true)).plans
    let plan = plans[plans.count - 1]
    (difference.layers, difference.nodes, difference.obstacles) = (plan.layers, plan.nodes, plan.obstacles)
  }
  if invocation.format.isStructured { return try printValue(difference, format: invocation.format) }
  if spec == cluster.spec { return Terminal.out("\(cluster.name) has \(difference.to): nothing would change") }
  Terminal.out("\(cluster.name): from \(difference.from) to \(difference.to)")
  var layers = Table(["LAYER", "FROM", "TO", "CHANGE", "EFFECT"])
  layers.rows = difference.layers.map {
    [$0.name, $0.from ?? "-", $0.to ?? "-", $0.action.words, $0.action == .unchanged ? "-" : $0.effect]
  }
  var nodes = Table(["NODE", "HOST", "EFFECT"])
  nodes.rows = difference.nodes.map { [$0.node, $0.host, $0.effect.isEmpty ? "-" : $0.effect] }
  Terminal.out((section("Layers", layers) + section("Nodes", nodes)).joined(separator: "\n"))
  for obstacle in difference.obstacles { Terminal.out("\nObstacle: \(obstacle)") }
}

// MARK: describe and delete

func profileLines(_ profile: Profile, in snapshot: SiteSnapshot) -> [String] {
  let users = snapshot.clusters.filter { $0.spec.profiles.contains(profile.reference) }.map(\.name)
  var lines = ["Used by:         \(users.isEmpty ? "no cluster" : users.joined(separator: ", "))"]
  if !profile.spec.layers.isEmpty {
    var table = Table(["NAME", "KIND", "VERSION", "NAMESPACE", "CONTENTS"])
    table.rows = profile.spec.layers.map { layer in
      let files = (layer.chart.map { ["chart \($0.path)"] } ?? []) + layer.manifests.map(\.path)
      return [
        layer.name, layer.kind.words, layer.version, layer.namespace ?? "-",
        files.isEmpty ? "-" : files.joined(separator: ", "),
      ]
    }
    lines += section("Layers", table)
  }
  if case let needs = profile.spec.layers.flatMap({ layer in
    ((layer.requires ?? []).map(\.description) + (layer.needs ?? [])).map { "  \(layer.name): \($0)" }
  }),
    !needs.isEmpty
  {
    lines += ["", "Needs:"] + needs
  }
  let images = profile.spec.images(values: [:], forAnyChoice: true)
  let unknown = profile.spec.layers.compactMap { layer in
    layer.content?.renderProblem.map { "  not known for the chart of \(layer.name): \($0)" }
  }
  if !images.all.isEmpty || !unknown.isEmpty {
    lines += ["", "Images:"] + images.required.map { "  \($0)" } + images.likely.map { "  \($0) (likely)" } + unknown
  }
  if !profile.spec.variables.isEmpty {
    var table = Table(["NAME", "TYPE", "DEFAULT", "DESCRIPTION"])
    table.rows = profile.spec.variables.map { variable in
      let type = variable.choices.isEmpty ? variable.type.words : variable.choices.joined(separator: " or ")
      return [
        variable.name, variable.masked ? "secret" : type, variable.default ?? (variable.required ? "required" : "-"),
        variable.description,
      ]
    }
    lines += section("Variables", table)
  }
  return lines
}

let deleteProfileCommand = CommandDefinition(
  name: "profile", aliases: ["profiles"], summary: "Delete a version of a profile that no cluster uses",
  arguments: [
    ArgumentDefinition(
      name: "NAME@VERSION", help: "The profile and its version", completes: .profiles,
      field: FormField("Profile", example: "shop@1.0.0"))
  ],
  options: changeOptions, formats: OutputFormat.all
) { invocation in
  let name = invocation.arguments[0]
  let snapshot = try invocation.snapshot
  let wanted = try profile(meaning: name, in: snapshot)
  let versions = snapshot.profiles.versions(of: name)
  if versions.count > 1 {
    throw invocation.usage(
      "\(name) has the versions \(versions.map(\.spec.version).joined(separator: ", ")): write \(name)@VERSION")
  }
  try invocation.perform(.deleteProfile(name: wanted.name))
}

// MARK: rollout

let rolloutCommand = CommandDefinition(
  name: "rollout", summary: "Bring a version of a profile to the clusters that use it, one after another",
  subcommands: [
    CommandDefinition(
      name: "profile", aliases: ["profiles"],
      summary: "Bring a version of a profile to the clusters that use it, one after another",
      discussion:
        "Each cluster gets an operation, which starts when the add-ons of the clusters before it are healthy. If more than\n"
        + "--max-failures stop, the rest wait: retry them to continue, or abort them to end the rollout. A cluster that cannot be reached\n"
        + "is deferred until it is back.",
      arguments: [
        ArgumentDefinition(
          name: "NAME[@VERSION]", help: "The profile; without a version its newest one", completes: .profiles,
          field: FormField("Profile", example: "shop@1.1.0"))
      ],
      options: [
        .value(
          "first", "CLUSTER", "The cluster to start with (default: the first by name)", completes: .clusters,
          field: FormField("Start with", example: "edge")),
        .value(
          "wave", "KEY=VALUE", "Clusters with this label change together; those in no wave come last", repeats: true,
          field: FormField("Waves", example: "region=south", source: .labels)),
        .value(
          "max-failures", "N", "How many clusters may fail before the rest wait (default 0)",
          field: FormField("Failures allowed", example: "2")), scheduleOption,
      ] + changeOptions,
      formats: OutputFormat.all
    ) { invocation in
      let snapshot = try invocation.snapshot
      let wanted = try profile(meaning: invocation.arguments[0], in: snapshot).reference
      let first = try invocation.value("first").map { try snapshot.require(Cluster.self, $0) }
      if let first, !first.spec.profiles.contains(where: { $0.name == wanted.name }) {
        throw invocation.usage("cluster \(first.name) does not use \(wanted.name)")
      }
      let intents = try snapshot.rollout(
        of: wanted, first: first?.name, waves: invocation.all("wave"),
        maxFailures: invocation.integer("max-failures") ?? 0)
      guard !intents.isEmpty else {
        return Terminal.err("no cluster has another version of \(wanted.name) than \(wanted.version)")
      }
      try invocation.perform(intents)
    }
  ])
