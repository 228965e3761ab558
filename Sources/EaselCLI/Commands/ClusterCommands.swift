import EaselClusterAPI
import EaselContent
import EaselEngine
import EaselModel
import EaselSiteAPI

private let clusterName = ArgumentDefinition(
  name: "NAME", help: "The cluster's name", completes: .clusters, field: FormField("Cluster", example: "edge"))

/// What a new cluster consists of, wherever its machines come from.
let definitionOptions: [OptionDefinition] = [
  .value(
    "version", "VERSION",
    "v1.35.6, or v1.35 for its newest patch (default: the newest); upstream is asked only if the content has none",
    completes: .versions, field: FormField("Kubernetes", example: "v1.35")),
  .value(
    "control-plane", "N", "Control-plane machines: 1, 3, 5 or 7 (default 1)",
    field: FormField("Control planes", example: "3")),
  .value(
    "workers", "N", "Workers, in a pool named workers (default 0); with --environment also a range such as 2..6",
    field: FormField("Workers", example: "2")),
  .value("pool", "NAME=N", "A pool of workers", repeats: true, field: FormField("Pools", example: "gpu=2")),
  .value("pod-cidr", "CIDR", "The pods' network; permanent", field: FormField("Pod network", example: "10.244.0.0/16")),
  .value(
    "service-cidr", "CIDR", "The services' network; permanent",
    field: FormField("Service network", example: "10.96.0.0/12")),
]

private let untestedOption = OptionDefinition.flag(
  "allow-untested", "Try the minor after the newest that Easel knows, by the rules of that one",
  field: FormField("Allow an untested version"))

let createCommand = CommandDefinition(
  name: "create", summary: "Create a cluster, or the folder of a profile",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"],
      summary: "Create a cluster on free hosts, or in an environment such as AWS",
      discussion:
        "Hosts that you do not list are chosen from the free ones in order of their names; the plan shows them. Missing Kubernetes\n"
        + "files are downloaded first; the plan shows how much and from where.\n\n"
        + "With --environment, Cluster API creates the machines. What the environment needs is given with --set, for example\n"
        + "--set region=eu-central-1.",
      arguments: [clusterName],
      options: definitionOptions + [
        .value(
          "mode", "MODE",
          "Where it runs (default: controller with --environment, appliance if all hosts are boxes, else agent)",
          choices: Cluster.Mode.allCases.map(\.rawValue), field: FormField("Mode", empty: "Automatic")),
        environmentOption,
        .value(
          "account", "NAME", "The account in the environment (default: the only one)", completes: .accounts,
          field: FormField("Account", example: "aws-prod")),
        .value(
          "management", "NAME", "The management cluster that creates it (default: the only one)",
          completes: .managements, field: FormField("Management cluster", example: "management")),
      ] + hostOptions + [
        .value(
          "profile", "NAME[@VERSION]",
          "The profile, such as edge with storage, ingress and metrics (default kubeadm; with --environment its own)",
          completes: .profiles, field: FormField("Profile", example: "edge")),
        addOnProfileOptions[0],
        .value(
          "endpoint", "HOST:PORT", "The load balancer in front of the API servers; permanent",
          field: FormField("Endpoint", example: "api.example.com:6443")),
        .value(
          "label", "KEY=VALUE", "A label of the cluster", short: "l", repeats: true,
          field: FormField("Labels", example: "region=south", source: .labels)),
        .value(
          "set", "NAME=VALUE", "The value of one of the profile's variables, or of the environment's fields",
          repeats: true, field: FormField("Values", example: "region=eu-central-1")),
        variableOptions[1], patchOption, untestedOption,
      ] + settingsOptions + clusterChangeOptions, formats: OutputFormat.all
    ) { invocation in
      let snapshot = try invocation.snapshot.offeringEdge
      // A site has the built-in profile of an environment only after its first use.
      let builtIn = invocation.value("environment").map(Cluster.Infrastructure.builtInProfile)
      let named = invocation.value("profile").flatMap {
        $0 == builtIn && snapshot.profiles.first(meaning: $0) == nil ? nil : $0
      }
      let base = try EaselCLI.profile(meaning: named ?? Profile.builtInName, in: snapshot)
      let addOns = try invocation.all("addon-profile").map { try EaselCLI.profile(meaning: $0, in: snapshot).reference }
      let profile = snapshot.profiles.composed(base.reference, addOns) ?? base
      let infrastructure = try infrastructure(invocation, in: snapshot)
      let image = try applianceImage(invocation, for: profile)
      var request = try clusterRequest(
        invocation, of: profile, addOns: addOns, image: image,
        within: infrastructure == nil ? nil : Blueprint.supportedMinors)
      if let infrastructure {
        request.infrastructure = infrastructure
      } else if !invocation.has("dry-run") {
        try waitForHosts(request.spec.machineCount, in: invocation.site)
      }
      let values = try GivenValues(invocation, for: profile)
      var spec = request.spec
      try spec.take(values.plain, of: profile, invocation)
      spec.addOnProfiles = addOns
      spec.takeUntested(of: invocation)
      let logins = try RegistryLoginFiles(invocation)
      try spec.takeSettings(of: invocation, logins: logins)
      let secrets = values.masked.merging(logins.secrets(for: spec.settings)) { $1 }

      try offerManagement(for: spec, named: invocation.arguments[0], invocation)
      try invocation.perform(
        .createCluster(name: invocation.arguments[0], spec: spec, labels: try pairs(invocation, "label")),
        secrets: [invocation.arguments[0]: secrets])
    },
    createProfileCommand,
  ])

