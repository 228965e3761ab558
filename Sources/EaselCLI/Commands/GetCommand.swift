import EaselModel
import EaselSiteAPI

let getCommand = CommandDefinition(
  name: "get", summary: "List objects, or show one",
  arguments: [
    ArgumentDefinition(
      name: "TYPE", help: (Kind.plurals + ["packs"] + WorkloadType.allCases.map(\.rawValue)).joined(separator: ", "),
      completes: .types,
      field: FormField(
        "Kind of object", example: "clusters", help: "Besides the site's own objects: packs, pods, claims and warnings")
    ),
    ArgumentDefinition(
      name: "NAME", help: "Only the objects with these names", required: false, repeats: true, completes: .named,
      field: FormField("Names", example: "edge", empty: "all")),
  ],
  options: [
    .value(
      "cluster", "NAME", "Only objects of this cluster", completes: .clusters,
      field: FormField("Cluster", example: "edge")),
    .value(
      "selector", "SELECTOR",
      "Only objects with these labels: zone=a, zone!=a, zone in (a,b), zone, !zone; separated by commas",
      short: "l", field: FormField("With the labels", example: "region=south", source: .labels)), packsOption,
  ] + workloadOptions,
  formats: OutputFormat.all
) { invocation in
  // `TYPE/NAME` is understood as everywhere in kubectl.
  var words = invocation.arguments[0].split(separator: "/", maxSplits: 1).map(String.init)
  words += invocation.arguments.dropFirst()
  if ["pack", "packs"].contains(words.first?.lowercased()) {
    return try printPacks(invocation, named: Array(words.dropFirst()))
  }
  if let type = WorkloadType(word: words.first ?? "") {
    return try printWorkloads(type, named: Array(words.dropFirst()), invocation)
  }
  if let option = ["namespace", "node"].first(where: invocation.has) {
    throw invocation.usage("--\(option) is for pods")
  }
  let type = try Kind(word: words.first ?? "")
  let snapshot = try invocation.site.snapshot(toShow: type)
  let names = words.dropFirst().map { type.fullName($0, in: snapshot) }
  var objects = type.objects(in: snapshot)
  for name in names where !objects.contains(where: { $0.name == name }) { throw snapshot.notFound(type, name) }
  if !names.isEmpty { objects = objects.filter { names.contains($0.name) } }
  if let name = invocation.value("cluster") {
    guard let cluster = snapshot.clusters.first(named: name) else {
      throw snapshot.notFound(.cluster, name)
    }
    objects = objects.filter {
      $0.scope == cluster.uid || ($0 as? Host)?.status.cluster == name
        || ($0 as? VolumeBackup)?.spec.cluster.name == name
    }
  }
  if let labels = try invocation.selector {
    objects = objects.filter { labels.matches($0.metadata.labels) }
  }
  let isPart = invocation.has("cluster") || invocation.has("selector")
  try printObjects(
    objects, type: type, single: names.count == 1 || type == .site, in: snapshot, format: invocation.format,
    isPart: isPart)
  guard !invocation.format.isStructured else { return }
  warnOfAge(of: objects, in: snapshot, invocation.site)
  try warnOfStandstill(of: objects, in: snapshot, invocation.site)
}
