package import EaselModel

/// Lets the site's engine try a release of Easel from the site's content. The reply is that release.
package struct UpgradeSite: SiteRequest {
  package static let kind = RequestKind<ReleaseNumber>.change(.administrator, audit: "upgrade-site")
  /// Nil for the newest.
  package var version: ReleaseNumber?
  package var isDryRun: Bool

  package init(version: ReleaseNumber?, isDryRun: Bool) {
    self.version = version
    self.isDryRun = isDryRun
  }
}

package struct GetSiteRelease: SiteRequest {
  package static let kind = RequestKind<SiteRelease>.read(.viewer)

  package init() {}
}

package struct SiteRelease: Codable, Sendable {
  /// The last release that was rolled back.
  package struct Failure: Codable, Sendable, Equatable {
    package var version: ReleaseNumber
    /// It tells builds of one release apart.
    package var build: String
    package var reason: String
    package var at: Timestamp

    package init(version: ReleaseNumber, build: String, reason: String, at: Timestamp) {
      self.version = version
      self.build = build
      self.reason = reason
      self.at = at
    }
  }

  package var running: ReleaseNumber?
  /// It waits until no operation runs, or is in its trial.
  package var next: ReleaseNumber?
  package var isInTrial: Bool
  package var failure: Failure?

  package init(running: ReleaseNumber?, next: ReleaseNumber?, isInTrial: Bool, failure: Failure?) {
    self.running = running
    self.next = next
    self.isInTrial = isInTrial
    self.failure = failure
  }
}

package struct PackRelease: CommandRequest, FolderRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "add-content")
  package static let command = RequestCommand(
    path: ["content", "add-easel"],
    summary: "Put this Easel and its agent into a content folder, for sites to upgrade to",
    arguments: [
      RequestArgument(name: "folder", placeholder: "DIR", label: "Folder", help: "The content folder", value: .path)
    ])
  package var folder: String?
  package var usesLocalFiles: Bool { true }
}
