internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The Kubernetes versions that can be chosen: those that are here, and those that are published once somebody has looked.
struct VersionOffer {
  private(set) var catalog: VersionCatalog
  private(set) var isLooking = false

  init(_ surroundings: Surroundings) {
    let site = surroundings.site
    catalog = VersionCatalog(local: site?.details.content?.kubernetes ?? [], site: site?.snapshot.site.spec)
  }

  var canLook: Bool { catalog.canAskUpstream && catalog.published.isEmpty }

  func option(_ version: KubernetesVersion, detail: String = "") -> Option {
    let note = catalog.local.contains(version) ? "" : tr("to be downloaded")
    return Option(
      version.description, version.description, detail: [detail, note].filter { !$0.isEmpty }.joined(separator: ", "))
  }

  /// Asks what is published, off the UI thread.
  mutating func look(_ surroundings: Surroundings) -> [Request] {
    guard canLook, !isLooking else { return [] }
    isLooking = true

    return [
      .say(tr("looking for newer versions ..."), isProblem: false),
      .send(ListPublishedVersions(), then: Reply.published),
    ]
  }

  mutating func take(_ answer: Result<[KubernetesVersion], EaselError>) -> [Request] {
    isLooking = false
    switch answer {
    case .success(let versions):
      catalog.record(published: versions)
      let new = Set(catalog.published).subtracting(catalog.local).count
      if new == 0 { return [.say(tr("nothing is published that is not here"), isProblem: false)] }
      return [
        .say(
          tr(new, one: "\(new) version can be downloaded", other: "\(new) versions can be downloaded"), isProblem: false
        )
      ]
    case .failure(let error): return [.say(error.description, isProblem: true)]
    }
  }
}

/// A form on which a Kubernetes version is chosen.
protocol VersionForm: FormScreen {
  var offer: VersionOffer { get set }
  /// Shows the versions that are offered now.
  mutating func showVersions()
}

extension VersionForm {
  mutating func begin(_ surroundings: Surroundings) -> [Request] { beginVersions(surroundings) }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] { receiveVersions(reply) }

  /// Looks by itself only where the site says so.
  mutating func beginVersions(_ surroundings: Surroundings) -> [Request] {
    surroundings.site?.snapshot.site.spec.downloads == .allow ? offer.look(surroundings) : []
  }

  mutating func receiveVersions(_ reply: Reply) -> [Request] {
    guard case .published(let answer) = reply else { return [] }
    defer { showVersions() }
    return offer.take(answer)
  }
}

extension String {
  /// A typed Kubernetes version, which may lack its v.
  var asVersion: String { first?.isNumber == true ? "v" + self : self }
}
