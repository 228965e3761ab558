import CSys
import EaselKube
import EaselModel
import EaselSiteAPI
import Synchronization

/// Follows the pods, claims and warning events of one cluster, and connects again after each failure.
final class WorkloadWatch: Sendable {
  /// Connects to the API server, and keeps the connection while the work runs.
  typealias Connector = @Sendable (_ work: @escaping @Sendable (KubeClient) async throws -> Void) async throws -> Void

  struct State {
    var version = 0
    /// Each is nil until it has been listed. The keys are `namespace/name`.
    var pods: [String: Pod]?
    var claims: [String: Workloads.Claim]?
    var warnings: [String: Workloads.Warning]?
    var client: KubeClient?
    var failure: EaselError?
  }

  /// A cluster in trouble writes warnings without end; later ones are dropped until earlier ones expire.
  private static let warningLimit = 5000
  let state = Mutex(State())
  private let onChange: @Sendable () -> Void

  init(onChange: @escaping @Sendable () -> Void) { self.onChange = onChange }

  /// Runs until it is cancelled.
  func run(_ connect: Connector) async {
    repeat {
      do {
        try await connect { [self] client in
          state.withLock { $0.client = client }
          try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
              try await self.follow(client.watch(.pod, pageSize: 500, omitsManagedFields: true), Pod.init) {
                $1(&$0.pods)
              }
            }
            group.addTask {
              try await self.follow(client.watch(.persistentVolumeClaim), Workloads.Claim.init) { $1(&$0.claims) }
            }
            group.addTask {
              try await self.follow(
                client.watch(.event, fields: "type=Warning"), limit: Self.warningLimit, Workloads.Warning.init
              ) { $1(&$0.warnings) }
            }
            defer { group.cancelAll() }
            try await group.next()
          }
        }
      } catch {
        if Task.isCancelled { return }
        change { $0 = State(version: $0.version, failure: EaselError(wrapping: error)) }
      }
    } while (try? await Task.sleep(for: .seconds(5))) != nil
  }

  private func change(_ edit: (inout State) -> Void) {
    state.withLock { state in
      edit(&state)
      state.version += 1
      if state.pods != nil { state.failure = nil }
    }
    onChange()
  }

  /// - Parameter access: edits the objects of this kind in the state.
  private func follow<Item>(
    _ watch: Watch, limit: Int = .max, _ read: (JSON) -> Item,
    access: (inout State, (inout [String: Item]?) -> Void) -> Void
  ) async throws {
    var listed: [String: Item]? = [:]
    for try await event in watch {
      switch event {
      case .changed(let object), .deleted(let object):
        let key = "\(object.namespace ?? "")/\(object.name)"
        let item: Item? = if case .changed = event { read(object.json) } else { nil }
        func edit(_ items: inout [String: Item]?) {
          if items?.count ?? 0 < limit || items?[key] != nil { items?[key] = item }
        }
        if listed == nil { change { access(&$0, edit) } } else { edit(&listed) }
      case .current:
        guard let all = listed.take() else { break }
        change { access(&$0) { $0 = all } }
        // The pages of a long list took several times the memory of what is kept.
        if all.count > 500 { csys_trim_memory() }
      // Another control plane may respond.
      case .stale(let error): throw error
      }
    }
  }
}
