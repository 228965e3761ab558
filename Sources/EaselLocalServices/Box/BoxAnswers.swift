import EaselFiles
import EaselHosts
import EaselModel
import EaselServices
import EaselYAML
import FoundationEssentials

/// box.yaml on a stick: the answers to all that the installer and the first boot would ask.
package struct BoxAnswers: Decodable, Sendable, Equatable {
  /// `auto` or a path; nil lets the installer ask.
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
      throw EaselError(.notFound, "AnswersNotFound", "it does not exist or cannot be read", file: file)
    }
    let answers = try YAMLReader.value(Self.self, bytes: data, file: file) ?? BoxAnswers()
    var problems = answers.settings.problems
    func add(_ field: String, _ message: String?) {
      if let message { problems.append(EaselError(.usage, "InvalidSetting", message, field: field)) }
    }
    add("password", BoxSettings.passwordProblem(answers.secret))
    if let disk = answers.disk, disk != "auto", !disk.hasPrefix("/dev/") {
      add("disk", "\"\(disk)\" is neither auto nor a path in /dev")
    }
    if answers.site == true, answers.join != nil { add("join", "a box starts a site or joins one, not both") }
    do { _ = try answers.join.map(InvitationCode.init) } catch { add("join", EaselError(wrapping: error).message) }
    for index in problems.indices { problems[index].file = file }
    if let problem = EaselError.all(problems) { throw problem }
    return answers
  }

  /// The disk to erase; nil if a person must choose.
  ///
  /// - Throws: `NoDisk` if the answer does not name exactly one.
  package func target(among disks: [BoxStatus.Disk]) throws -> String? {
    // A stick that was left in must not install again.
    guard let disk, !disks.contains(where: { $0.contents == .installed }) else { return nil }
    let found = disks.filter {
      $0.bytes >= BoxStatus.Disk.minimumBytes && (disk == "auto" ? $0.contents == .empty : $0.path == disk)
    }
    guard found.count == 1 else {
      let what = disk == "auto" ? "\(found.count) empty disks" : "no disk \(disk)"
      throw EaselError(.refused, "NoDisk", "box.yaml: the box has \(what) of 18 GiB or more", advice: "choose one here")
    }
    return found[0].path
  }
}
