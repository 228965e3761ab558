import EaselContent
import CSys
import EaselModel
import Synchronization

/// The site's content folder as it is now: its index is read again when it has changed, so an engine that leads for months stages
/// what was brought there yesterday.
final class ContentSource: Sendable {
  /// What tells one version of the index from another.
  private struct Stamp: Equatable {
    var inode: UInt64
    var size: Int64
    var modified: Int64
  }

  private struct Known {
    var path: String?
    var stamp: Stamp?
    var folder: ContentFolder?
  }

  private let known: Mutex<Known>
  private let own: String?

  /// - Parameters:
  ///   - path: of the folder that the site names, if it names one.
  ///   - own: of its own store, which is empty until something is brought there.
  init(path: String?, own: String? = nil) {
    known = Mutex(Known(path: path))
    self.own = own
  }

  func use(path: String?) {
    known.withLock { if $0.path != path { $0 = Known(path: path) } }
  }

  /// Of the folder; empty where there is none.
  var path: String { known.withLock { $0.path } ?? own ?? "" }

  /// Where the index cannot be read, an empty folder that says why: what needs no content goes on.
  func current() -> ContentFolder {
    known.withLock { known in
      guard let path = known.path ?? own else { return .none }
      var status = csys_status()
      let there = csys_status_of(path + "/content.json", true, &status) == 0
      let stamp = there ? Stamp(inode: status.inode, size: status.size, modified: status.modified_ms) : nil
      if known.path == nil, !there { return .none }
      if let folder = known.folder, stamp != nil, stamp == known.stamp { return folder }
      do {
        let folder = try ContentFolder(path: path)
        VersionTable.adopt(from: path)
        (known.stamp, known.folder) = (stamp, folder)
        return folder
      } catch {
        (known.stamp, known.folder) = (nil, nil)
        let code = (error as? EaselError)?.code ?? "ContentUnreadable"
        return .unreadable(DurableTask.Failure(code: code, message: "\(error)", retryable: false))
      }
    }
  }
}
