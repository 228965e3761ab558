import EaselModel

/// A sync publishes every commit. Those of a command that has failed, or was killed at its question, must not reach the sites that way.
extension FleetSession {
  private static let unconfirmed = "refs/easel/unconfirmed"

  /// Takes back what the work has committed, if it fails or is not confirmed.
  package func takingBackOnFailure<Value>(_ work: () throws -> Value) throws -> Value {
    let head = try fleet.head()
    do { return try work() } catch {
      if try fleet.head() != head { try git.run("reset", "--quiet", "--keep", head) }
      throw error
    }
  }

  /// Marks the present commits while a person decides about them. Only a process that dies leaves the mark.
  package func awaitingConfirmation(_ decide: () throws -> Void) throws {
    let earlier = pendingCommit
    try git.run("update-ref", Self.unconfirmed, earlier ?? fleet.head())
    do { try decide() } catch {
      if earlier == nil { try git.run("update-ref", "-d", Self.unconfirmed) }
      throw error
    }
    try git.run("update-ref", "-d", Self.unconfirmed)
  }

  func requireConfirmedCommits() throws {
    guard let commit = pendingCommit else { return }
    throw EaselError(
      .refused, .notConfirmed, "commit \(commit.prefix(10)) was never confirmed, as its command was interrupted",
      advice:
        "roll it out: \(easel: "fleet rollout --changes"); or drop it with git reset; or let a sync publish it: git update-ref -d \(Self.unconfirmed)"
    )
  }

  /// The marked commit, unless it was dropped or published.
  private var pendingCommit: String? {
    guard let commit = git.resolve(Self.unconfirmed) else { return nil }
    let isPublished = git.resolve(Fleet.published).map { git.isAncestor(commit, of: $0) } ?? false
    return !isPublished && git.isAncestor(commit, of: "refs/heads/main") ? commit : nil
  }
}
