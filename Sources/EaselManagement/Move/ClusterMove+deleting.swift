import EaselKube
import EaselModel

extension ClusterMove {
  /// Deletes the cluster's objects on the source, and the Cluster when nothing else is left.
  ///
  /// - Parameter objects: what they are, if that is known.
  func deleteAll(_ journal: Journal, _ objects: ClusterObjects? = nil) async throws {
    report("deleting the objects on \(source.name)")
    guard let copy = try await cluster(on: target) else { throw copiesLost("the Cluster") }
    // The copy may be resumed from now on.
    if let old = try Journal(of: copy) { try await write(journal, over: old, on: target) }
    var known = objects
    // Finalizers that appear at the wrong moment take a second round.
    for _ in 0..<10 {
      guard try await cluster(on: source) != nil else { return }
      let objects = if let known { known } else { try await leftovers(of: journal) }
      known = nil
      let paused = try await deleteActive(of: objects, on: source)
      try await delete(objects.own.count == 1 ? paused : Array(paused.dropFirst()), on: source)
    }
    throw EaselError(
      .failed, .notDeleted, "objects of \(name) on \(source.name) cannot be deleted",
      advice: "see what holds them, and run this command again")
  }

  /// What an interrupted run has left on the source. Nobody knows how long ago that was, so everything must still have its copy.
  private func leftovers(of journal: Journal) async throws -> ClusterObjects {
    let objects = try await objects(on: source)
    let copied = Set(journal.objects)
    if let new = objects.own.first(where: { !copied.contains($0.uid) }) {
      throw EaselError(
        .refused, .notCopied, "\(new) was created on \(source.name) after the cluster was copied",
        advice: "create it on \(target.name) if it is needed, delete it on \(source.name), and run this command again")
    }
    let copies = Set(try await existing(objects.own).map(\.uid))
    if let lost = objects.own.first(where: { !copies.contains($0.uid) }) { throw copiesLost("\(lost)") }
    return objects
  }

  /// Removes what an interrupted run has copied.
  func removeCopies() async throws {
    for _ in 0..<10 {
      guard let copy = try await cluster(on: target), let journal = try Journal(of: copy), journal.phase == .copying,
        journal.isBetween(source, target)
      else { return }
      let objects = try await objects(on: target)
      // After a long break, such as a laptop's sleep, these could be the objects of a finished move.
      guard let same = try await cluster(on: target), same.uid == copy.uid, try Journal(of: same) == journal else {
        continue
      }
      report("removing \(objects.own.count) earlier copies on \(target.name)")
      try await delete(deleteActive(of: objects, on: target), on: target)
    }
  }

  /// Deletes the objects that are reconciled in spite of the pause.
  ///
  /// - Returns: the waves of the others.
  private func deleteActive(of objects: ClusterObjects, on side: ManagementCluster) async throws -> [[KubeObject]] {
    let (paused, active) = objects.wavesByPause
    guard !active.isEmpty else { return paused }
    try await delete(active, on: side)
    try await Task.sleep(for: Self.cacheDelay)
    return paused
  }

  /// Deletes objects of a paused cluster, those first that own nothing.
  private func delete(_ waves: [[KubeObject]], on side: ManagementCluster) async throws {
    let marked = waves.joined().filter {
      $0.kind.apiVersion.contains("/") && $0.metadata.annotations[MoveLabel.deleted] == .null
    }
    _ = try await inParallel(marked) { object in
      try await ifPresent { try await change(object, ["annotations": [MoveLabel.deleted: ""]], on: side) }
    }
    for wave in waves.reversed() {
      _ = try await inParallel(wave) { object in
        try await ifPresent {
          try await side.client.delete(object.kind, object.name, in: object.namespace, uid: object.uid)
          if object.metadata.finalizers != .null { try await change(object, ["finalizers": .null], on: side) }
        }
      }
    }
  }

  private func change(_ object: KubeObject, _ metadata: JSON, on side: ManagementCluster) async throws {
    var metadata = metadata
    metadata.uid = .string(object.uid)
    try await side.client.patch(object.kind, object.name, in: object.namespace, ["metadata": metadata])
  }

  /// An object that has gone needs no change, and another one of its name is not meant.
  private func ifPresent(_ work: () async throws -> Void) async throws {
    do { try await work() } catch let error as EaselError where error.is(.notFound, .conflict) {}
  }
}
