import EaselFiles
import EaselHosts
import EaselModel
import EaselYAML

/// box.yaml on a stick: the answers to all that the installer and the first boot would ask.
package struct BoxAnswers: Decodable, Sendable, Equatable {
  /// `auto`, a stable name or a kernel name; nil lets the installer ask.
  package var disk: String?
  private var password: PlainText?
  package var site: Bool?
  package var join: String?
  private var hostname, interface, address, gateway, proxy: String?
  private var vlan: Int?
  private var dns, ntp: [String]?

  package var secret: String { password?.text ?? "" }

  package var settings: BoxSettings {
    var settings = BoxSettings()
    (settings.hostname, settings.interface, settings.address, settings.gateway) = (
      hostname, interface, address, gateway
    )
    (settings.vlan, settings.dns, settings.ntp, settings.proxy) = (vlan, dns, ntp, proxy)
    return settings
  }

  /// - Throws: all that is wrong with the file, as one error.
  package static func read(_ path: String, named file: String = "box.yaml") throws -> BoxAnswers {
    guard let data = try InputFile.read(path) else {
      throw EaselError(.notFound, .answersNotFound, "it does not exist or cannot be read", file: file)
    }
    let answers = try YAMLReader.value(Self.self, bytes: data, file: file) ?? BoxAnswers()
    var problems = answers.settings.problems
    func add(_ field: String, _ message: String?) {
      if let message { problems.append(EaselError(.usage, .invalidSetting, message, field: field)) }
    }
    add("password", BoxSettings.passwordProblem(answers.secret))
    add("disk", answers.disk.flatMap(diskProblem))
    if answers.site == true, answers.join != nil { add("join", "a box starts a site or joins one, not both") }
    do { _ = try answers.join.map(InvitationCode.init) } catch { add("join", EaselError(wrapping: error).message) }
    for index in problems.indices { problems[index].file = file }
    if let problem = EaselError.all(problems) { throw problem }
    return answers
  }

  private static func diskProblem(_ disk: String) -> String? {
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

  /// What the names that one driver hands out in the order of detection start with: `sd` for /dev/sdb, `nvme` for /dev/nvme1n1.
  private static func family(of path: String) -> Substring {
    let name = path.dropFirst("/dev/".count)
    return name.contains(where: \.isNumber) ? name.prefix { !$0.isNumber } : name.prefix(2)
  }

  /// What is valid, but may stop the installer.
  package var warning: String? {
    guard let disk, disk != "auto", !disk.hasPrefix("/dev/disk/") else { return nil }
    return
      "\(disk) can be another disk at each boot. If it has data and the box has several such disks, the installer asks: "
      + "use a name in /dev/disk/by-id or /dev/disk/by-path"
  }

  /// The name of the disk to erase, a stable one if possible; nil if a person must choose.
  ///
  /// - Throws: `NoDisk` if the answer does not name exactly one, `AmbiguousDisk` if it has data and another could be meant.
  package func target(among disks: [BoxStatus.Disk]) throws -> String? {
    // A stick that was left in must not install again.
    guard let disk, !disks.contains(where: { $0.contents == .installed }) else { return nil }
    let found = disks.filter {
      disk == "auto" ? $0.contents == .empty && $0.isLargeEnough : $0.path == disk || $0.stableNames.contains(disk)
    }
    guard found.count == 1, let target = found.first, target.isLargeEnough else {
      let what =
        disk == "auto"
        ? "\(found.count) empty disks of 18 GiB or more"
        : found.count > 1 ? "\(found.count) disks \(disk)" : "no disk \(disk) of 18 GiB or more"
      throw EaselError(.refused, .noDisk, "box.yaml: the box has \(what)", advice: "choose one here")
    }
    let candidates = disks.count { Self.family(of: $0.path) == Self.family(of: target.path) }
    if disk == target.path, target.contents != .empty, candidates > 1 {
      throw EaselError(
        .refused, .ambiguousDisk, "box.yaml: \(disk) has data, and any of \(candidates) disks can get that name",
        advice: "choose one here, or use a name in /dev/disk/by-id or by-path")
    }
    return target.uniqueName(among: disks) ?? target.path
  }
}