func clusterRequest(
  _ invocation: Invocation, of profile: Profile, addOns: [Cluster.ProfileReference] = [], image: OSImage? = nil,
  within limit: KubernetesMinors? = nil
)
  throws -> ClusterRequest
{
  var request = ClusterRequest(
    profile: profile.reference,
    version: try image?.kubernetesVersion
      ?? kubernetesVersion(invocation, for: [profile.reference] + addOns, within: limit))
  request.image = image
  request.controlPlaneReplicas = try invocation.integer("control-plane")
  request.endpoint = invocation.value("endpoint")
  request.podCIDR = invocation.value("pod-cidr")
  request.serviceCIDR = invocation.value("service-cidr")
  request.pools = try poolSizes(invocation).map { Cluster.Pool(name: $0.name, size: $0.size) }
  request.usesDefaultRollout = true
  try invocation.preferHosts(controlPlane: &request.controlPlaneHosts, pools: &request.pools)
  return request
}

let scaleCommand = CommandDefinition(
  name: "scale", summary: "Change how many machines a cluster has",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"], summary: "Change how many machines a cluster has",
      arguments: [clusterName],
      options: [
        .value(
          "control-plane", "N", "Control-plane machines: 1, 3, 5 or 7", field: FormField("Control planes", example: "3")
        ),
        .value(
          "workers", "N", "Machines of the pool workers; in controller mode also a range for the autoscaler: 2..6",
          field: FormField("Workers", example: "2")),
        .value(
          "pool", "NAME=N", "Machines of a pool; a new pool is created", repeats: true,
          field: FormField("Pools", example: "gpu=2")),
        .value(
          "set", "NAME=VALUE", "In controller mode: a field of the environment, or POOL.FIELD for one pool",
          repeats: true,
          field: FormField(
            "Values", example: "diskGiB=100",
            help:
              "In controller mode: a field of the environment. For one pool, put its name and a dot before the field")),
      ] + hostOptions + clusterChangeOptions, formats: OutputFormat.all
    ) { invocation in
      let snapshot = try invocation.snapshot
      let cluster = try snapshot.require(Cluster.self, invocation.arguments[0])
      var spec = cluster.spec.scaled(
        controlPlane: try invocation.integer("control-plane"), pools: try poolSizes(invocation), cluster, in: snapshot)
      try spec.take(pairs(invocation, "set"), of: nil, invocation)
      try invocation.preferHosts(controlPlane: &spec.controlPlane.hosts, pools: &spec.pools)
      if !["control-plane", "workers", "pool"].contains(where: invocation.has) {
        throw invocation.usage("give what to scale: --control-plane N, --workers N or --pool NAME=N")
      }
      try invocation.requireRoom(forHostsOf: spec, besides: cluster.spec, among: snapshot.machines.of(cluster.uid))
      try invocation.perform(
        .changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation))
    }
  ])

