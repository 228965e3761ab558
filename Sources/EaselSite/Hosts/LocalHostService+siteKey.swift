import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime

extension LocalHostService {
  /// The site's own ssh key; nil until it is first installed.
  package func siteKey() throws -> (fingerprint: String, publicKey: String)? {
    let key = try blocking { try await SiteKey.existing(in: directory.path) }
    return key.map { ($0.fingerprint, $0.publicHalf) }
  }

  /// Authorizes the site's key on a host, records that, and returns the key's fingerprint.
  package func installSiteKey(on host: Host, in site: LocalSite, as actor: Actor) throws -> String {
    let fingerprint = try withAccess { try await $0.installSiteKey(on: host) }
    _ = try site.submit(.setSiteKey(host: host.name, on: true), as: actor)
    return fingerprint
  }

  /// Removes the key before recording that: a host that still accepts it must not be shown as one that does not.
  package func revokeSiteKey(on host: Host, in site: LocalSite, as actor: Actor) throws {
    try withAccess { try await $0.removeSiteKey(from: host) }
    _ = try site.submit(.setSiteKey(host: host.name, on: false), as: actor)
  }
}
