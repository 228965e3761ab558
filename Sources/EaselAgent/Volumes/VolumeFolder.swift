import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// The folder of a volume on its node, and the work folder in which a restore prepares its new content and keeps the old one.
///
/// The volume's folder itself is never renamed: the kubelet has it mounted, and it can be a mount point. Its entries are exchanged
/// instead, in two phases that the names in the work folder tell apart, so that an interrupted exchange continues.
struct VolumeFolder {
  /// Without symbolic links.
  let path: String
  /// On the same file system.
  let work: String

  init(_ given: String) throws {
    var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
    let exists = csys_real_path(given, &buffer) == 0
    path =
      exists
      ? String(decoding: buffer.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
      : "/" + given.split(separator: "/").joined(separator: "/")
    guard ObservedVolume.isDataFolder(given), ObservedVolume.isDataFolder(path) else {
      throw StepFailure("VolumeNotCovered", "\(path) is a folder of the system", retryable: false)
    }
    work = MountTable.points().contains(path) ? path + "/.easel" : path + ".easel"
  }

  private var partial: String { work + "/partial" }
  private var complete: String { work + "/new" }
  private var moving: String { work + "/moving" }
  /// Contains the stamp of the last exchange.
  private var receipt: String { work + "/restored" }

  // MARK: Reading

  func report(changedAfter time: String?, measures: Bool = true) async throws -> VolumeFolderReport {
    guard Files.status(path)?.is_directory == true else {
      throw StepFailure("VolumeMissing", "its node has no folder \(path)", retryable: false)
    }
    // Files get their times from this clock, which lags behind the precise one.
    var now = timespec()
    clock_gettime(CLOCK_REALTIME_COARSE, &now)
    let nanoseconds = String(1_000_000_000 + now.tv_nsec).dropFirst()
    var report = VolumeFolderReport(folder: path, time: "\(now.tv_sec).\(nanoseconds)")
    report.mountPoint = MountTable.points().filter { $0 == "/" || (path + "/").hasPrefix($0 + "/") }.max()
    guard let time else { return report }
    let changed = await Subprocess.run(["find", path, "-newerct", "@\(time)", "-print", "-quit"], seconds: 3600)
    // find also fails if a file vanishes. Only a complete search shows that nothing was written.
    report.hasChanged = changed?.succeeded(.reading([])) != true || changed?.output.isEmpty == false
    if measures { report.usedBytes = await usedBytes(seconds: 3600) }
    return report
  }

  /// du fails if a file vanishes, and prints the sum all the same.
  func usedBytes(seconds: Int64) async -> Int64? {
    let outcome = await Subprocess.run(["du", "-sB1", "--exclude=.easel", "--", path], seconds: seconds)
    return outcome.flatMap { Int64(String(decoding: $0.output.prefix { $0 != 9 }, as: UTF8.self)) }
  }

  // MARK: Restoring

  /// - Returns: the folder that restic fills.
  func beginRestore(bytes: Int64) async throws -> String {
    if let inner = MountTable.points().first(where: { $0.hasPrefix(path + "/") }) {
      throw StepFailure("VolumeInUse", "a file system is mounted inside the volume; unmount \(inner) first")
    }
    try await discardRestore()
    try Files.makeDirectories(Files.parent(of: work))
    try Files.makeDirectories(work, mode: 0o700)
    try Files.makeDirectories(partial, mode: 0o700)
    var total: Int64 = 0
    var free: Int64 = 0
    guard csys_space(work, &total, &free) == 0 else { throw SystemError("check \(work)") }
    // A kubelet evicts pods below this.
    let reserve =
      Files.status(work)?.device == Files.status("/var/lib", followLinks: true)?.device ? total * 15 / 100 : 0
    guard free - reserve >= bytes else {
      try await discardRestore()
      throw StepFailure(
        "DiskFull",
        "\(Files.parent(of: work)) has \(free.asBytes) free\(reserve > 0 ? ", of which the kubelet needs \(reserve.asBytes)" : ""), and the restored data needs \(bytes.asBytes) beside the present data"
      )
    }
    return partial
  }

  func endRestore(name: String) throws {
    guard csys_sync_filesystem(partial) == 0, csys_rename_durably("\(partial)/\(name)", complete) == 0 else {
      throw SystemError("complete \(partial)/\(name)")
    }
    rmdir(partial)
  }

  func discardRestore() async throws {
    try await Subprocess.require(["rm", "-rf", "--one-file-system", "--", partial, complete], seconds: 3600)
    rmdir(work)
  }

  /// Whether `exchange` has something left to do.
  func needsExchange(stamp: String) throws -> Bool {
    if Files.status(complete) != nil || Files.status(moving) != nil { return true }
    guard Files.text(receipt) == stamp else {
      throw StepFailure("VolumeNotRestored", "the restored data is no longer in \(work)", retryable: false)
    }
    return false
  }

  /// Nothing may use the volume meanwhile.
  ///
  /// - Returns: the folder with what it has replaced; nil if that was nothing.
  func exchange(stamp: String) async throws -> String? {
    let kept = "\(work)/replaced-\(stamp)"
    if Files.status(complete) != nil {
      try Files.makeDirectories(path)
      try Files.makeDirectories(kept, mode: 0o700)
      do {
        try await move(from: path, to: kept)
      } catch {
        try? await move(from: kept, to: path)
        throw error
      }
      guard csys_sync_filesystem(work) == 0, csys_rename_durably(complete, moving) == 0 else {
        throw SystemError("rename \(complete)")
      }
    }
    if Files.status(moving) != nil {
      try await move(from: moving, to: path)
      // Owner, mode and extended attributes of the folder itself.
      try await Subprocess.require(["cp", "-aT", "--", moving, path], seconds: 60)
      guard csys_sync_filesystem(work) == 0 else { throw SystemError("flush \(work)") }
      try Files.replace(receipt, mode: 0o600, bytes: Array(stamp.utf8))
      try await Subprocess.require(["rm", "-rf", "--", moving], seconds: 60)
    }
    rmdir(kept)
    return Files.status(kept) == nil ? nil : kept
  }

  /// What belongs to a file system of its own stays.
  private func move(from source: String, to target: String) async throws {
    let staying = work.hasPrefix(path + "/") ? ["!", "-name", ".easel", "!", "-name", "lost+found"] : []
    try await Subprocess.require(
      ["find", source, "-mindepth", "1", "-maxdepth", "1"] + staying + ["-exec", "mv", "-t", target, "--", "{}", "+"],
      seconds: 600)
  }
}