let pauseCommand = pausing(
  "pause", true, "Let Cluster API leave a cluster's machines as they are",
  discussion:
    "Until it is resumed, no machine is created, replaced or deleted, for example while the environment is being repaired.\n"
    + "Its workloads keep running.")

let resumeCommand = pausing("resume", false, "Let Cluster API manage the machines of a paused cluster again")

private func pausing(
  _ name: String, _ isPaused: Bool, _ summary: String, discussion: String = ""
) -> CommandDefinition {
  let object = CommandDefinition(
    name: "cluster", aliases: ["clusters", "cl"], summary: summary, discussion: discussion, arguments: [clusterName],
    options: changeOptions, formats: OutputFormat.all
  ) { invocation in
    let cluster = try invocation.named(Cluster.self)
    var spec = cluster.spec
    guard spec.has(.clusterAPI) else {
      throw EaselError(
        .refused, .notApplicable,
        "cluster \(cluster.name) is in \(spec.mode.words) mode: only clusters in controller mode can be paused")
    }
    spec.infrastructure?.paused = isPaused ? true : nil
    try invocation.perform(.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation))
  }
  return CommandDefinition(name: name, summary: summary, subcommands: [object])
}

let upgradeCommand = CommandDefinition(
  name: "upgrade",
  summary:
    "Upgrade a cluster to another version of Kubernetes, of its profile, or of its boxes' image; or Easel itself",
  subcommands: [
    upgradeSiteCommand,
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"],
      summary: "Upgrade a cluster to another version of Kubernetes, of its profile, or of its boxes' image",
      discussion:
        "Add-ons that leave the profile are removed. Their volume claims and custom resources stay unless --delete-data names the add-on;\n"
        + "--yes does not delete them. In controller mode, --set also takes the fields of the environment, such as a new image.",
      arguments: [clusterName],
      options: [
        .value(
          "version", "VERSION",
          "v1.35.6, or v1.35 for its newest patch in the content, else upstream (without options: the console's choice)",
          completes: .versions, field: FormField("Kubernetes", example: "v1.35")), profileOption,
        .value(
          "image", "NAME@NUMBER",
          "For a cluster of boxes: their next system, with its Kubernetes; NAME alone for the newest",
          field: FormField(
            "System image", example: "shop-os@2", source: .images,
            help: "For a cluster of boxes: their next system, with its Kubernetes; without a number, the newest")),
        .flag(
          "tools",
          "Only containerd, runc and the CNI plugins, to those that the site's content has for the cluster's version",
          field: FormField("Only the tools")),
        .value(
          "delete-data", "ADDON", "Also delete the data of an add-on that leaves the profile", repeats: true,
          field: FormField("Delete the data of", example: "longhorn")),
      ]
        + addOnProfileOptions + variableOptions + [patchOption, untestedOption, scheduleOption] + clusterChangeOptions,
      formats: OutputFormat.all,
      run: upgrade),
  ])

