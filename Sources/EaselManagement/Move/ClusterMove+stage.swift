import EaselKube
import EaselModel

extension ClusterMove {
  /// How far a move is, as both sides show it.
  enum Stage {
    /// The source has all objects. With a journal, a move was interrupted and the source is paused.
    case whole(Journal?)
    /// The target has all objects, and the source is losing them.
    case deleting(Journal)
    /// The source has nothing left, and the target is still paused.
    case deleted(Journal)
    case moved
  }

  func stage() async throws -> Stage {
    let (here, there) = (try await cluster(on: source), try await cluster(on: target))
    guard let here else {
      guard let there else {
        throw EaselError(.notFound, .notFound, "there is no cluster \(namespace)/\(name) on \(source.name)")
      }
      guard let journal = try Journal(of: there) else { return .moved }
      guard journal.isBetween(source, target) else { throw otherMove(there) }
      guard journal.phase == .deleting else {
        throw EaselError(
          .failed, .sourceLost, "the Cluster was deleted on \(source.name) while it was being copied",
          advice: "\(target.name) has only a part of its objects, all paused: restore the source from a backup")
      }
      return .deleted(journal)
    }
    guard let journal = try Journal(of: here) else { return .whole(nil) }
    guard journal.isBetween(source, target) else { throw otherMove(here) }
    return journal.phase == .copying ? .whole(journal) : .deleting(journal)
  }

  private func otherMove(_ cluster: KubeObject) -> EaselError {
    EaselError(
      .conflict, .otherMove, "another move of \(name), between other management clusters, was interrupted",
      advice: "repeat that move to continue it, or add --abort to end it")
  }

  var takenOver: EaselError {
    EaselError(.conflict, .takenOver, "another run of this command moves \(name) now", advice: "let it finish")
  }

  /// Writes the journal, and in the same change whether the cluster is paused: it is exactly while there is a journal.
  ///
  /// - Throws: `TakenOver` when the journal is no longer the old one.
  func write(_ new: Journal?, over old: Journal?, on side: ManagementCluster) async throws {
    while true {
      guard let cluster = try await cluster(on: side) else {
        throw EaselError(.failed, .clusterLost, "the Cluster \(name) was deleted on \(side.name) during its move")
      }
      let found = try Journal(of: cluster)
      // An earlier attempt may have succeeded without an answer.
      if found == new { return }
      guard found == old else { throw takenOver }
      do {
        try await side.client.patch(cluster.kind, name, in: namespace, try Journal.patch(new, of: cluster))
        return
      } catch let error as EaselError where error.is(.conflict) {
        continue
      }
    }
  }

  func cluster(on side: ManagementCluster) async throws -> KubeObject? {
    guard let kind = side.kinds.first(where: \.isCluster)?.kind else { return nil }
    return try await side.find(kind, name, in: namespace)
  }

  func objects(on side: ManagementCluster) async throws -> ClusterObjects {
    let always = Set(side.kinds.filter(\.isAlwaysCopied).map(\.kind))
    func select(_ objects: [KubeObject]) throws -> ClusterObjects {
      guard let found = ClusterObjects(of: name, in: objects, alwaysCopied: always) else {
        throw EaselError(.notFound, .clusterLost, "the Cluster \(namespace)/\(name) was deleted on \(side.name)")
      }
      return found
    }
    let all = try await side.objects(in: namespace)
    let found = try select(all)
    // Identities for all namespaces own secrets in the namespaces of their providers.
    let global = Set(found.shared.joined().filter { $0.namespace == nil }.map(\.kind))
    return global.isEmpty ? found : try select(all + (try await side.providerSecrets(for: global)))
  }
}
