import EaselContent
import EaselFiles
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI

/// Reads content folders on this machine.
struct LocalContentService: ContentService {
  let directory: StateDirectory

  func folder(of site: SiteSnapshot) -> String { directory.contentFolder(of: site.site) }

  func content(of site: SiteSnapshot) throws -> SiteContent {
    let path = folder(of: site)
    let signer = try? ContentDirectory(path: path).signer(known: TrustList(state: directory.path))
    return SiteContent(path: path, index: try directory.content(of: site.site), signer: signer)
  }

  func inspect(folder path: String) throws -> (path: String, index: ContentIndex) {
    let folder = try ContentFolder(path: OperatorFile.absolute(path))
    try TrustList(state: directory.path).check(folder: folder.path)
    return (folder.path, folder.index)
  }

  func verify(_ item: ContentIndex.Item, in site: SiteSnapshot) throws {
    let digest = try Verification.digest(of: "\(directory.contentFolder(of: site.site))/\(item.path)").sha256
    guard digest == item.sha256 else {
      throw EaselError(
        .failed, .wrongDigest, "has another digest: sha256 \(digest.prefix(12))...",
        advice: "replace the file with the one in the index, or correct the index")
    }
  }
}
