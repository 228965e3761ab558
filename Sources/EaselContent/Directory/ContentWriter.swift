internal import CSys
internal import EaselFiles
internal import EaselModel
internal import EaselPlans
internal import EaselProcess
internal import FoundationEssentials
internal import Glibc
internal import Synchronization

/// Adds files to a content directory and removes them. Only one writer at a time; readers always find an index whose
/// files exist.
///
/// A file is written in `partial`, flushed, renamed and only then listed. Names contain no colons, there are no links,
/// and names never differ only in case, so any file system works, including FAT.
final class ContentWriter: Sendable {
  let path: String
  private let state: Mutex<ContentIndex>
  /// The partial files of this command.
  private let partials = Mutex<Set<String>>([])
  /// Nil on a file system without locks.
  private let lock: FileLock?

  /// Opens a directory, and creates it if necessary.
  init(path: String) throws {
    self.path = path
    let partial = path + "/partial"
    try makeFolder(partial)
    lock = try Self.lock(partial, of: path)
    let isNew = access("\(path)/\(ContentDirectory.indexName)", F_OK) != 0
    state = Mutex(isNew ? ContentIndex(version: ContentFormat.current) : try ContentDirectory(path: path).index)
  }

  private static func lock(_ partial: String, of path: String) throws -> FileLock? {
    let descriptor = csys_open_directory(partial)
    guard descriptor >= 0 else { throw diskError("opening", partial) }
    do {
      if let lock = try FileLock.tryAcquire(descriptor, path: partial) { return lock }
    } catch {
      return nil
    }
    throw EaselError(.conflict, .contentBusy, "another easel is writing to \(path)", advice: "wait until it has ended")
  }

  var index: ContentIndex { state.withLock { $0 } }

  /// A partial file. The same name finds it again after an interruption.
  func partial(_ name: String) -> PartialFile {
    let file = PartialFile(path: "\(path)/partial/\(name)")
    _ = partials.withLock { $0.insert(file.path) }
    return file
  }

  /// Adds a completed partial file as an item, replacing an older version of it.
  func keep(_ file: PartialFile, as item: ContentIndex.Item) throws {
    let target = "\(path)/\(item.path)"
    try makeFolder(folder(of: target))
    guard csys_rename_durably(file.path, target) == 0 else { throw diskError("renaming a file to", target) }
    var replaced: [ContentIndex.Item] = []
    try change { index in
      replaced = index.items.filter { $0.path == item.path || $0.isSameThing(as: item) }
      index.items.removeAll { replaced.contains($0) }
      index.items.append(item)
      let old = Set(replaced.map(\.sha256))
      index.releases = index.releases?.map { release in
        var release = release
        release.files = Set(release.files.map { old.contains($0) ? item.sha256 : $0 }).sorted()
        return release
      }
    }
    for old in replaced where old.path != item.path { _ = unlink("\(path)/\(old.path)") }
  }

  /// Sets the files of a release.
  func seal(_ releases: [ContentIndex.Release]) throws {
    try change { index in
      let before = (index.releases ?? []).filter { old in
        !releases.contains { $0.version == old.version && $0.arch == old.arch }
      }
      index.releases = before + releases
    }
  }

  /// Removes the releases of a version and the files that no other one needs, or the files of an appliance image.
  ///
  /// - Returns: the removed items.
  func remove(_ version: String) throws -> [ContentIndex.Item] {
    var removed: [ContentIndex.Item] = []
    try change { index in
      let gone = (index.releases ?? []).filter { $0.version == version }
      index.releases?.removeAll { $0.version == version }
      let kept = Set((index.releases ?? []).flatMap(\.files))
      let candidates = Set(gone.flatMap(\.files))
      removed = index.items.filter { item in
        !kept.contains(item.sha256)
          && (item.version == version || item.osImage?.description == version || candidates.contains(item.sha256))
      }
      let paths = Set(removed.map(\.path))
      index.items.removeAll { paths.contains($0.path) }
    }
    for item in removed { _ = unlink("\(path)/\(item.path)") }
    return removed
  }

  /// Adds a signature that covers exactly this index.
  func sign(_ signature: [UInt8]) throws {
    try writeDurably(signature, to: "\(path)/\(ContentDirectory.signatureName)")
  }

  /// Removes this command's partial files after everything is complete. Those of interrupted ones are still needed.
  func finish() {
    for file in partials.withLock({ $0 }) { _ = unlink(file) }
    _ = rmdir(path + "/partial")
  }

  private func change(_ change: (inout ContentIndex) -> Void) throws {
    try state.withLock { index in
      var next = index
      change(&next)
      let bytes = try next.encoded()
      let file = "\(path)/\(ContentDirectory.indexName)"
      if FileManager.default.contents(atPath: file) != Data(bytes) {
        // An old signature no longer matches the changed index.
        _ = unlink("\(path)/\(ContentDirectory.signatureName)")
        try writeDurably(bytes, to: file)
      }
      index = next
    }
  }
}
