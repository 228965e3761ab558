import EaselClusterAPI
import EaselContent
import EaselFiles
import EaselSite
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime

private func images(_ invocation: Invocation) -> [String] {
  invocation.all("image") + (invocation.has("virtual-ip") ? [NodeSettings.kubeVIPImage] : [])
}

private func architectures(_ invocation: Invocation, _ site: SiteSnapshot?) -> [String] {
  let given = invocation.all("arch")
  if !given.isEmpty { return Set(given).sorted() }
  return site?.architectures ?? [Pull.ownArchitecture]
}

extension ProfileSources {
  /// For a command that fetches content, with or without a site.
  convenience init(upstream: Sources, content: [String]) {
    self.init()
    (self.upstream, contentFolders, helmFolder) = (upstream, content, cacheFolder + "/content")
    log = Terminal.err
  }
}

/// The content of the profiles that `--profile` names: folders, or profiles of the site.
private func profileContent(_ invocation: Invocation, sources: ProfileSources) throws -> ProfileContent {
  var content = ProfileContent()
  let values = try pairs(invocation, "set")
  for name in invocation.all("profile") {
    let folder = OperatorFile.absolute(name)
    if !ProfileFolder.isOne(folder), sources.upstream != nil,
      let draft = try ProfileDraft(builtIn: name, from: .installed())
    {
      try draft.withFolder { try content.add(folder: $0, values: values, sources: sources) }
    } else if !ProfileFolder.isOne(folder), let profile = try existingSite(invocation)?.profiles.first(meaning: name) {
      content.add(profile, values: values, forAnyChoice: true)
    } else {
      try content.add(folder: folder, values: values, sources: sources)
    }
  }
  if let error = EaselError.all(content.gaps.filter { $0.is(.missingValue) }) { throw error }
  return content
}

func pullContent(_ invocation: Invocation) throws {
  var versions = try invocation.arguments.map(VersionWish.init)
  if invocation.has("to-version"), !invocation.has("from") {
    throw invocation.usage("--to-version needs --from VERSION")
  }
  if let from = invocation.value("from") {
    guard let to = invocation.value("to-version") else { throw invocation.usage("--from needs --to-version VERSION") }
    versions += try VersionWish.path(from: VersionWish(from), to: VersionWish(to))
  }
  let wanted = try invocation.value("for").map { try Wanted(file: OperatorFile.absolute($0)) }
  versions += try wanted?.versions.map(VersionWish.init) ?? []
  let environments = try invocation.all("provider").map(Environment.named)
  guard
    !versions.isEmpty || !images(invocation).isEmpty || wanted != nil || invocation.has("profile")
      || !environments.isEmpty
  else {
    throw invocation.usage(
      "easel content pull needs a version such as v1.35, --for FILE, --image IMAGE, --profile DIR or --provider ENVIRONMENT"
    )
  }
  let target = try contentFolder(invocation, invocation.value("to"))
  let environment = ProcessEnvironment.current()
  let sources = try Sources(file: invocation.value("sources").map(OperatorFile.absolute), environment: environment)
  let asked = invocation.all("arch").isEmpty ? wanted?.architectures : nil
  let here = invocation.value("to") == nil ? try existingSite(invocation) : nil
  var pull = Pull(
    versions: versions, architectures: asked ?? architectures(invocation, here), sources: sources,
    environment: environment)
  let trust = invocation.value("to") == nil ? try TrustList(state: SiteOpening.directory(invocation).path) : nil
  let files = ProfileSources(upstream: sources, content: [target])
  (files.trust, files.locks) = (trust, true)
  if pull.architectures.contains(Pull.ownArchitecture) { files.helmFolder = target }
  let profiles = try profileContent(invocation, sources: files)
  warn(files.warnings + profiles.gaps)
  pull.images = images(invocation) + (wanted?.images ?? [])
  (pull.likelyImages, pull.includesHelm, pull.here) = (
    wanted?.likelyImages ?? [], wanted?.helm == true, wanted?.here ?? []
  )
  pull.include(profiles)
  for release in environments.flatMap(\.releases) + (invocation.has("ipam") ? [.ipam] : [])
  where !pull.providers.contains(release) {
    pull.providers.append(release)
  }
  try trust?.check(hosts: pull.hosts)
  pull.admitsImages = { try trust?.check(hosts: $0) }
  let result = try showing(pull.progress) { tick in
    pull.tick = tick
    return try pull.run(to: target)
  }
  for (image, reason) in (result.skipped ?? [:]).sorted(by: { $0.key < $1.key }) {
    Terminal.err(
      "warning: \(image) looks like an image, but was not fetched: \(reason); if pods need it, list it in the layer's images"
    )
  }
  let format = OutputFormat(invocation)
  if format.isStructured { return try printValue(result, format: format) }
  let what =
    result.versions + environments.map { "provider for \($0.title)" } + (invocation.has("profile") ? ["profile"] : [])
    + images(invocation) + (wanted?.images ?? [])
  Terminal.out(
    "\(what.isEmpty ? "content" : what.joined(separator: ", ")) in \(target): \(result.fetched.count) files fetched, \(megabytes(result.size))"
  )
  if invocation.has("image") {
    Terminal.err(
      "nodes get an image when their cluster lists it: create cluster --image IMAGE, or spec.settings.images")
  }
}

func printWanted(_ invocation: Invocation) throws {
  var versions = try invocation.all("version").map(VersionWish.init)
  guard !versions.isEmpty || invocation.has("profile") && !invocation.has("from") else {
    throw invocation.usage("easel content wanted needs --version VERSION, or --profile NAME")
  }
  if let from = invocation.value("from"), let last = versions.last {
    versions = try VersionWish.path(from: VersionWish(from), to: last)
  }
  let folder = try contentFolder(invocation, nil)
  let site = try existingSite(invocation)
  var wanted = Wanted(
    versions: versions, architectures: architectures(invocation, site),
    here: (try? ContentDirectory(path: folder))?.present ?? [])
  let files = ProfileSources()
  files.contentFolders = [folder]
  var profiles = try profileContent(invocation, sources: files)
  for cluster in site?.clusters ?? [] {
    guard let profile = site?.profiles.composed(for: cluster.spec) else { continue }
    profiles.add(profile, values: cluster.spec.variables, forAnyChoice: false)
  }
  warn(profiles.gaps)
  let listed = site?.clusters.flatMap { NodeSettings($0.spec).images() } ?? []
  let images = profiles.images.union(try images(invocation).map { try ImageReference($0).description } + listed)
  wanted.images = images.isEmpty ? nil : images.sorted()
  wanted.likelyImages = profiles.likelyImages.isEmpty ? nil : profiles.likelyImages.sorted()
  wanted.helm = profiles.hasCharts ? true : nil
  try printValue(wanted, format: .json)
}
