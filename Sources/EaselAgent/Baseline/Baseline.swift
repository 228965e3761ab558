import CSys
import EaselHostPlan
import EaselProcess
import Glibc

/// What Easel has written on a member's host, or a person has accepted there, with copies of the files.
final class Baseline {
  struct Stored: Codable, Equatable {
    var state = HostState()
    /// Items that may be missing: the images from before an upgrade by hand, and files that were accepted before 1.0.0.
    var waived: [String] = []
    /// The items whose recorded version is a person's.
    var accepted: Set<String>?
    /// The last observed version of each file that someone has changed. It matters when that file goes missing or is damaged.
    var edits: [String: HostState.Item]?
    /// What was recorded of the edited files that the running plan has overwritten, in case it rolls back.
    var displaced: [String: HostState.Item]?
    /// The files whose recorded version is a renewal that no plan has made, so that their readers may not have restarted.
    var renewed: Set<String>?
  }

  static let memberFile = "/etc/easel/member.json"

  let host: HostReader
  let directory: String
  var stored: Stored
  /// `HostState.unobserved` of the last search for defects.
  var unobserved: [String] = []
  private var saved: Stored
  private let lock: FileLock

  /// Other processes wait until it is released.
  init(_ host: HostReader = HostReader()) throws {
    self.host = host
    directory = host.root + MemberDeclaration.baseline
    try Files.makeDirectories(directory, mode: 0o700)
    lock = try FileLock.acquire(csys_open_directory(directory), path: directory)
    stored = Files.load("\(directory)/state.json") ?? Stored()
    saved = stored
  }

  var items: [String: HostState.Item] { stored.state.items }
  var copies: SavedCopies { SavedCopies(root: host.root) }

  var edits: [String: HostState.Item] {
    get { stored.edits ?? [:] }
    set { stored.edits = newValue.isEmpty ? nil : newValue }
  }

  /// The recorded content of a small file.
  func copy(of name: String) -> [UInt8]? { content(of: items[name], as: name) }

  /// The same without waiting for the lock.
  static func copy(of name: String) -> [UInt8]? {
    let stored: Stored? = Files.load("\(MemberDeclaration.baseline)/state.json")
    return content(of: stored?.state.items[name], as: name, in: MemberDeclaration.baseline)
  }

  func content(of item: HostState.Item?, as name: String) -> [UInt8]? {
    Self.content(of: item, as: name, in: directory)
  }

  func copyPath(of item: HostState.Item) -> String { "\(directory)/\(item.digest)" }

  /// Copies the host's small file, if it still is that version.
  func keepCopy(of item: HostState.Item, as name: String) throws {
    guard !item.digest.isEmpty, item.signature == nil, content(of: item, as: name) == nil,
      let bytes = host.content(name), HostState.digest(of: bytes, as: name) == item.digest
    else { return }
    try Files.replace(copyPath(of: item), mode: 0o600, bytes: bytes)
  }

  /// Makes a version the recorded one, and moves the earlier one to the history.
  func record(_ item: HostState.Item?, as name: String) throws {
    if let item { try keepCopy(of: item, as: name) }
    if items[name]?.digest != item?.digest, let earlier = copy(of: name), !earlier.isEmpty {
      try copies.archive(earlier, of: name)
    }
    if items[name]?.digest != item?.digest { stored.renewed?.remove(name) }
    stored.state.items[name] = item
  }

  /// Writes the changes, and deletes the copies that nothing refers to.
  func commit() throws {
    guard stored != saved else { return }
    try Files.save(stored, to: "\(directory)/state.json")
    saved = stored
    let used = Set([items, edits, stored.displaced ?? [:], pending?.items ?? [:]].flatMap(\.values).map(\.digest))
    for name in Files.names(in: directory) ?? [] where ContentStore.isDigest(name) && !used.contains(name) {
      _ = unlink("\(directory)/\(name)")
    }
  }

  private static func content(of item: HostState.Item?, as name: String, in directory: String) -> [UInt8]? {
    guard let item, item.signature == nil, let bytes = try? Files.read("\(directory)/\(item.digest)") else {
      return nil
    }
    return HostState.digest(of: bytes, as: name) == item.digest ? bytes : nil
  }
}
