import EaselAgentProtocol
import EaselContent
import EaselFiles
import EaselFleet
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import FoundationEssentials

extension StateDirectory {
  /// A copy of the fleet's repository, and what ssh needs. All that must last is in the store.
  var fleetFolder: String { path + "/fleet-cache" }
}

/// One exchange of a site with its fleet: fetch, verify, apply, report.
final class SiteSync {
  /// Stored encrypted, as an order can name receivers with their tokens.
  struct State: Codable, Equatable {
    /// The newest commit that was verified, and its signer.
    var trusted: String?
    var signer = ""
    var ledger = OrderLedger()
    /// The digest of the order that a person has approved.
    var approved: String?
    /// The serial of the last report, and the outline and the time of the last one that the git host has taken.
    var serial: Int64 = 0
    var sentOutline = ""
    var sentAt = Timestamp.zero
    /// Release 0.2.0 needs it.
    var auditSequence: Int64 = 0
    /// The commit of that report, the serials of the last ones, and the site's `restoredAt` in the last one.
    var sentCommit: String?
    var serials: [Int64]?
    var restoredAt: Timestamp?
    /// The sealed address that was followed last.
    var repository: String?
    /// By their ids.
    var actions: [String: ActionRecord]?
    var healthySince: Timestamp?
    /// With their whole addresses.
    var receivers: [Receiver]?
  }

  let site: LocalSite
  let observer: RequestObserver
  var git: Git
  let key: Ed25519Key
  var membership: Membership
  var state: State
  var decision: Member.Decision?
  var settings = FleetSettings(name: "")
  /// The names of the clusters that the order defines.
  var ordered: [String] = []
  private let lock: FolderLock

  init(_ site: LocalSite, observer: @escaping RequestObserver = { _ in nil }) throws {
    let folder = site.directory.fleetFolder
    (self.site, self.observer, lock) = (site, observer, try FolderLock(in: folder))
    if !Launcher.isOnTrial { try ReleaseJournal(in: site.directory).requireSettled() }
    let membership = try site.snapshot().requireMembership()
    let secrets = try site.store.read { try $0.secrets(of: ObjectReference(membership)) }
    guard let seed = secrets["key"] else {
      throw EaselError(.failed, .keyMissing, "the site has lost its key for the fleet", advice: "leave, and join again")
    }
    (self.membership, key, state) = (
      membership, Member.key(from: seed), try secrets["state"]?.withBytes(State.init(json:)) ?? State()
    )
    if TextFile.read(folder + "/key") != key.privateFile {
      try TextFile.write(key.privateFile, to: folder + "/key", mode: 0o600)
    }
    // Orders are signed, so the git host's key may be learnt at the first contact: a box has no other way to it.
    let options =
      [
        "BatchMode=yes", "ConnectTimeout=15", "ServerAliveInterval=15", "StrictHostKeyChecking=accept-new",
        "UpdateHostKeys=no", "LogLevel=ERROR",
      ]
      + ["UserKnownHostsFile=\"\(folder)/known_hosts\" ~/.ssh/known_hosts"]
      + [folder + "/key", "~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa"].map { "IdentityFile=\"\($0)\"" }
    var git = Git(folder)
    git.sshCommand = ([ProcessEnvironment.current()["GIT_SSH_COMMAND"] ?? "ssh"] + options.map { "-o \($0.shellWord)" })
      .joined(separator: " ")
    let address = RemoteAddress(membership.spec.url ?? "")
    git.logIn(to: address.description, with: address.login ?? secrets["login"])
    self.git = try git.cache(at: folder + "/repository")
    // Release 0.2.0 has left a token with a slash in the address.
    if address.login != nil { try change(to: address, as: nil) }
  }

  /// - Parameter alwaysReports: false sends a report only if it has changed, or its heartbeat is due.
  @discardableResult
  func run(stick root: String? = nil, alwaysReports: Bool = false) throws -> Membership {
    let stick = try root.map { try FleetStick(findingIn: $0, fleet: membership.spec.fleetID) }
    let before = membership.status.problem
    if stick != nil || membership.spec.url != nil {
      membership.status.problem = nil
      attempt { try fetch(from: stick) }
    }
    if state.trusted != nil {
      // From now on no older commit counts, whatever becomes of this process.
      try save()
      try applyOrder(from: stick)
      try save()
      attempt { try report(to: stick, always: alwaysReports || before != nil && membership.status.problem == nil) }
    }
    try save(isLast: true)
    return membership
  }

  private func attempt(_ work: () throws -> Void) {
    do { try work() } catch {
      membership.status.problem = membership.status.problem ?? Membership.Problem(EaselError(wrapping: error))
    }
  }

  private func fetch(from stick: FleetStick?) throws {
    let tip = try git.repairing {
      try stick?.fetchOrders(into: git) ?? git.fetchOrders(from: membership.spec.url ?? "")
    }
    if let trusted = state.trusted, tip != trusted, stick != nil, git.isAncestor(tip, of: trusted) {
      _ = observer(.message(text: "the stick's orders are older than the site's, and are ignored"))
    } else if tip != state.trusted {
      let id = try (state.trusted == nil ? nil : membership.spec.fleetID) ?? git.fleetID(at: tip)
      guard id == membership.spec.fleetID ?? id else {
        throw EaselError(
          .refused, .otherFleet, "the repository is of the fleet \(id), not of \(membership.spec.fleetID ?? "")")
      }
      let signer = try git.verify(tip, after: state.trusted)
      (state.trusted, state.signer, membership.spec.fleetID) = (tip, signer, id)
    }
    // It keeps the commit when the branch is rewound.
    try git.repairing { try state.trusted.map { _ = try git.run("update-ref", "refs/easel/trusted", $0) } }
    membership.status.syncedAt = .wallClock()
  }

  func storedState(_ reader: any StoreReader) throws -> State? {
    try reader.secret(ObjectReference(membership).secret("state"))?.withBytes(State.init(json:))
  }

  func storeState(_ writer: any StoreWriter) throws {
    guard try storedState(writer) != state else { return }
    try writer.setSecret(ObjectReference(membership).secret("state"), Secret(JSONWriter.encode(state)), expiresAt: nil)
  }

  /// - Parameter isLast: only the last save of an exchange knows its problem.
  private func save(isLast: Bool = false) throws {
    try site.store.write(epoch: nil) { writer in
      guard let stored = try writer.object(Membership.self, uid: membership.uid) else { return }
      var changed = stored
      (changed.spec.fleetID, changed.status, membership.spec.mode) = (
        membership.spec.fleetID, membership.status, stored.spec.mode
      )
      if !isLast { changed.status.problem = stored.status.problem }
      if changed != stored { try writer.put(changed, expecting: nil) }
      try storeState(writer)
      guard let problem = changed.status.problem, problem != stored.status.problem,
        [ErrorCode.forgedOrder, .branchRewound, .otherFleet].map(\.text).contains(problem.code)
      else { return }
      try writer.append(
        AuditRecord(
          at: .wallClock(), actor: Actor.automation.name, verb: "reject-order", object: ObjectReference(stored),
          detail: problem.message))
    }
  }
}
