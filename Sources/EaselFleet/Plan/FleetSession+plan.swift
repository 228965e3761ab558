import EaselContent
import EaselFiles
import EaselModel

extension FleetSession {
  /// Of a commit or a branch; nil for the files in the folder, also those that are not committed.
  package func plan(of revision: String?) throws -> FleetPlan {
    let commit = try revision.map(resolve) ?? folderAsCommit()
    let base = git.resolve(Fleet.published) ?? git.resolve(Fleet.remoteBranch)
    return try plan(of: commit, since: base, isComplete: true)
  }

  /// Of what this clone has committed and not published.
  package func plan() throws -> FleetPlan { try checkedPlan(of: fleet.head(), since: git.resolve(Fleet.published)) }

  /// - Throws: why the commit must not be published.
  func checkedPlan(of commit: String, since base: String?) throws -> FleetPlan {
    let plan = try plan(of: commit, since: base, isComplete: false)
    if let blocker = EaselError.all(plan.blockers) { throw blocker }
    return plan
  }

  private func plan(of commit: String, since base: String?, isComplete: Bool) throws -> FleetPlan {
    try fleet.checkOrders(at: commit, changedSince: base)
    VersionTable.adopt(from: fleet.contentFolder)
    var plan = try FleetPlan(of: commit, since: base, isComplete: isComplete, in: self)
    let sites = view.sitesByName
    let exposed = try Exposure(upTo: commit, since: base, in: git).problems(allowingAddresses: allowsPlainURLs) {
      (plan.outcomes.flatMap(\.sites) + sites.keys.sorted()).prefix(200).flatMap { name -> [Profile] in
        let model = sites[name].flatMap { fleet.report(of: $0) }?.model
        return (try? model?.decoded(as: SiteModel.self)).map { Array($0.snapshot.profiles) } ?? []
      }
    }
    plan.blockers = exposed + plan.blockers.filter { exposed.isEmpty || !$0.is(.maskedValue) }
    return plan
  }

  /// A branch is planned as it would be after its merge.
  private func resolve(_ revision: String) throws -> String {
    guard !revision.hasPrefix("-"), let commit = git.resolve(revision) else {
      throw EaselError(
        .notFound, .notFound, "this clone has no commit or branch \"\(revision)\"", advice: "run git fetch")
    }
    let head = try fleet.head()
    if git.isAncestor(head, of: commit) { return commit }
    guard let tree = try? git.run("merge-tree", "--write-tree", head, commit) else {
      throw EaselError(
        .conflict, .fleetConflict, "\(revision) cannot be merged into main without a person",
        advice: "merge main into it")
    }
    return try draft(of: tree, parents: [head, commit])
  }

  private func folderAsCommit() throws -> String {
    guard let current = git.resolve("HEAD") else { return try fleet.head() }
    if try git.run("status", "--porcelain").isEmpty { return try resolve(current) }
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    var staging = git
    staging.environment["GIT_INDEX_FILE"] = folder.path + "/index"
    try staging.run("read-tree", current)
    try staging.run("add", "--all")
    notes.append("the plan includes the changes in the folder that are not committed")
    return try resolve(draft(of: staging.run("write-tree"), parents: [current]))
  }

  /// An unsigned commit on no branch.
  private func draft(of tree: String, parents: [String]) throws -> String {
    var drafting = git
    drafting.config["user.name"] = "easel"
    drafting.config["user.email"] = "easel"
    let arguments = ["commit-tree", "--no-gpg-sign", "-m", "Plan", tree] + parents.flatMap { ["-p", $0] }
    return String(decoding: try drafting.output(arguments), as: UTF8.self).trimmed
  }
}
