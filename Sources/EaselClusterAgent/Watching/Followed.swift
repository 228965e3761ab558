import EaselKube
import EaselModel
import Synchronization

/// What a watch tells: the newest value of each object, without the objects themselves. The watch ends with its last reference.
final class Followed<Value: Sendable>: Sendable {
  private struct State {
    var values: [Place: Value] = [:]
    var isCurrent = false
  }

  private final class Shared: Sendable { let state = Mutex(State()) }

  private let shared = Shared()
  private let task: Task<Void, Never>

  /// - Parameter bell: rung at each change.
  init(
    _ watch: Watch, bell: Bell, log: @escaping @Sendable (String) -> Void,
    _ read: @escaping @Sendable (KubeObject) -> Value
  ) {
    task = Task { [shared] in
      var pause = 1.0
      while !Task.isCancelled {
        do {
          // A new watch knows nothing of what was deleted before it.
          var listed: Set<Place>? = []
          for try await event in watch {
            pause = 1
            shared.state.withLock { state in
              switch event {
              case .changed(let object):
                state.values[Place(object)] = read(object)
                listed?.insert(Place(object))
              case .deleted(let object): state.values[Place(object)] = nil
              case .current:
                state.isCurrent = true
                if let all = listed { state.values = state.values.filter { all.contains($0.key) } }
                listed = nil
              case .stale: break
              }
            }
            if shared.state.withLock({ $0.isCurrent }) { bell.ring() }
          }
        } catch {
          if Task.isCancelled { return }
          log("\(error)")
          // A kind that is not defined any more has no objects.
          if (error as? EaselError)?.is(.unknownKind) == true {
            shared.state.withLock { $0 = State(isCurrent: true) }
            bell.ring()
          }
          // An API server that has just started refuses everyone for a moment.
          try? await Task.sleep(for: .seconds(pause * Double.random(in: 0.8...1.2)))
          pause = min(2 * pause, 30)
        }
      }
    }
  }

  deinit { task.cancel() }

  /// Whether all that exists has been read at least once.
  var isCurrent: Bool { shared.state.withLock { $0.isCurrent } }
  var values: [Place: Value] { shared.state.withLock { $0.values } }

  subscript(place: Place) -> Value? { shared.state.withLock { $0.values[place] } }
}
