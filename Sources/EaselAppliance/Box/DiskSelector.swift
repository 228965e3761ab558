import EaselModel
import EaselYAML

/// How box.yaml names a disk: by `auto`, by a path in /dev, or by its properties.
package enum DiskSelector: Decodable, Sendable, Equatable {
  case name(String)
  case properties(Properties)

  /// A disk matches if it has all that are given.
  package struct Properties: Decodable, Sendable, Equatable {
    var serial, bus, minSize, maxSize: PlainText?
  }

  /// What lsblk(8) reports as the transport of a local disk, and `scsi` for one behind a RAID controller.
  static let buses = ["nvme", "sata", "sas", "scsi", "usb", "mmc", "virtio", "xen", "fc", "spi", "ata"]

  package init(from decoder: any Decoder) throws {
    if let name = try? decoder.singleValueContainer().decode(String.self) {
      self = .name(name)
    } else {
      self = .properties(try Properties(from: decoder))
    }
  }

  /// Bytes of a text such as `480GB` or `1.5 TiB`.
  static func bytes(_ text: String) -> Double? {
    let number = text.prefix { $0.isNumber || $0 == "." }
    let units: [String: Double] = [
      "g": 1e9, "gb": 1e9, "t": 1e12, "tb": 1e12, "gi": 0x1p30, "gib": 0x1p30, "ti": 0x1p40, "tib": 0x1p40,
    ]
    guard let value = Double(number), let unit = units[String(text.dropFirst(number.count)).trimmed.lowercased()]
    else { return nil }
    return value * unit
  }

  var problem: String? {
    switch self {
    case .name(let name): return Self.nameProblem(name)
    case .properties(let given):
      if given == Properties() { return "name the disk by serial, bus, minSize or maxSize" }
      if given.serial?.text.trimmed == "" { return "the serial number is empty" }
      if let bus = given.bus?.text, !Self.buses.contains(bus.lowercased()) {
        return "\"\(bus)\" is not a bus: use one of \(Self.buses.joined(separator: ", "))"
      }
      let wrong = [given.minSize, given.maxSize].compactMap { $0?.text }.first { Self.bytes($0) == nil }
      return wrong.map { "\"\($0)\" is not a size such as 500GB or 1.5TiB" }
    }
  }

  private static func nameProblem(_ disk: String) -> String? {
    if disk == "auto" { return nil }
    guard disk.hasPrefix("/dev/") else { return "\"\(disk)\" is neither auto nor a path in /dev" }
    let parts = disk.split(separator: "/", omittingEmptySubsequences: false).dropFirst(2)
    guard let name = parts.last, !name.isEmpty,
      [[], ["disk", "by-id"], ["disk", "by-path"]].contains(Array(parts.dropLast()))
    else { return "\"\(disk)\" is not a disk in /dev, /dev/disk/by-id or /dev/disk/by-path" }
    let digits = name.reversed().prefix(while: \.isNumber).count
    let isPartition = digits > 0 && name.dropLast(digits).hasSuffix("-part")
    return isPartition ? "\"\(disk)\" is a partition, and the installer needs a whole disk" : nil
  }

  /// What is valid, but may select no disk.
  var warning: String? {
    guard case .name(let disk) = self, disk != "auto", !disk.hasPrefix("/dev/disk/") else { return nil }
    return
      "\(disk) can be another disk at each boot. If it has data and the box has several such disks, the installer asks: "
      + "use a name in /dev/disk/by-id or /dev/disk/by-path"
  }

  private var words: String {
    switch self {
    case .name(let name): return name
    case .properties(let given):
      let fields = zip(
        ["serial", "bus", "minSize", "maxSize"], [given.serial, given.bus, given.minSize, given.maxSize])
      return "with " + fields.compactMap { name, value in value.map { "\(name) \($0.text)" } }.joined(separator: ", ")
    }
  }

  private func matches(_ disk: BoxStatus.Disk, minimumBytes: Int64) -> Bool {
    switch self {
    case .name("auto"): return disk.contents == .empty && disk.bytes >= minimumBytes
    case .name(let name): return disk.path == name || disk.stableNames.contains(name)
    case .properties(let given):
      func isSame(_ value: PlainText?, _ actual: String) -> Bool {
        value.map { $0.text.trimmed.lowercased() == actual.lowercased() } ?? true
      }
      // A disk is a little larger than its label says, and the console rounds.
      let lowest = max(Double(minimumBytes), 0.99 * (given.minSize.flatMap { Self.bytes($0.text) } ?? 0))
      let highest = 1.01 * (given.maxSize.flatMap { Self.bytes($0.text) } ?? .infinity)
      return isSame(given.serial, disk.serial) && isSame(given.bus, disk.bus) && Double(disk.bytes) >= lowest
        && Double(disk.bytes) <= highest
    }
  }

  /// What the names that one driver hands out in the order of detection start with: `sd` for /dev/sdb, `nvme` for /dev/nvme1n1.
  private static func family(of path: String) -> Substring {
    let name = path.dropFirst("/dev/".count)
    return name.contains(where: \.isNumber) ? name.prefix { !$0.isNumber } : name.prefix(2)
  }

  /// - Throws: `NoDisk` if it does not name exactly one, `AmbiguousDisk` if that has data and another could be meant.
  func disk(among disks: [BoxStatus.Disk], minimumBytes: Int64) throws -> BoxStatus.Disk {
    let found = disks.filter { matches($0, minimumBytes: minimumBytes) }
    guard found.count == 1, let target = found.first, target.bytes >= minimumBytes else {
      let size = "of \(minimumBytes >> 30) GiB or more"
      let what =
        self == .name("auto")
        ? "\(found.count) empty disks \(size)"
        : found.count > 1 ? "\(found.count) disks \(words)" : "no disk \(words) \(size)"
      throw EaselError(.refused, .noDisk, "box.yaml: the box has \(what)", advice: "choose one here")
    }
    let candidates = disks.count { Self.family(of: $0.path) == Self.family(of: target.path) }
    if self == .name(target.path), target.contents != .empty, candidates > 1 {
      throw EaselError(
        .refused, .ambiguousDisk, "box.yaml: \(words) has data, and any of \(candidates) disks can get that name",
        advice: "choose one here, or use a name in /dev/disk/by-id or by-path")
    }
    return target
  }
}
