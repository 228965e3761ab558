import EaselFiles
import EaselHosts
import EaselModel
import EaselYAML

/// box.yaml on a stick or a seed: the answers to all that the installer and the first boot would ask.
package struct BoxAnswers: Decodable, Sendable, Equatable {
  struct DataDisk: Decodable, Sendable, Equatable {
    var disk: DiskSelector
    var mount: String
  }

  /// Nil lets the installer ask.
  private var disk: DiskSelector?
  private var dataDisks: [DataDisk]?
  private var password: PlainText?
  /// Plain, as YAML would read Norway's `no` as false.
  private var keyboard: PlainText?
  package var site: Bool?
  package var join: String?
  package var fleet: FleetEntry?
  private var hostname, interface, address, gateway, proxy: String?
  private var bondMode, secondInterface, secondAddress: String?
  private var vlan: Int?
  private var dns, ntp, bond, routes: [String]?

  package var secret: String { password?.text ?? "" }
  package var keyboardLayout: String? { keyboard?.text }

  package var settings: BoxSettings {
    var settings = BoxSettings()
    (settings.hostname, settings.interface, settings.address, settings.gateway) = (
      hostname, interface, address, gateway
    )
    (settings.vlan, settings.dns, settings.ntp, settings.proxy) = (vlan, dns, ntp, proxy)
    (settings.bond, settings.bondMode, settings.routes) = (bond, bondMode, routes)
    (settings.secondInterface, settings.secondAddress) = (secondInterface, secondAddress)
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
    add("keyboard", answers.keyboardLayout.flatMap(KeyboardLayout.problem))
    add("disk", answers.disk?.problem)
    var mounts: [String] = []
    for (index, entry) in (answers.dataDisks ?? []).enumerated() {
      add("dataDisks[\(index)].disk", entry.disk.problem)
      add("dataDisks[\(index)].mount", BoxStatus.DataDisk.mountProblem(entry.mount, taken: mounts))
      mounts.append(entry.mount)
    }
    if answers.site == true, answers.join != nil { add("join", "a box starts a site or joins one, not both") }
    add(
      "fleet", answers.fleet.flatMap { answers.site == true ? $0.problem : "only a site joins a fleet: add site: true" }
    )
    do { _ = try answers.join.map(InvitationCode.init) } catch { add("join", EaselError(wrapping: error).message) }
    for index in problems.indices { problems[index].file = file }
    if let problem = EaselError.all(problems) { throw problem }
    return answers
  }

  /// What is valid, but may stop the installer or lock its user out.
  package var warnings: [String] {
    let isTypable = secret.allSatisfy(\.isASCII) || keyboardLayout ?? "us" != "us"
    return ([disk] + (dataDisks ?? []).map(\.disk)).compactMap { $0?.warning }
      + (isTypable ? [] : ["the password has characters that a US keyboard cannot type: set keyboard, or change it"])
  }

  /// The name of the disk to erase, a stable one if possible; nil if a person must choose.
  ///
  /// - Throws: `NoDisk` if the answer does not name exactly one, `AmbiguousDisk` if it has data and another could be meant.
  package func target(among disks: [BoxStatus.Disk]) throws -> String? {
    // A stick that was left in must not install again.
    guard let disk, !disks.contains(where: { $0.contents == .installed }) else { return nil }
    let target = try disk.disk(among: disks, minimumBytes: BoxStatus.Disk.minimumBytes)
    return target.uniqueName(among: disks) ?? target.path
  }

  /// What adds the data disks that the box does not have yet. All are found before the first is erased.
  ///
  /// - Parameter freeDisks: lists the disks that are not in use.
  package func dataDiskActions(besides existing: [BoxStatus.DataDisk], freeDisks: () throws -> [BoxStatus.Disk]) throws
    -> [BoxAction]
  {
    // A person has chosen a disk after a failure, so an answer that matched several may now match the wrong one.
    guard Set(existing.map(\.mount)).isSubset(of: (dataDisks ?? []).map(\.mount)) else { return [] }
    let entries = (dataDisks ?? []).filter { entry in !existing.contains { $0.mount == entry.mount } }
    let disks = entries.isEmpty ? [] : try freeDisks()
    var taken: Set<String> = []
    return try entries.map { entry in
      let disk = try entry.disk.disk(among: disks, minimumBytes: BoxStatus.DataDisk.minimumBytes)
      guard taken.insert(disk.path).inserted else {
        throw EaselError(
          .refused, .ambiguousDisk, "box.yaml: two data disks are both \(disk.path)", advice: "choose them here")
      }
      return .addDataDisk(disk: disk.uniqueName(among: disks) ?? disk.path, mount: entry.mount)
    }
  }
}
