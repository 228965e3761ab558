import CSys
import EaselContent
import EaselFiles
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselSiteAPI
import FoundationEssentials
import Glibc
import Synchronization

/// Changes the box on which it runs, through the scripts of its image and through `easel` itself.
package final class LocalBoxService: BoxService {
  package static let sitePath = "/var/lib/easel"
  static let state = "/var/lib/easel-box"
  static let runtime = "/run/easel-box"
  static let scripts = "/usr/lib/easel"

  package let users = BoxUsers(folder: state)
  /// The box's site, for a user.
  let site: @Sendable (_ user: String) throws -> any SiteClient
  /// The disks are probed again only when the kernel's list has changed.
  let knownDisks = Mutex<(partitions: String?, disks: [BoxStatus.Disk])>((nil, []))

  /// - Parameter site: opens the site at `sitePath`, with all rights.
  /// - Throws: `NotABox` (refused) on any other machine.
  package init(site: @escaping @Sendable (_ user: String) throws -> any SiteClient) throws {
    self.site = site
    guard Self.isBox else {
      throw EaselError(
        .refused, .notABox, "this command runs only on a box", advice: "see: \(easel: "appliance --help")")
    }
  }

  package static var isBox: Bool { TextFile.exists(scripts + "/update") }
  var isInstaller: Bool { TextFile.exists(Self.runtime + "/medium") }

  func snapshot() -> SiteSnapshot? { try? site(BoxUser.first.name).snapshot() }

  package func perform(_ action: BoxAction, as user: String?, progress: @escaping @Sendable (String) -> Void) throws
    -> String
  {
    let user = TextFile.exists(Self.state + "/password") || user != nil ? try user.map(users.user) : BoxUser.first
    if let role = action.role, user.map({ $0.role < role }) ?? true {
      throw EaselError(.refused, .roleRequired, "this needs the role \(role.rawValue)")
    }
    switch action {
    case .logIn(let name, let password):
      try users.logIn(name, password: password) { seconds in
        progress("waiting \(seconds) seconds after a wrong password")
        sleep(UInt32(seconds))
      }
    case .stay: try TextFile.write("", to: Self.runtime + "/stay")
    case .showRecoveryKey: return TextFile.read(Self.state + "/recovery-key")?.trimmed ?? ""
    case .checkNetwork: return try checkNetwork()
    default:
      // The screen, the serial line and SSH each have a console.
      guard let lock = try TextFile.lock(Self.runtime + "/change.lock") else {
        throw EaselError(
          .conflict, .boxBusy, "another console is changing this box", advice: "wait until it has finished")
      }
      defer { lock.release() }
      _ = unlink(Self.runtime + "/failure")
      return try change(action, as: user ?? .first, progress: progress)
    }
    return ""
  }

  private func change(_ action: BoxAction, as user: BoxUser, progress: @escaping @Sendable (String) -> Void) throws
    -> String
  {
    switch action {
    case .setPassword(let password): return try change(.putUser(user, password: password), as: user, progress: progress)
    case .putUser(let changed, let password):
      try users.put(changed, password: password)
      try audit(
        "\(changed.name): \(changed.role.rawValue), \(changed.keys.count) SSH keys\(password == nil ? "" : ", new password")",
        by: user)
    case .removeUser(let name):
      try users.remove(name)
      try audit("\(name): removed", by: user)
    case .configure(let settings, let time): try configure(settings, time: time)
    case .setKeyboard(let name): try Program.run([Self.scripts + "/keyboard", name])
    case .findDisks: return try Program.run([Self.dataDiskScript, "free"])
    case .addDataDisk(let disk, let mount): try addDataDisk(disk, at: mount, progress: progress)
    case .removeDataDisk(let mount): try runAndPublish([Self.dataDiskScript, "remove", mount])
    case .useImageFile(let path): try runAndPublish([Self.scripts + "/etc-changes", "use-image", path])
    case .keepOwnFile(let path): try runAndPublish([Self.scripts + "/etc-changes", "keep", path])
    case .erase(let disk): try Program.run([Self.scripts + "/install", "erase", disk])
    case .startSite: try startSite(progress: progress)
    case .join(let code): try join(InvitationCode(code))
    case .addSticks: return try addSticks(as: user, progress: progress)
    case .joinFleet(let entry): try site(user.name).send(entry.request)
    case .syncFleet: return try syncFleet(as: user, progress: progress)
    case .findBackups: return try findBackups().joined(separator: "\n")
    case .restoreSite(let file, let passphrase):
      return try restoreSite(from: file, passphrase: passphrase, as: user, progress: progress)
    case .adoptCluster: return try adoptCluster(as: user, progress: progress)
    case .followSite(let code): try follow(InvitationCode(code))
    case .reboot: try Program.run(["systemctl", "reboot"])
    case .powerOff: try Program.run(["systemctl", "poweroff"])
    case .factoryReset: try Program.run([Self.scripts + "/factory-reset"])
    case .install(let disk):
      let answers = try answersOnStick()
      try Program.run([Self.scripts + "/install", "write", disk] + (answers.map { [$0.path] } ?? []), onLine: progress)
      try Program.run(["systemctl", "reboot"])
    case .bootInstalled(let disk):
      try Program.run([Self.scripts + "/install", "boot", disk])
      try Program.run(["systemctl", "reboot"])
    case .logIn, .stay, .showRecoveryKey, .checkNetwork: break
    }
    return ""
  }

  /// For a command that changes what the box reports to its site.
  private func runAndPublish(_ command: [String]) throws {
    try Program.run(command)
    try Program.run([Self.scripts + "/update", "publish"])
  }

  /// A box's users are also those of the site on it.
  private func audit(_ change: String, by user: BoxUser) throws {
    if snapshot() != nil { try site(user.name).send(RecordUserChange(change)) }
  }

  // MARK: Site

  /// The audit log names root's commands after `SUDO_USER`.
  @discardableResult
  func easel(_ arguments: String..., as user: BoxUser = .first) throws -> String {
    try Program.run(["env", "SUDO_USER=\(user.name)", ThisMachine.program(), "--state", Self.sitePath] + arguments)
  }

  /// Waits up to 30 seconds for it.
  private func nodeAddress() throws -> String {
    for _ in 0..<30 {
      if let own = BoxNetwork.current.nodeAddress(storedSettings) { return own.address }
      sleep(1)
    }
    throw EaselError(
      .refused, .noAddress, "the box has no address", advice: "connect it to a network, or give it a static address")
  }

  /// Each step can be repeated after a failure.
  private func startSite(progress: @Sendable (String) -> Void) throws {
    progress("waiting for an address")
    _ = try nodeAddress()
    try leave()
    if snapshot() == nil { try easel("site", "init", "--name", ThisMachine.hostName()) }
    try addPreloadedContent(progress: progress)
    try runSite(progress: progress)
  }

  func addPreloadedContent(progress: @Sendable (String) -> Void) throws {
    let shared = "/usr/share/easel"
    progress("adding the preloaded content")
    try easel("content", "trust", "add", shared + "/content.pub", "--name", "image")
    try easel("content", "add", shared + "/content")
    if TextFile.exists(shared + "/profile") { try easel("apply", "-f", shared + "/profile", "--yes") }
  }

  /// Starts the engine, and adds this box to the site unless it is one of its hosts.
  func runSite(progress: @Sendable (String) -> Void) throws {
    progress("adding this box as a host")
    try TextFile.write("", to: Self.state + "/site")
    do {
      try Program.run(["systemctl", "start", "easel-engine"])
      if case let hosts = snapshot().map({ Array($0.hosts) }) ?? [],
        !hosts.contains(where: { $0.spec.transport == .local })
      {
        // A lost box may have had the same name.
        let name =
          ThisMachine.hostName() + (hosts.contains { $0.name == ThisMachine.hostName() } ? "-\(hosts.count + 1)" : "")
        try easel("host", "add", name, "--local", "--address", nodeAddress(), "--yes", "--wait", "--timeout", "300")
      }
    } catch {
      _ = unlink(Self.state + "/site")
      throw error
    }
  }

  private func join(_ code: InvitationCode) throws {
    try leave()
    try TextFile.write(code.key.privateFile, to: "/etc/easel-join/invitation", mode: 0o600)
    try TextFile.write(code.siteLine + "\n", to: "/etc/easel-join/site", mode: 0o600)
    try Program.run(["systemctl", "start", "easel-join"])
  }

  /// Ends an earlier attempt to join.
  private func leave() throws {
    guard !TextFile.exists("/etc/easel/member.json") else {
      throw EaselError(
        .refused, .hostInUse, "this box is a member of a cluster",
        advice: "remove its machine at the site, or choose Factory reset")
    }
    if TextFile.exists("/etc/easel-join/site") { try Program.run([Self.scripts + "/join", "leave"]) }
  }

  /// Nobody has a shell here to remove them, and each takes a gigabyte.
  func removeOldImages(as user: BoxUser) throws {
    let used = snapshot()?.clusters.compactMap(\.spec.image) ?? []
    let stored = (try? ContentDirectory(path: Self.sitePath + "/content"))?.index.osImages ?? []
    for image in stored where image.reference.isSuperseded(by: used) {
      try easel("content", "remove", image.reference.description, as: user)
    }
  }

  /// Reads the folders that have a content.json. Other programs use that name too, so one that is no index is skipped.
  ///
  /// - Throws: `ContentUnreadable`, or why the first is unreadable, if there is no content.
  package static func content(in folders: [String]) throws -> (found: [ContentDirectory], skipped: [String]) {
    let found = folders.compactMap { try? ContentDirectory(path: $0) }
    guard !found.isEmpty else {
      _ = try folders.first.map { try ContentDirectory(path: $0) }
      throw EaselError(
        .notFound, .contentUnreadable, "found no stick with content",
        advice: "copy the output of easel appliance build to a USB stick or SD card with FAT, exFAT, NTFS or ext4")
    }
    return (found, folders.filter { folder in !found.contains { $0.path == folder } })
  }

  private func addSticks(as user: BoxUser, progress: @Sendable (String) -> Void) throws -> String {
    defer { _ = try? Program.run([Self.scripts + "/sticks", "unmount"]) }
    let folders = try Program.run([Self.scripts + "/sticks", "mount"]).split(separator: "\n").map(String.init)
    let (found, skipped) = try Self.content(in: folders)
    try removeOldImages(as: user)
    for directory in found {
      progress("copying \(directory.path)")
      try easel("content", "add", directory.path, as: user)
    }
    let names = found.flatMap(\.index.osImages).map(\.reference.description).joined(separator: ", ")
    let note = skipped.isEmpty ? "" : " Skipped \(skipped.joined(separator: ", ")): content.json is unreadable."
    return "Added \(names.isEmpty ? "the content" : names).\(note) You can remove the stick."
  }
}
