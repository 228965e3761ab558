import EaselContent
import EaselFiles
import EaselModel
import FoundationEssentials

/// The disks of a box, which its scripts `install` and `data-disks` list.
extension LocalBoxService {
  static let dataDiskScript = scripts + "/data-disks"

  /// In the installer.
  func disks() -> [BoxStatus.Disk] {
    Self.disks(in: (try? Program.run([Self.scripts + "/install", "disks"])) ?? "")
  }

  /// Reads the output of `install disks` or `data-disks free`, whose last line may have lost its empty fields to trimming.
  package static func disks(in text: String) -> [BoxStatus.Disk] {
    text.split(separator: "\n").compactMap { line in
      let fields = (line + "\t\t\t\t\t").split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
      guard fields.count >= 8, let bytes = Int64(fields[1]), let contents = BoxStatus.Disk.Contents(rawValue: fields[2])
      else { return nil }
      var disk = BoxStatus.Disk(
        path: fields[0], bytes: bytes, contents: contents, model: fields[3], serial: fields[4],
        stableNames: fields[5].split(separator: " ").map(String.init))
      (disk.bus, disk.missingDriver) = (fields[6], fields[7].isEmpty ? nil : fields[7])
      return disk
    }
  }

  /// Each has a record with a line for its mount point and one for its serial number.
  var dataDisks: [BoxStatus.DataDisk] {
    let folder = Self.state + "/data-disks"
    let names = ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).filter { $0.hasSuffix(".disk") }
    let mounts = names.isEmpty ? "" : TextFile.read("/proc/self/mounts") ?? ""
    return names.compactMap { TextFile.read("\(folder)/\($0)") }.map { record in
      let lines = (record + "\n").split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
      return BoxStatus.DataDisk(mount: lines[0], serial: lines[1], isMounted: mounts.contains(" \(lines[0]) "))
    }.sorted { $0.mount < $1.mount }
  }

  func addDataDisk(_ disk: String, at mount: String, progress: @escaping @Sendable (String) -> Void) throws {
    if let problem = BoxStatus.DataDisk.mountProblem(mount, taken: dataDisks.map(\.mount)) {
      throw EaselError(.usage, .invalidSetting, problem)
    }
    progress("formatting \(disk) for \(mount)")
    try Program.run([Self.dataDiskScript, "add", disk, mount])
  }
}
