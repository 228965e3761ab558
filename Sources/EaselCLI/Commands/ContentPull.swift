import EaselContent
import EaselFiles
import EaselModel
import EaselSiteAPI

/// What the options of `pull` and `wanted` name.
private func selection(_ invocation: Invocation, versions: [VersionWish]) throws -> ContentSelection {
  var selection = ContentSelection(versions: versions.map(\.description))
  let profiles = invocation.all("profile")
  selection.profileFolders = profiles.map(OperatorFile.absolute).filter(ProfileFolder.isOne)
  selection.profiles = profiles.filter { !ProfileFolder.isOne(OperatorFile.absolute($0)) }
  selection.images = invocation.all("image") + (invocation.has("virtual-ip") ? [NodeSettings.kubeVIPImage] : [])
  (selection.architectures, selection.values) = (invocation.all("arch"), try pairs(invocation, "set"))
  return selection
}

func pullContent(_ invocation: Invocation) throws {
  var versions = try invocation.canonicalArguments.map(VersionWish.init)
  if invocation.has("to-version"), !invocation.has("from") {
    throw invocation.usage("--to-version needs --from VERSION")
  }
  if let from = invocation.value("from") {
    guard let to = invocation.value("to-version") else { throw invocation.usage("--from needs --to-version VERSION") }
    versions += try VersionWish.path(from: VersionWish(from), to: VersionWish(to))
  }
  guard !versions.isEmpty || ["image", "virtual-ip", "for", "profile", "provider"].contains(where: invocation.has)
  else {
    throw invocation.usage(
      "easel content pull needs a version such as v1.35, --for FILE, --image IMAGE, --profile DIR or --provider ENVIRONMENT"
    )
  }
  var request = PullContent(
    try selection(invocation, versions: versions), folder: contentFolder(invocation.value("to")))
  request.wanted = try invocation.value("for").map { try Wanted(file: OperatorFile.absolute($0)) }
  (request.providers, request.ipam) = (invocation.all("provider"), invocation.has("ipam"))
  request.sourcesFile = invocation.value("sources").map(OperatorFile.absolute)
  request.versionTable = try invocation.value("version-table").map { try readText($0) }
  let pulled = try invocation.site.send(request)
  for (image, reason) in (pulled.result.skipped ?? [:]).sorted(by: { $0.key < $1.key }) {
    Terminal.err(
      image == "restic"
        ? "warning: restic was not fetched: \(reason); without it, volumes cannot be backed up or restored"
        : "warning: \(image) looks like an image, but was not fetched: \(reason); if pods need it, list it in the layer's images"
    )
  }
  try invocation.print(pulled.result) {
    Terminal.out(pulled.summary)
    guard invocation.has("image") else { return }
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
  try printValue(invocation.site.send(GetWantedContent(selection(invocation, versions: versions))), format: .json)
}
