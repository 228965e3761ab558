package import EaselContent
package import EaselModel
package import EaselPlans

package struct ListVersions: SiteRequest {
  package static let kind = RequestKind<StoredVersions>.read(.viewer)
  package init() {}
}

/// What the site's content has; empty if it cannot be read.
package struct StoredVersions: Codable, Sendable, Hashable {
  package var folder: String
  /// Oldest first.
  package var kubernetes: [KubernetesVersion]
  package var images: [OSImage]
  /// The text of the site's version table, if content has brought a newer one than the built-in.
  package var versionTable: String?
  /// Whether it has what the profile `edge` needs; nil from a release without that profile.
  package var hasEdge: Bool?
  package init(folder: String, kubernetes: [KubernetesVersion], images: [OSImage]) {
    (self.folder, self.kubernetes, self.images) = (folder, kubernetes, images)
  }

  /// Lets a client that runs in another process judge versions as the site does.
  package func adoptVersionTable() {
    guard let bytes = versionTable.map({ Array($0.utf8) }), bytes != VersionTable.current.bytes else { return }
    try? VersionTable(bytes: bytes).adopt()
  }
}

/// Asks upstream for the newest patch release of each minor that is relevant to the site.
package struct ListPublishedVersions: SiteRequest {
  package static let kind = RequestKind<[KubernetesVersion]>.read(.viewer)
  package init() {}
}

/// The exact version for a requested version or minor; without one, the proposal for the profiles.
package struct ResolveVersion: SiteRequest {
  package static let kind = RequestKind<KubernetesVersion>.read(.viewer)
  package var requested: String?
  package var profiles: [Cluster.ProfileReference]
  package var limit: KubernetesMinors?
  package init(_ requested: String?, profiles: [Cluster.ProfileReference], limit: KubernetesMinors? = nil) {
    (self.requested, self.profiles, self.limit) = (requested, profiles, limit)
  }
}

package struct EstimateDownload: SiteRequest {
  package static let kind = RequestKind<DownloadEstimate>.read(.viewer)
  package var version: String
  package init(version: String) { self.version = version }
}

package struct DownloadEstimate: Codable, Sendable {
  package var version: String
  /// Its size and its sources.
  package var description: String
  package init(version: String, description: String) { (self.version, self.description) = (version, description) }
}

/// The site's content, or another folder if the site trusts it.
package struct GetContent: SiteRequest {
  package static let kind = RequestKind<SiteContent>.read(.viewer)
  package var folder: String?
  package init(folder: String? = nil) { self.folder = folder }
  package var usesLocalFiles: Bool { folder != nil }
}

/// What a site's hosts are supplied from.
package struct SiteContent: Codable, Sendable {
  package var path: String
  package var index: ContentIndex
  /// Whose key has signed it; nil when nobody's has.
  package var signer: String?

  package init(path: String, index: ContentIndex, signer: String? = nil) {
    (self.path, self.index, self.signer) = (path, index, signer)
  }
}

/// It also works where there is no site yet.
package struct GetContentSettings: SiteRequest {
  package static let kind = RequestKind<ContentSettings>.read(.viewer)
  package init() {}
}

package struct ContentSettings: Codable, Sendable {
  package var folder: String
  package var trust: TrustList
  package var site: Site?
  package init(folder: String, trust: TrustList, site: Site?) {
    (self.folder, self.trust, self.site) = (folder, trust, site)
  }
}

/// Fails if a file of the site's content differs from its entry in the index.
package struct VerifyContentFile: SiteRequest {
  package static let kind = RequestKind<Done>.read(.viewer)
  package var path: String
  package init(path: String) { self.path = path }
}

package struct VerifyContent: FolderRequest {
  package static let kind = RequestKind<VerifiedContent>.read(.viewer)
  /// Nil for the site's, here and in the following requests.
  package var folder: String?
  /// The public key that must have signed it.
  package var key: String?
  package init(folder: String?, key: String?) { (self.folder, self.key) = (folder, key) }
  package var usesLocalFiles: Bool { folder != nil }
}

package struct VerifiedContent: Codable, Sendable {
  package var path: String
  package var verification: Verification
  package init(path: String, verification: Verification) { (self.path, self.verification) = (path, verification) }
}

package struct AddContent: FolderRequest {
  package static let kind = RequestKind<Transferred<Carry.Result>>.change(.administrator, audit: "add-content")
  package var from: String
  package var folder: String?
  package init(from: String, folder: String? = nil) { (self.from, self.folder) = (from, folder) }
  package var usesLocalFiles: Bool { true }
}

package struct PullContent: FolderRequest {
  package static let kind = RequestKind<Transferred<Pull.Result>>.change(.administrator, audit: "pull-content")
  package var selection: ContentSelection
  package var folder: String?
  package var wanted: Wanted?
  /// Environments.
  package var providers: [String] = []
  package var ipam = false
  package var sourcesFile: String?
  /// The text of a version table to use and to add, if it is newer than the known one.
  package var versionTable: String?
  package init(_ selection: ContentSelection, folder: String? = nil) {
    (self.selection, self.folder) = (selection, folder)
  }
  package var usesLocalFiles: Bool { folder != nil || sourcesFile != nil || !selection.profileFolders.isEmpty }
}

/// What the site needs and has.
package struct GetWantedContent: SiteRequest {
  package static let kind = RequestKind<Wanted>.read(.viewer)
  package var selection: ContentSelection
  package init(_ selection: ContentSelection) { self.selection = selection }
  package var usesLocalFiles: Bool { !selection.profileFolders.isEmpty }
}

package struct ContentSelection: Codable, Sendable {
  package var versions: [String]
  /// Empty for those of the site's hosts.
  package var architectures: [String] = []
  package var images: [String] = []
  /// The names of built-in profiles, or of the site's.
  package var profiles: [String] = []
  package var profileFolders: [String] = []
  /// Of the profiles' variables.
  package var values: [String: String] = [:]
  package init(versions: [String]) { self.versions = versions }
}

package struct Transferred<Result: Codable & Sendable>: Codable, Sendable {
  package var result: Result
  package var summary: String
  package init(_ result: Result, summary: String) { (self.result, self.summary) = (result, summary) }
}

/// Fails with `NoPassword` if the key needs one. The reply is a sentence.
package struct SignContent: FolderRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "sign-content")
  package var folder: String?
  /// The text of its file.
  package var key: SentSecret
  package var password: SentSecret?
  package init(folder: String?, key: SentSecret) { (self.folder, self.key) = (folder, key) }
  package var usesLocalFiles: Bool { folder != nil }
}

/// A profile of the site, with the archives of its layers.
package struct GetProfile: SiteRequest {
  package static let kind = RequestKind<Changes>.read(.viewer)
  package var name: String
  package init(name: String) { self.name = name }
}

extension SiteClient {
  /// Where the charts and manifests of profiles come from. The content of a remote site is not here, so the user's cache takes its place.
  package func profileSources(stores: Bool) throws -> ProfileSources {
    let (settings, plain) = (try send(GetContentSettings()), ProfileSources())
    guard let site = settings.site else { return plain }
    return try ProfileSources(
      of: site, folder: remoteName == nil ? settings.folder : plain.cacheFolder + "/content", trust: settings.trust,
      stores: stores)
  }
}

/// A request that does not concern the site if it names a folder.
package protocol FolderRequest: SiteRequest {
  var folder: String? { get }
}