private func upgrade(_ invocation: Invocation) throws {
  let changes = ["version", "image", "profile", "addon-profile", "remove-addon-profile", "set", "set-file", "patch"]
  if invocation.has("tools") {
    if let other = changes.first(where: invocation.has) {
      throw invocation.usage("--tools cannot be combined with --\(other)")
    }
    return try invocation.perform(.run(.upgradeTools, cluster: invocation.named(Cluster.self).name))
  }
  let usage = invocation.usage(
    "\(invocation.path) needs --version or --profile, or --image for boxes; for example --version v1.35")
  // Only someone who reads the plan may leave the version to Easel.
  if !changes.contains(where: invocation.has), invocation.has("yes") { throw usage }
  let snapshot = try invocation.snapshot.offeringEdge
  let cluster = try snapshot.require(Cluster.self, invocation.arguments[0])
  var spec = cluster.spec
  if !changes.contains(where: invocation.has) {
    let catalog = VersionCatalog(local: try invocation.site.send(ListVersions()).kubernetes, site: snapshot.site.spec)
    guard !spec.has(.images),
      let version = catalog.upgradeProposal(for: spec, allowed: snapshot.profiles.minors(allowedBy: spec.profiles))
    else { throw usage }
    spec.kubernetesVersion = version
  }
  let wanted = try spec.takeProfiles(of: invocation, in: snapshot)
  let values = try GivenValues(invocation, for: wanted, known: cluster.maskedValues)
  try spec.take(values.plain, of: wanted, invocation)

  if let name = invocation.value("image") {
    guard spec.has(.images) else {
      throw EaselError(
        .refused, .notApplicable, "cluster \(cluster.name) is in \(spec.mode.words) mode, and has no system image",
        advice: "use --version")
    }
    spec.use(try osImage(named: name, invocation))
  } else if invocation.has("version") {
    spec.kubernetesVersion = try kubernetesVersion(invocation, toUpgrade: cluster)
    spec.takeUntested(of: invocation)
  }
  let intent = Intent.changeCluster(
    name: cluster.name, spec: spec, expecting: cluster.metadata.generation, deleteData: invocation.all("delete-data"))
  // What leaves the profile is removed, so that is said also to who confirms it beforehand.
  if spec.profiles != cluster.spec.profiles, invocation.has("yes"), !invocation.has("dry-run"),
    !invocation.format.isForPrograms
  {
    _ = try invocation.printPlans(PlanChanges(Changes([intent])), format: .table)
  }
  try invocation.perform(intent, secrets: [cluster.name: values.masked])
}

let deleteCommand = CommandDefinition(
  name: "delete", summary: "Delete a cluster and free its hosts, or delete a profile",
  subcommands: [
    CommandDefinition(
      name: "cluster", aliases: ["clusters", "cl"],
      summary: "Delete a cluster with all its workloads and data, and free its hosts",
      arguments: [clusterName], options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      try invocation.perform(.deleteCluster(name: invocation.named(Cluster.self).name))
    },
    deleteProfileCommand,
  ])

let machineName = ArgumentDefinition(
  name: "MACHINE", help: "The name of the machine, or of its node", completes: .machines,
  field: FormField("Machine", example: "edge-workers-1"))
let machineWords = ["machines", "node", "nodes", "ma", "no"]

let removeCommand = CommandDefinition(
  name: "remove", summary: "Remove a machine from its cluster",
  subcommands: [
    CommandDefinition(
      name: "machine", aliases: machineWords, summary: "Drain a machine, remove it from its cluster and free its host",
      arguments: [machineName], options: changeOptions, formats: OutputFormat.all
    ) { invocation in
      let machine = try machine(named: invocation.arguments[0], in: invocation.snapshot)
      try invocation.perform(.removeMachine(cluster: machine.spec.cluster.name, machine: machine.name))
    },
    CommandDefinition(
      name: "host", aliases: ["hosts"], summary: "Remove a free host from the site and uninstall the agent",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "The host's name", completes: .hosts, field: FormField("Host", example: "node1"))
      ],
      options: [.flag("force", "Also if the host cannot be reached", field: FormField("Even if unreachable"))]
        + changeOptions, formats: OutputFormat.all,
      run: removeHost),
  ])

