import EaselModel
import EaselPlans

/// Reads and verifies content folders.
package protocol ContentService: Sendable {
  /// The path of the folder that supplies the site's hosts.
  func folder(of site: SiteSnapshot) -> String
  func content(of site: SiteSnapshot) throws -> SiteContent
  /// Reads a folder chosen by the user, if the site trusts it. The returned path is absolute.
  func inspect(folder: String) throws -> (path: String, index: ContentIndex)
  /// - Throws: `WrongDigest` if the file in the site's folder differs from its entry in the index.
  func verify(_ item: ContentIndex.Item, in site: SiteSnapshot) throws
}

/// What a site's hosts are supplied from.
package struct SiteContent: Sendable {
  package var path: String
  package var index: ContentIndex
  /// Whose key has signed it; nil when nobody's has.
  package var signer: String?

  package init(path: String, index: ContentIndex, signer: String? = nil) {
    (self.path, self.index, self.signer) = (path, index, signer)
  }
}
