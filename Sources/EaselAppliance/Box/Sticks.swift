import CSys
import EaselContent
import EaselFiles
import EaselModel
import Glibc
import Synchronization

/// A file system on a removable disk.
package struct Stick: Sendable, Hashable {
  /// Where its files are. On a box it is mounted there only inside `Sticks.using`.
  package var folder: String
  package var label: String
  package var bytes: Int64

  package init(folder: String, label: String, bytes: Int64) {
    (self.folder, self.label, self.bytes) = (folder, label, bytes)
  }

  func contains(_ path: String) -> Bool { path == folder || path.hasPrefix(folder + "/") }
}

/// The sticks of this machine. A box mounts one only while it is used; elsewhere they are what the system has mounted. All calls block.
package enum Sticks {
  private static let script = LocalBoxService.scripts + "/sticks"
  private static let folders = ["/run/media/", "/media/", "/mnt/"]
  /// The sticks that this process has mounted.
  private static let opened = Mutex<Set<String>>([])
  private static var mountsThem: Bool { geteuid() == 0 && TextFile.exists(script) }

  package static func list() throws -> [Stick] {
    guard mountsThem else { return mounted(TextFile.read("/proc/self/mounts") ?? "") }
    return try Program.run([script, "list"]).split(separator: "\n").map { line in
      let fields = (line + "\t\t").split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
      return Stick(
        folder: fields[0], label: fields[2].isEmpty ? String(fields[0].split(separator: "/").last ?? "") : fields[2],
        bytes: Int64(fields[1]) ?? 0)
    }
  }

  /// The disks among the mounts that are where desktops and people mount sticks. fstab(5) writes a blank as `\040`.
  package static func mounted(_ mounts: String) -> [Stick] {
    mounts.split(separator: "\n").map { $0.split(separator: " ") }.compactMap { words in
      guard words.count > 2, words[0].hasPrefix("/dev/"), folders.contains(where: (words[1] + "/").hasPrefix) else {
        return nil
      }
      var (folder, total, free) = (String(words[1].replacing("\\040", with: " ")), Int64(0), Int64(0))
      _ = csys_space(folder, &total, &free)
      return Stick(folder: folder, label: String(folder.split(separator: "/").last ?? ""), bytes: total)
    }
  }

  /// Does work with absolute paths, of which some may be on sticks.
  ///
  /// - Returns: also a sentence that says when the sticks can be pulled; empty without any.
  @discardableResult
  package static func using<Value>(_ paths: [String], writes: Bool, _ work: () throws -> Value) throws -> (
    value: Value, note: String
  ) {
    let candidates = paths.filter { folders.contains(where: $0.hasPrefix) }
    guard !candidates.isEmpty else { return (try work(), "") }
    let sticks = try list().filter { stick in candidates.contains(where: stick.contains) }
    guard let stick = sticks.first(where: { stick in opened.withLock { $0.insert(stick.folder).inserted } }) else {
      // Files would be written into the box's memory.
      if mountsThem, let lost = candidates.first(where: { path in !sticks.contains { $0.contains(path) } }) {
        throw EaselError(
          .notFound, .contentMediumGone, "\(lost) is on no stick of this box",
          advice: "insert the stick, and choose it again")
      }
      return (try work(), "")
    }
    defer { _ = opened.withLock { $0.remove(stick.folder) } }
    if mountsThem { try Program.run([script, "open", stick.folder, writes ? "rw" : "ro"]) }
    let result = Result { try using(candidates, writes: writes, work).value }
    guard mountsThem else {
      if writes { try Program.run(["sync", "-f", stick.folder]) }
      return (try result.get(), writes ? "All is written to \(stick.label). Unmount it, then pull it." : "")
    }
    try Program.run([script, "close", stick.folder])
    return (try result.get(), "You can pull the stick now.")
  }
}
