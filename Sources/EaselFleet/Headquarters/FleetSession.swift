import EaselContent
import EaselFiles
import EaselHosts
import EaselModel
import EaselProcess

/// One exchange of headquarters with the git host. It starts by fetching orders and reports; `finish` publishes what was committed meanwhile.
///
/// What is wrong at the git host becomes a problem of the view and stops nothing else, so that sticks work without it.
package final class FleetSession {
  package let fleet: Fleet
  package private(set) var view: FleetView
  /// What was done, for people.
  package internal(set) var notes: [String] = []
  /// The notes without the changed fields of each group of sites, the warnings first.
  package var headlines: [String] {
    let lines = notes.filter { !$0.hasPrefix(" ") }.map { $0.hasSuffix(":") ? String($0.dropLast()) : $0 }
    return lines.filter { $0.hasPrefix("warning") } + lines.filter { !$0.hasPrefix("warning") }
  }
  package internal(set) var problems: [EaselError] = []
  package private(set) var newReports = 0

  package var allowsPlainURLs = false

  var index: FleetIndex
  let remote: String?
  /// With one ssh connection for all repositories.
  private(set) var git: Git
  private let lock: FolderLock
  /// The branch at the git host; nil if it has none or was not reached.
  private var tip: String?
  private var isReachable = true
  /// Whether good commits at the git host could not be merged.
  private var isBehind = false
  /// Why the branch at the git host is not followed.
  private var rejection: EaselError?

  /// - Parameters:
  ///   - waits: for another session to end.
  ///   - merges: false signs no merge, and leaves a clone with commits of its own behind the git host.
  package init(_ fleet: Fleet, waits: Bool = true, merges: Bool = true) throws {
    (self.fleet, git, remote, lock) = (
      fleet, fleet.git, fleet.remote, try FolderLock(in: fleet.cache, timeoutSeconds: waits ? 120 : 0)
    )
    index = try FleetIndex(fleet)
    view = index.view
    if let remote {
      let ssh = ProcessEnvironment.current()["GIT_SSH_COMMAND"] ?? (try? git.run("config", "core.sshCommand")) ?? "ssh"
      let socket =
        "ControlPath=\"\(try SSHSettings.inState(fleet.cache).controlFolder ?? "")/\(shortDigest([remote, ssh]))\""
      git.sshCommand =
        "\(ssh) -o ConnectTimeout=20 -o ServerAliveInterval=15 -o ControlMaster=auto -o ControlPersist=3 -o \(socket.shellWord)"
      do { try pull(from: remote, merges: merges) } catch let error as EaselError {
        (problems, isBehind) = (problems + [error], true)
      }
    }
    try index.followBranch()
    try fetchReports()
  }

  private func pull(from remote: String, merges: Bool) throws {
    let (head, published) = (try fleet.head(), git.resolve(Fleet.published))
    do { tip = try git.fetchOrders(from: remote, into: Fleet.remoteBranch) } catch var error as EaselError {
      isReachable = error.is(.repositoryLost)
      if isReachable { error.remedy = "if it is gone, create it again, empty: a sync fills it" }
      if !isReachable || published != nil && fleet.previousRemote == nil { problems.append(error) }
    }
    guard let tip else { return }
    if git.isAncestor(tip, of: head) {
      guard let published, !git.isAncestor(published, of: tip) else { return }
      return problems.append(
        EaselError(
          .refused, .branchRewound, "the branch at the git host was rewound to \(tip.prefix(10))",
          advice: "a sync restores it"))
    }
    var good = tip
    do {
      if tip != published { try git.verify(tip, after: published) }
    } catch var error as EaselError {
      let adoption: Advice =
        error.is(.branchRewound)
        ? "if its commits are wanted: git merge origin/main"
        : "if it is a merged pull request, review it with \(easel: "fleet plan \(tip.prefix(10))"), then: \(easel: "fleet sync --sign \(tip.prefix(10))")"
      error.remedy = "\(adoption); otherwise replace it with this clone's branch: \(easel: "fleet sync --overwrite")"
      rejection = error.wrapped("at the git host")
      // Sites may have applied a colleague's order below it, which overwriting must keep.
      let below = try git.run("rev-list", "--topo-order", "--max-count=100", tip, "^" + head).split(separator: "\n")
        .map(String.init)
      guard let found = below.first(where: { (try? git.verify($0, after: published ?? head)) != nil }) else { return }
      good = found
    }
    let isFastForward = git.isAncestor(head, of: good)
    guard isFastForward || merges else { return }
    // A rebase would rewrite commits that a stick may already carry.
    try fleet.merge(good, isFastForward ? "--ff-only" : "-S", by: isFastForward ? git : fleet.signingGit())
    try git.run("update-ref", Fleet.published, good)
  }

  /// Vouches for what the git host has made of a pull request, by a signed commit on top of it.
  ///
  /// - Parameter reviewed: the start of the commit's id, so that nothing is signed that has arrived after the review.
  package func sign(_ reviewed: String) throws {
    guard let tip, reviewed.count >= 7, tip.hasPrefix(reviewed) else {
      throw EaselError(
        .conflict, .fleetConflict,
        "the branch at the git host is at \(tip?.prefix(10) ?? "no commit"), not at \(reviewed)",
        advice: "review that commit, and give at least 7 characters of its id")
    }
    let (head, published) = (try fleet.head(), git.resolve(Fleet.published))
    let isPulled = git.isAncestor(tip, of: head)
    if isPulled, (try? git.verify(head, after: published)) != nil {
      return notes.append("\(reviewed) is already signed")
    }
    guard let list = try git.listsInForce(before: tip, after: published).first, !isPulled || head == tip else {
      throw EaselError(
        .refused, .fleetConflict, "this clone has other unsigned commits", advice: "sign them: git commit --amend -S")
    }
    let signing = try fleet.signingGit(listedIn: list)
    try fleet.checkOrders(at: tip, changedSince: published ?? list)
    if git.isAncestor(head, of: tip) {
      let id = try signing.run("commit-tree", "-S", "-m", "Sign \(tip.prefix(10))", "-p", tip, tip + "^{tree}")
      try fleet.merge(id, "--ff-only", by: git)
    } else {
      try fleet.merge(tip, "-S", by: fleet.signingGit())
    }
    rejection = nil
    view = try index.current()
  }

  /// Reads the refs that have changed since the last time, in the fleet's repository and in its shards.
  func fetchReports() throws {
    let (start, notBefore) = (Timestamp.wallClock(), view.settings.simulated == true ? nil : index.view.fetchedAt)
    // Without a git host, sites can join this clone itself.
    let hosts = [isReachable ? remote : nil, fleet.previousRemote].compactMap(\.self)
    let urls = remote == nil ? [git.folder] : hosts.flatMap { [$0] + index.view.settings.shardURLs(beside: $0) }
    let results = try OwnThreads(count: 4).map(Array(urls.enumerated())) { [git, cache = fleet.cache] number, url in
      Result {
        var mirror = try git.cache(at: "\(cache)/mirrors/\(number)")
        // Reports have no history to negotiate, and a damaged mirror is fetched again.
        (mirror.config["fetch.negotiationAlgorithm"], mirror.config["core.fsync"]) = ("noop", "none")
        return try mirror.repairing {
          try mirror.fetch("+\(Git.reportRefs)*:\(Git.reportRefs)*", from: url)
          try mirror.run("pack-refs", "--all")
          return (
            mirror: mirror, refs: try mirror.output(["for-each-ref", "--format=%(objectname) %(refname:lstrip=3)"])
          )
        }
      }
    }
    var processed: [(path: String, refs: [UInt8])] = []
    for case .success(let (mirror, refs)) in results {
      let path = mirror.folder + "/processed"
      let known = index.isNew ? [] : try InputFile.read(path, limit: 1 << 30) ?? []
      guard known != refs else { continue }
      let old = Set(known.split(separator: 10))
      let changed = Array(refs.split(separator: 10).filter { !old.contains($0) }.joined(separator: [10]))
      let sizes = try mirror.run("cat-file", "--batch-check=%(objectname) %(objectsize) %(rest)", input: changed)
      let rows = sizes.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
      var rest = rows.filter { $0.count == 3 && Syntax.labelProblem($0[2]) == nil }[...]
      // In parts, which bounds the memory.
      while case let part = rest.prefix(100), !part.isEmpty {
        rest = rest.dropFirst(100)
        let commits = try mirror.read(part.map { Int($0[1]) ?? .max > SignedReport.maxBytes ? "too-large" : $0[0] })
        for (words, commit) in zip(part, commits) { try receive(commit, as: words[2], notBefore: notBefore) }
      }
      processed.append((path, refs))
    }
    for case .failure(let error) in results where problems.isEmpty && tip != nil {
      problems.append(EaselError(wrapping: error))
    }
    if isReachable { index.view.syncedAt = .wallClock() }
    if isReachable, results.allSatisfy({ (try? $0.get()) != nil }) { index.view.fetchedAt = start }
    try save()
    for (path, refs) in processed { try writeDurably(refs, to: path) }
  }

  func receive(_ commit: [UInt8]?, as name: String, notBefore: Timestamp? = nil) throws {
    if try index.receive(commit, as: name, notBefore: notBefore) { newReports += 1 }
  }

  func save() throws {
    index.view.problems = (problems + [rejection].compactMap(\.self)).map(\.description)
    view = try index.save()
  }

  func commit(_ files: [String: String?], _ message: String) throws {
    if isBehind {
      throw EaselError(.conflict, .fleetConflict, "this clone is behind the git host, so nothing was ordered")
    }
    try fleet.commit(files, message)
    try follow()
  }

  func follow() throws { view = try index.current() }

  /// Runs work that needs the git host, unless that is known to be out of reach.
  func atRemote(_ work: (String) throws -> Void) {
    do { if let remote, isReachable { try work(remote) } } catch {
      let problem = EaselError(wrapping: error)
      if !problems.contains(where: { $0.message == problem.message }) { problems.append(problem) }
    }
  }

  /// Checks and pushes the branch.
  ///
  /// - Parameter overwrites: also over a commit at the git host that is not trusted.
  package func finish(overwrites: Bool = false) throws {
    try requireConfirmedCommits()
    let (head, published) = (try fleet.verifiedHead(), git.resolve(Fleet.published))
    if head != tip, head != published { notes += try checkedPlan(of: head, since: published ?? tip).lines(limit: 8) }
    if let rejected = rejection.take(), !overwrites {
      problems.append(rejected)
    } else if head != tip, !isBehind {
      atRemote {
        try git.push(
          ["\(head):refs/heads/main"], to: $0,
          options: overwrites ? ["--force-with-lease=refs/heads/main:\(tip ?? "")"] : [])
        try git.run("update-ref", Fleet.remoteBranch, head)
        tip = head
        notes.append("published \(head.prefix(10))")
      }
    }
    if let previous = fleet.previousRemote, head == tip {
      do { try git.push(["\(head):refs/heads/main"], to: previous) } catch let error as EaselError {
        problems.append(error.wrapped("at the remote previous"))
      }
    }
    if head != published, head == tip || remote == nil { try git.run("update-ref", Fleet.published, head) }
    if head != published || !problems.isEmpty || !index.view.problems.isEmpty { try save() }
  }

  /// All of a sync: it lets a rollout continue, publishes, and serves a stick.
  ///
  /// - Parameter round: the sites whose content the stick gets; nil for all that only a stick reaches.
  package func sync(stick root: String? = nil, round: LabelSelector? = nil, overwrites: Bool = false) throws {
    // Also when it cannot publish: nobody reads the output of a timer.
    defer { problems += (try? FleetNotifier(fleet).notify(view, at: .wallClock())) ?? [] }
    do { try exchange(stick: root, round: round, overwrites: overwrites) } catch let error as EaselError {
      rejection = error
      try save()
      throw error
    }
  }

  private func exchange(stick root: String?, round: LabelSelector?, overwrites: Bool) throws {
    if try SimulatedFleet.respond(in: self) { try fetchReports() }
    if let root, FleetStick.isEmptyFolder(root, onDiskOf: git.folder) {
      notes.append("warning: \(root) was an empty folder on this machine's own disk; is the stick mounted?")
    }
    let stick = try root.map { try FleetStick(creatingIn: $0, fleet: view.id) }
    try stick.map(takeReports)
    do { try continueRollout() } catch let error as EaselError {
      problems.append(error.wrapped("releasing the next wave"))
    }
    try finish(overwrites: overwrites)
    // Searching the folders of a large fleet for new files would slow each sync down.
    if try !git.run("status", "--porcelain", view.sites.count > 1000 ? "-uno" : "-unormal").isEmpty {
      notes.append("changes in the folder become orders only after git commit")
    }
    if let branch = try? git.run("symbolic-ref", "--short", "HEAD"), branch != "main" {
      notes.append("this clone is on the branch \(branch), whose commits are not published: only main counts")
    }
    try stick.map { try load($0, round: round) }
  }
}

extension Fleet {
  /// For a console. Its result, and what is wrong at the git host, is in the next view.
  package func fetchUnlessBusy() { _ = try? FleetSession(self, waits: false, merges: false) }
}
