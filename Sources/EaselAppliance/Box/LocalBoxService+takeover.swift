import EaselContent
import EaselFiles
import EaselHosts
import EaselModel
import EaselProcess
import EaselSiteAPI
import FoundationEssentials
import Glibc

/// How a box takes the place of its site's box. Each step can be repeated after a failure.
extension LocalBoxService {
  /// The files on the sticks, at most three folders deep, that begin like a site backup, after the copies that the site has left here.
  func findBackups() throws -> [String] {
    let copies = (try? FileManager.default.contentsOfDirectory(atPath: CopyRetention.hostFolder)) ?? []
    let found =
      try copies.sorted(by: >).map { "\(CopyRetention.hostFolder)/\($0)" }
      + Sticks.list().flatMap { stick in
        let files = try? Sticks.using([stick.folder], writes: false) {
          try Program.run(["find", stick.folder, "-maxdepth", "4", "-type", "f", "-size", "+1"]).split(separator: "\n")
            .map(String.init).filter(Self.isSealed)
        }
        return files?.value.sorted(by: >) ?? []
      }
    guard found.isEmpty else { return found }
    throw EaselError(
      .notFound, .fileUnreadable, "found no stick with a site backup", advice: "insert it, wait a moment, and try again"
    )
  }

  private static func isSealed(_ path: String) -> Bool {
    let (file, magic) = (open(path, O_RDONLY | O_CLOEXEC), Array("EASELBAK".utf8))
    defer { _ = close(file) }
    var start = magic.map { _ in UInt8(0) }
    return read(file, &start, start.count) == start.count && start == magic
  }

  func restoreSite(from file: String, passphrase: String, as user: BoxUser, progress: @Sendable (String) -> Void) throws
    -> String
  {
    var note = ""
    if snapshot()?.hosts.isEmpty != false {
      // An adoption that failed has left an empty site.
      try? FileManager.default.removeItem(atPath: Self.sitePath)
      progress("reading the backup")
      note = try Sticks.using([file], writes: false) {
        try site(user.name).send(RestoreSite(file: file, passphrase: SentSecret(Secret(passphrase))))
      }.note
    }
    try addPreloadedContent(progress: progress)
    try stopDialling()
    try runSite(progress: progress)
    return "This box is the site now. Boxes that had dialled in follow it. \(note)"
  }

  func adoptCluster(as user: BoxUser, progress: @Sendable (String) -> Void) throws -> String {
    let name = (try? JSON(parsing: Array((TextFile.read("/etc/easel/member.json") ?? "").utf8)))?.name.string ?? ""
    if snapshot() == nil { try easel("site", "init", "--name", ThisMachine.hostName()) }
    try addPreloadedContent(progress: progress)
    progress("asking the members of \(name)")
    let client = try site(user.name)
    var request = SurveyCluster(cluster: name, via: [])
    request.isLocal = true
    let adoption = try client.send(request).adoption
    let waiting = adoption.cluster.members.map(\.host).filter {
      $0.spec.tunnel != nil && adoption.absent.contains($0.name)
    }.map(\.name)
    let advice =
      waiting.isEmpty
      ? ""
      : "On \(waiting.joined(separator: ", ")), choose \"Follow the site to another box\" and type \(try client.send(Invite()).code)"
    do {
      try client.send(SubmitChanges(Changes([.adoptCluster(adoption)])))
    } catch let error as EaselError where error.is(.noMajority) && !waiting.isEmpty {
      throw EaselError(.refused, .noMajority, error.message, advice: Advice(advice + ", then adopt again"))
    }
    try stopDialling()
    try runSite(progress: progress)
    return "This box is the site now, and adopts \(name). \(advice)"
  }

  /// The box keeps its key, by which the new site knows it from the cluster's definition or from its backup.
  func follow(_ code: InvitationCode) throws {
    try Program.run(["systemctl", "stop", "easel-join"])
    _ = unlink("/etc/easel-join/known_hosts")
    try TextFile.write(code.siteLine + "\n", to: "/etc/easel-join/site", mode: 0o600)
    try Program.run(["systemctl", "start", "easel-join"])
  }

  /// Unlike `join leave`, it keeps the agent's state, and so the box's place in its cluster.
  private func stopDialling() throws {
    try Program.run(["systemctl", "stop", "easel-join"])
    for folder in ["/etc/easel-join", "/var/lib/easel-join"] { try? FileManager.default.removeItem(atPath: folder) }
  }
}
