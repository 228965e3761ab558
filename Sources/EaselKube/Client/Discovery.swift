import EaselModel
import Synchronization

/// Where the API server keeps the objects of a kind. Asked once for each API version, and again for kinds that are new.
final class Discovery: Sendable {
  struct Resource: Sendable {
    /// In paths: `deployments`, `pods/eviction`.
    var name: String
    var kind: KubeKind
    var isNamespaced: Bool
  }

  private struct State {
    var known: [String: [Resource]] = [:]
    /// Removed when they have ended: a task keeps its stack for as long as it is held.
    var requests: [String: Task<[Resource], any Error>] = [:]
  }

  private let state = Mutex(State())

  /// - Parameters:
  ///   - name: of a resource below another, such as `pods/eviction`.
  ///   - read: asks the server for a path.
  func resource(
    _ kind: KubeKind, name: String? = nil, read: @escaping @Sendable (String) async throws -> JSON
  ) async throws -> Resource {
    func isIt(_ resource: Resource) -> Bool {
      name.map { $0 == resource.name } ?? (resource.kind.name == kind.name && !resource.name.contains("/"))
    }
    let version = kind.apiVersion
    while true {
      var known: Resource?
      let (task, isNew) = state.withLock { state -> (Task<[Resource], any Error>?, Bool) in
        known = state.known[version]?.first(where: isIt)
        if known != nil { return (nil, false) }
        if let task = state.requests[version] { return (task, false) }
        let task = Task { try await refresh(version, read) }
        state.requests[version] = task
        return (task, true)
      }
      if let resource = try await task?.value.first(where: isIt) ?? known { return resource }
      // It may have been defined since that request began.
      guard isNew else { continue }
      throw EaselError(
        .notFound, .unknownKind, "the cluster knows no \(kind.name) of \(kind.apiVersion)",
        advice: "check apiVersion and kind, or install what defines it first")
    }
  }

  private func refresh(_ version: String, _ read: (String) async throws -> JSON) async throws -> [Resource] {
    var found: [Resource] = []
    defer { state.withLock { ($0.known[version], $0.requests[version]) = (found, nil) } }
    // NotFound: there is no such version.
    do { found = try await Self.resources(version, read) } catch let error as EaselError where error.is(.notFound) {}
    return found
  }

  static func folder(_ apiVersion: String) -> String {
    apiVersion.contains("/") ? "/apis/\(apiVersion)" : "/api/\(apiVersion)"
  }

  private static func resources(
    _ apiVersion: String, _ read: (String) async throws -> JSON
  ) async throws -> [Resource] {
    (try await read(folder(apiVersion)).resources.array ?? []).map { entry in
      // Some resources take objects of another version than their own, such as evictions.
      let version = [entry.group.string, entry.version.string].compactMap { $0 }.joined(separator: "/")
      return Resource(
        name: entry.name.string ?? "",
        kind: KubeKind(version.isEmpty ? apiVersion : version, entry.kind.string ?? ""),
        isNamespaced: entry.namespaced.bool ?? false)
    }
  }
}
