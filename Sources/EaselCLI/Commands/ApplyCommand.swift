import EaselModel
import EaselSiteAPI
import EaselYAML

let applyCommand = CommandDefinition(
  name: "apply", summary: "Create or change objects from files",
  discussion:
    "A file contains clusters, hosts and the site as `easel get -o yaml` prints them. They are applied in order and in one transaction: if one\n"
    + "is refused, nothing changes. A cluster may use hosts that precede it, and waits until they are ready. With --wait, the first\n"
    + "operation that does not succeed ends the wait; the others continue. A folder contains a profile, or versions of one in folders of\n"
    + "their own; adding a profile changes no cluster and is not confirmed. A profile that Palette has exported is converted.",
  options: [
    .value(
      "filename", "FILE", "A YAML or JSON file, or a profile's folder; - is standard input", short: "f", repeats: true,
      completes: .files, field: FormField("Files", example: "cluster.yaml")),
    registryLoginOption, proxyLoginOption,
  ] + clusterChangeOptions, formats: OutputFormat.all
) { invocation in
  var manifests = try readManifests(invocation, stores: !invocation.has("dry-run"))

  let snapshot = try invocation.snapshot
  try invocation.site.send(ListVersions()).adoptVersionTable()
  try refuseDefects(of: manifests, in: snapshot)
  let secrets = try RegistryLoginFiles(invocation).attach(to: &manifests, in: snapshot, of: invocation.site)
  let changes = try changes(by: manifests, in: snapshot, format: invocation.format)
  guard !changes.isEmpty else {
    let profiles = manifests.compactMap { $0.record.as(Profile.self) }.map {
      Intent.importProfile(name: $0.stack, spec: $0.spec)
    }
    if !invocation.has("dry-run"), !profiles.isEmpty { try invocation.site.send(StoreLayers(Changes(profiles))) }
    return
  }
  let asks = changes.contains { if case .importProfile = $0.intent { false } else { true } }
  try invocation.perform(
    changes.map(\.intent), asks: asks, secrets: secrets, locate: { changes[$0].manifest.placed($1) })
}

/// The changes that manifests ask for, in their order; says of which all is as the file says.
func changes(
  by manifests: [Manifest], in snapshot: SiteSnapshot, format: OutputFormat = .table
) throws -> [(manifest: Manifest, intent: Intent)] {
  let all = try manifests.map { manifest in
    do {
      return (manifest, try DefinedChange(manifest.record, generation: manifest.statedGeneration, in: snapshot))
    } catch let error as EaselError { throw manifest.placed(error) }
  }
  return all.flatMap { manifest, change -> [(manifest: Manifest, intent: Intent)] in
    if !change.intents.isEmpty { return change.intents.map { (manifest, $0) } }
    Terminal.write(
      "\(change.kind.rawValue.lowercased())/\(change.name) unchanged\n", to: format.isForPrograms ? 2 : 1)
    return []
  }
}

/// Everything that is wrong with the definitions themselves, of all files, before anything changes.
func refuseDefects(of manifests: [Manifest], in snapshot: SiteSnapshot) throws {
  let problems = manifests.flatMap { manifest in
    manifest.record.object.defects(in: snapshot).flatMap { manifest.placed($0).each }
  }
  if let all = EaselError.all(problems) { throw all }
}
