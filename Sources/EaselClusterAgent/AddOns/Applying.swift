import EaselKube
import EaselModel

/// Applies the objects of a layer, many at once, in an order in which each finds what it needs.
package struct Applying: Sendable {
  /// Requests at a time. The API server is busy with 16; more only wait there.
  private static let width = 16
  /// The bytes of the objects in those requests, which bounds the memory that they and their responses take.
  private static let maxBytesInFlight = 1 << 20

  let cluster: KubeClient
  var manager = OwnedFields.manager
  /// Whether it returns only when the definitions among the objects are established.
  var establishes = true
  var ignored = IgnoredFields()

  package init(_ cluster: KubeClient) { self.cluster = cluster }

  /// Applies all that it can.
  ///
  /// - Returns: the objects as they are now.
  /// - Throws: everything that was refused, after all others were applied.
  @discardableResult
  package func apply(_ objects: [KubeObject]) async throws -> [KubeObject] {
    let (applied, errors) = try await apply(objects.map(PendingObject.init)) { $0 }
    if let error = EaselError.all(errors) { throw error }
    return applied
  }

  /// - Parameter result: what is kept of each object as it is now.
  func apply<Value: Sendable>(
    _ objects: [PendingObject], keeping result: @escaping @Sendable (KubeObject) -> Value
  ) async throws -> (applied: [Value], errors: [EaselError]) {
    let defined = Set(objects.compactMap(\.defines?.kind))
    func wave(_ object: PendingObject) -> Int {
      switch object.place.kind {
      case .namespace, .customResourceDefinition: 0
      // The API server refuses a pod before its service account exists.
      case .pod: 2
      // What they guard could not be applied before they run.
      case let kind where kind.name.hasSuffix("WebhookConfiguration"): 2
      case let kind where defined.contains("\(kind.group)/\(kind.name)"): 3
      default: 1
      }
    }
    var (applied, errors) = ([Value](), [EaselError]())
    for (number, wave) in Dictionary(grouping: objects, by: wave).sorted(by: { $0.key < $1.key }) {
      let outcomes = try await applyAtOnce(wave, attempts: number == 3 ? 20 : 1) { (result($0), $0.servedKinds) }
      for outcome in outcomes {
        switch outcome {
        case .success((let value, let kinds)):
          applied.append(value)
          for kind in kinds where establishes && errors.isEmpty {
            do { try await establish(kind) } catch let error as EaselError { errors.append(error) }
          }
        case .failure(let error): errors.append(error)
        }
      }
    }
    return (applied, errors)
  }

  private func applyAtOnce<Value: Sendable>(
    _ objects: [PendingObject], attempts: Int, _ result: @escaping @Sendable (KubeObject) -> Value
  ) async throws -> [Result<Value, EaselError>] {
    try await withThrowingTaskGroup(of: (size: Int, outcome: Result<Value, EaselError>).self) { group in
      var (outcomes, bytes) = ([Result<Value, EaselError>](), 0)
      for (index, object) in objects.enumerated() {
        while index - outcomes.count >= Self.width || bytes > Self.maxBytesInFlight, let done = try await group.next() {
          outcomes.append(done.outcome)
          bytes -= done.size
        }
        bytes += object.size
        group.addTask {
          var attempt = 1
          while true {
            do {
              let applied = try await apply(try object.load())
              return (object.size, .success(result(applied)))
            } catch let error as EaselError {
              // The server needs a moment until it serves a kind that it calls established.
              guard attempt < attempts, error.category == .notFound else { return (object.size, .failure(error)) }
              attempt += 1
              try await Task.sleep(for: .milliseconds(200))
            }
          }
        }
      }
      for try await done in group { outcomes.append(done.outcome) }
      return outcomes
    }
  }

  /// Whether applying an object would leave all its values as they are.
  func changesNothing(_ object: KubeObject) async throws -> Bool {
    guard var live = try await cluster.existing(Place(object)),
      var applied = try? await send(ignored.merging(live, into: object), isDryRun: true)
    else { return false }
    for field in ["managedFields", "resourceVersion"] {
      (live.metadata[field], applied.metadata[field]) = (.null, .null)
    }
    return live == applied
  }

  private func send(_ object: KubeObject, isDryRun: Bool = false) async throws -> KubeObject {
    do { return try await cluster.apply(object, as: manager, force: true, isDryRun: isDryRun) } catch let error
      as EaselError where error.category != .notFound && NullFields.occur(in: object)
    {
      // Only now, as a definition can have a megabyte.
      guard let definition = try? await cluster.definition(of: object.kind) else { throw error }
      return try await cluster.apply(
        NullFields.prune(object, by: definition), as: manager, force: true, isDryRun: isDryRun)
    }
  }

  private func apply(_ desired: KubeObject) async throws -> KubeObject {
    let live = ignored.cover(Place(desired)) ? try await cluster.existing(Place(desired)) : nil
    let object = live.map { ignored.merging($0, into: desired) } ?? desired
    do { return try await send(object) } catch let error as EaselError {
      // A job cannot be changed: the new version runs as a new job.
      guard object.kind.name == "Job", error.is(.invalid), error.description.contains("immutable") else {
        throw error
      }
      try await cluster.delete(object.kind, object.name, in: object.namespace)
      while (try? await cluster.get(object.kind, object.name, in: object.namespace)) != nil {
        try await Task.sleep(for: .milliseconds(500))
      }
      return try await cluster.apply(object, as: manager, force: true)
    }
  }

  /// Waits until the API server serves a kind. It polls discovery, as the definition itself can have a megabyte.
  private func establish(_ kind: KubeKind) async throws {
    for _ in 0..<600 {
      do { return _ = try await cluster.isNamespaced(kind) } catch let error as EaselError
        where error.is(.unknownKind)
      {
        try await Task.sleep(for: .milliseconds(100))
      }
    }
    throw EaselError(
      .failed, .notEstablished,
      "the definition of \(kind.name) in \(kind.apiVersion) is not established after a minute")
  }
}

extension KubeKind {
  var group: String { apiVersion.contains("/") ? String(apiVersion.prefix { $0 != "/" }) : "" }
}

extension KubeObject {
  /// Of a custom resource definition: `GROUP/KIND`.
  var definedKind: String { "\(self.spec.group.string ?? "")/\(self.spec.names.kind.string ?? "")" }

  /// Empty unless it is a custom resource definition.
  fileprivate var servedKinds: [KubeKind] {
    guard kind == .customResourceDefinition else { return [] }
    return (self.spec.versions.array ?? []).filter { $0.served == true }.map {
      KubeKind("\(self.spec.group.string ?? "")/\($0.name.string ?? "")", self.spec.names.kind.string ?? "")
    }
  }
}