// MARK: Reading arguments

/// The machine of that name, or the one whose node is called so in Kubernetes, as who comes from kubectl says it.
func machine(named name: String, in snapshot: SiteSnapshot) throws -> Machine {
  let plain = name.split(separator: "/").last.map(String.init) ?? name
  if let machine = snapshot.machines.first(named: plain) { return machine }
  let nodes = snapshot.machines.filter { $0.spec.nodeName == plain }
  guard nodes.count == 1 else { throw snapshot.notFound(.machine, plain) }
  return nodes[0]
}

/// `--workers N` and `--pool NAME=N`, by name.
private func poolSizes(_ invocation: Invocation) throws -> [(name: String, size: PoolSize)] {
  func size(_ option: String, _ text: String) throws -> PoolSize {
    if let size = PoolSize(text) { return size }
    throw invocation.usage("--\(option): \"\(text)\" is neither a number nor a range such as 2..6")
  }
  var wanted = try pairs(invocation, "pool").map { (name: $0, size: try size("pool", $1)) }
  if let text = invocation.value("workers") { wanted.append((ClusterDefaults.poolName, try size("workers", text))) }
  guard Set(wanted.map(\.name)).count == wanted.count else {
    throw invocation.usage("--workers and --pool both set the size of the pool workers")
  }
  return wanted.sorted { $0.name < $1.name }
}

/// The `KEY=VALUE` pairs of an option that may repeat.
func pairs(_ invocation: Invocation, _ option: String) throws -> [String: String] {
  var result: [String: String] = [:]
  for text in invocation.all(option) {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 2, !parts[0].isEmpty else {
      // In the place of a file, it may be the secret itself.
      throw invocation.usage(
        "--\(option) takes " + (option == "set-file" ? "NAME=FILE" : "NAME=VALUE, not \"\(text)\""))
    }
    guard result.updateValue(parts[1], forKey: parts[0]) == nil else {
      throw invocation.usage("--\(option) sets \(parts[0]) twice")
    }
  }
  return result
}

func commaList(_ text: String?) -> [String] { text?.split(separator: ",").map(String.init) ?? [] }

/// Waits for hosts that are just being added, where a cluster needs them: a plan without them would say nothing.
func waitForHosts(_ count: Int, in site: SiteSession) throws {
  let snapshot = try site.snapshot()
  guard snapshot.freeHosts.count < count else { return }
  for operation in snapshot.operations where operation.spec.verb == .addHost && operation.status.phase.isMoving {
    var follower = OperationFollower(site: site, timeoutSeconds: nil, stream: 2, isNew: false)
    _ = try follower.follow(ObjectReference(operation))
  }
}

/// The version that `--version` names for an upgrade. No source is asked about an older minor, which is refused anyway.
func kubernetesVersion(_ invocation: Invocation, toUpgrade cluster: Cluster) throws -> KubernetesVersion {
  if let wish = invocation.value("version").flatMap({ try? VersionWish($0) }),
    let running = cluster.status.kubernetesVersion, wish.minor < running.minor,
    let older = wish.exact ?? KubernetesVersion("v1.\(wish.minor).0")
  {
    return older
  }
  return try kubernetesVersion(invocation, for: cluster.spec.profiles)
}

/// The version that `--version` names; without the option, the proposal for the profiles.
func kubernetesVersion(
  _ invocation: Invocation, for profiles: [Cluster.ProfileReference], within limit: KubernetesMinors? = nil
) throws -> KubernetesVersion {
  do {
    return try invocation.site.send(ResolveVersion(invocation.value("version"), profiles: profiles, limit: limit))
  } catch let error as EaselError where error.is(.invalidVersion) {
    throw invocation.usage(
      "--version takes a Kubernetes version such as v1.35 or v1.35.6, not \"\(invocation.value("version") ?? "")\"")
  }
}
