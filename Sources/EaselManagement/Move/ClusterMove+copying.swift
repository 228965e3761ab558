import EaselKube
import EaselModel

extension ClusterMove {
  /// Creates the copies with their status.
  ///
  /// - Returns: the UID of each copy, by that of its original.
  func copy(_ objects: ClusterObjects) async throws -> [String: String] {
    do {
      try await target.client.create(KubeObject(.namespace, namespace), isRepeatable: true)
    } catch let error as EaselError where error.is(.alreadyExists) {}
    var uids: [String: String] = [:]
    // Owners first: what they own names their UIDs.
    // What others use there already stays as it is, and its controller writes its status.
    for wave in objects.shared {
      let copies = try await inParallel(wave) { [uids] in try await target.client.createIfMissing($0.copy(owners: uids))
      }
      for (object, copy) in zip(wave, copies) { uids[object.uid] = copy.uid }
    }
    let (paused, active) = objects.wavesByPause
    for (index, waves) in [paused, active].enumerated() where !waves.isEmpty {
      if index > 0 { try await Task.sleep(for: Self.cacheDelay) }
      for wave in waves {
        let copies = try await inParallel(wave) { [uids] in try await create($0.copy(owners: uids)) }
        for (object, copy) in zip(wave, copies) { uids[object.uid] = copy.uid }
      }
      _ = try await inParallel(waves.joined().filter { $0.status != .null }) { try await target.copyStatus(of: $0) }
    }
    return uids
  }

  private func create(_ copy: KubeObject) async throws -> KubeObject {
    do { return try await target.client.create(copy, isRepeatable: true) } catch let error as EaselError
      where error.is(.alreadyExists)
    {
      // It must be this very copy, whose answer was lost.
      let found = try await target.client.get(copy.kind, copy.name, in: copy.namespace)
      guard found.isCopy(copy) else { throw error }
      return found
    }
  }

  /// Copies who owns which fields. Controllers that apply objects could no longer remove fields that someone else owns. The server takes
  /// this only from a change, and not on creation.
  func copyFieldOwners(of objects: ClusterObjects) async throws {
    let applied = objects.own.filter {
      $0.metadata.managedFields.array?.contains { $0.operation == "Apply" } == true
    }
    _ = try await inParallel(applied) { object in
      try await target.client.patch(
        object.kind, object.name, in: namespace, ["metadata": ["managedFields": object.metadata.managedFields]])
    }
  }

  /// Makes sure that nobody has deleted a copy, as garbage collection or another run could. After this the originals go.
  ///
  /// - Parameter copies: as `copy` returns them.
  func verify(_ copies: [String: String], of objects: ClusterObjects) async throws {
    let kinds = Array(Set(objects.own.map(\.kind)))
    let found = try await inParallel(kinds) { try await target.client.list($0, in: namespace).objects.map(\.uid) }
    let existing = Set(found.joined())
    let lost = objects.own.count { !existing.contains(copies[$0.uid] ?? "") }
    guard lost == 0 else { throw copiesLost("\(lost) objects") }
  }

  func copiesLost(_ what: String) -> EaselError {
    EaselError(
      .failed, .copiesLost, "someone has deleted \(what) of \(name) on \(target.name) during the move",
      advice: "nothing more is deleted on \(source.name)")
  }
}

extension KubeClient {
  /// - Returns: the object of that name, if there is one.
  func createIfMissing(_ object: KubeObject) async throws -> KubeObject {
    do { return try await create(object, isRepeatable: true) } catch let error as EaselError
      where error.is(.alreadyExists)
    {
      return try await get(object.kind, object.name, in: object.namespace)
    }
  }
}

extension ManagementCluster {
  func copyStatus(of object: KubeObject) async throws {
    guard kinds.first(where: { $0.serves(object.kind) })?.hasStatus == true else { return }
    try await client.patch(
      object.kind, object.name, in: object.namespace, below: "status", ["status": object.copiedStatus])
  }
}

extension KubeObject {
  /// As it is created on the other side, where owners have other UIDs.
  func copy(owners uids: [String: String]) -> KubeObject {
    var copy = self
    copy.json.metadata = [:]
    for field in ["name", "namespace", "labels", "annotations", "finalizers"] {
      copy.json.metadata[field] = json.metadata[field]
    }
    for mark in [MoveLabel.deleted, MoveLabel.wake] { copy.json.metadata.annotations[mark] = .null }
    let references = owners.compactMap { owner in
      uids[owner.uid.string ?? ""].map { uid in
        var owner = owner
        owner.uid = .string(uid)
        return owner
      }
    }
    copy.json.metadata.ownerReferences = references.isEmpty ? .null : .array(references)
    return copy
  }

  /// Whether this is what a copy became: its owners' UIDs and the Cluster's journal exist only in this run.
  fileprivate func isCopy(_ copy: KubeObject) -> Bool {
    owners == copy.owners && json.data == copy.json.data
      && json.metadata.annotations[Journal.annotation] == copy.metadata.annotations[Journal.annotation]
  }

  /// The status without what the other side must say itself: whether its controllers have paused, and which generation they have seen.
  /// Generations begin with 1 there.
  var copiedStatus: JSON {
    func copied(_ value: JSON) -> JSON {
      switch value {
      case .array(let elements): return .array(elements.filter { $0.type != "Paused" }.map(copied))
      case .object(let fields):
        var fields = fields.mapValues(copied)
        if let seen = value.observedGeneration.int {
          fields["observedGeneration"] = seen == json.metadata.generation.int ? 1 : nil
        }
        return .object(fields)
      default: return value
      }
    }
    return copied(json.status)
  }
}
