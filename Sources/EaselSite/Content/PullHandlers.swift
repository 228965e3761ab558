import EaselClusterAPI
import EaselContent
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import Synchronization

extension PullContent: HandledRequest {
  func handle(_ call: Call) throws -> Transferred<Pull.Result> {
    let (target, environment) = (try call.contentFolder(changing: folder), ProcessEnvironment.current())
    let (site, trust) =
      folder == nil ? (try call.existingSnapshot, try TrustList(state: call.directory.path)) : (nil, nil)
    let sources = try Sources(file: sourcesFile, environment: environment)
    if let table = try versionTable.map({ try VersionTable(bytes: Array($0.utf8)) }) {
      table.adopt()
      if table.bytes != VersionTable.current.bytes {
        call.say(
          "warning: the version table is not used: it is no later than revision \(VersionTable.current.revision), or lacks a known minor"
        )
      }
    }
    var pull = Pull(
      versions: try (selection.versions + (wanted?.versions ?? [])).map(VersionWish.init),
      architectures: selection.architectures(or: wanted?.architectures ?? site?.architectures), sources: sources,
      environment: environment)
    for case let warning? in pull.versions.map({ VersionTable.current.warning(for: $0, wanted: wanted) }) {
      call.say("warning: \(warning)")
    }
    let files = ProfileSources(upstream: sources, content: [target], log: call.say)
    (files.trust, files.locks) = (trust, true)
    if pull.architectures.contains(Pull.ownArchitecture) { files.helmFolder = target }
    let profiles = try selection.profileContent(from: files, call)
    for warning in files.warnings + profiles.gaps { call.say("warning: \(warning)") }
    pull.images = selection.images + (wanted?.images ?? [])
    (pull.likelyImages, pull.includesHelm, pull.here) = (
      wanted?.likelyImages ?? [], wanted?.helm == true, wanted?.here ?? []
    )
    pull.include(profiles)
    let environments = try providers.map(Environment.named)
    for release in environments.flatMap(\.releases) + (ipam ? [.ipam] : []) where !pull.providers.contains(release) {
      pull.providers.append(release)
    }
    try trust?.check(hosts: pull.hosts)
    pull.admitsImages = { try trust?.check(hosts: $0) }
    let result = try pull.run(to: target, observer: call.observer)
    let names =
      result.versions + environments.map { "provider for \($0.title)" }
      + ((selection.profiles + selection.profileFolders).isEmpty ? [] : ["profile"]) + selection.images
      + (wanted?.images ?? [])
    let summary =
      "\(names.isEmpty ? "content" : names.joined(separator: ", ")) in \(target): \(result.fetched.count) files fetched, \(megabytes(result.size))"
    if !call.isAudited.load(ordering: .relaxed) { try call.audit("pull-content", detail: summary) }
    return Transferred(result, summary: summary)
  }
}

extension GetWantedContent: HandledRequest {
  func handle(_ call: Call) throws -> Wanted {
    let (folder, site) = (try call.contentFolder(), try call.existingSnapshot)
    var wanted = Wanted(
      versions: try selection.versions.map(VersionWish.init),
      architectures: selection.architectures(or: site?.architectures),
      here: (try? ContentDirectory(path: folder))?.present ?? [])
    let files = ProfileSources()
    files.contentFolders = [folder]
    var profiles = try selection.profileContent(from: files, call)
    for cluster in site?.clusters ?? [] {
      guard let profile = site?.profiles.composed(for: cluster.spec) else { continue }
      profiles.add(profile, values: cluster.spec.variables, forAnyChoice: false)
    }
    for gap in profiles.gaps { call.say("warning: \(gap)") }
    let listed = site?.clusters.flatMap { NodeSettings($0.spec).images() } ?? []
    let images = profiles.images.union(try selection.images.map { try ImageReference($0).description } + listed)
    wanted.images = images.isEmpty ? nil : images.sorted()
    wanted.likelyImages = profiles.likelyImages.isEmpty ? nil : profiles.likelyImages.sorted()
    wanted.helm = profiles.hasCharts ? true : nil
    return wanted
  }
}

extension ContentSelection {
  fileprivate func architectures(or known: [String]?) -> [String] {
    architectures.isEmpty ? known ?? [Pull.ownArchitecture] : Set(architectures).sorted()
  }

  fileprivate func profileContent(from sources: ProfileSources, _ call: Call) throws -> ProfileContent {
    var content = ProfileContent()
    for folder in profileFolders { try content.add(folder: folder, values: values, sources: sources) }
    for name in profiles {
      // A user's own profile can have the name `edge`.
      let own = name.hasPrefix(Profile.edge.name) ? try call.existingSnapshot?.profiles.first(meaning: name) : nil
      let isOwn = own?.spec.addOns.contains { $0.name == "traefik-on-nodes" } == false
      if sources.upstream != nil, !isOwn, let draft = try ProfileDraft(builtIn: name, from: .installed()) {
        try draft.withFolder { try content.add(folder: $0, values: values, sources: sources) }
      } else if let profile = try call.existingSnapshot?.profiles.first(meaning: name) {
        content.add(profile, values: values, forAnyChoice: true)
      } else {
        throw EaselError(
          .notFound, .profileNotFound, "\(name) is no profile of the site, and contains no profile.yaml",
          advice: "use the path of a profile's folder")
      }
    }
    if let error = EaselError.all(content.gaps.filter { $0.is(.missingValue) }) { throw error }
    return content
  }
}

extension SiteSnapshot {
  /// Of the site's hosts, as content names them; this machine's where nothing is known of any.
  var architectures: [String] {
    let known = Set(hosts.compactMap(\.status.inventory?.architecture).map(ContentIndex.architecture))
    return known.isEmpty ? [Pull.ownArchitecture] : known.sorted()
  }
}
