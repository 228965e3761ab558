import EaselModel
import Synchronization

/// SIMULATED: the machines of an environment. They outlive the objects that describe them, and know of no API server.
package final class SimulatedCloud: Sendable {
  package struct Machine: Hashable, Sendable {
    package var name: String
    package var cluster: String
    package var version: String
    /// How often its controller has looked at it.
    fileprivate var looks = 0
  }

  private struct State {
    var machines: [String: Machine] = [:]
    var history: [String: (created: Int, deleted: Int)] = [:]
    var dns = (addresses: 0, timesEmptied: 0)
  }

  /// A machine starts while its controller looks at it ten times; its node, etcd and its API server take some more.
  private static let looks = [10, 13, 14, 15]

  private let state = Mutex(State())

  package init() {}

  package func machines(of cluster: String) -> [Machine] {
    state.withLock { $0.machines.values.filter { $0.cluster == cluster } }.sorted { $0.name < $1.name }
  }

  /// How many machines a cluster has ever had, and how many of them are gone.
  package func history(of cluster: String) -> (created: Int, deleted: Int) {
    state.withLock { $0.history[cluster] ?? (0, 0) }
  }

  /// The record of the API servers, where the provider keeps one.
  package var dns: (addresses: Int, timesEmptied: Int) { state.withLock { $0.dns } }

  func publish(apiServers count: Int) {
    state.withLock { $0.dns = (count, $0.dns.timesEmptied + ($0.dns.addresses > 0 && count == 0 ? 1 : 0)) }
  }

  /// How many parts of a machine run. It is started if it does not exist.
  func parts(of name: String, in cluster: String, version: String) -> Int {
    state.withLock { state in
      if state.machines[name] == nil { state.history[cluster, default: (0, 0)].created += 1 }
      var machine = state.machines[name] ?? Machine(name: name, cluster: cluster, version: version)
      machine.looks += 1
      state.machines[name] = machine
      return Self.looks.count { $0 <= machine.looks }
    }
  }

  /// Whether it has joined its cluster.
  package func isNode(_ machine: Machine) -> Bool { machine.looks >= Self.looks[1] }

  func delete(_ name: String) {
    state.withLock { state in
      guard let machine = state.machines.removeValue(forKey: name) else { return }
      state.history[machine.cluster]?.deleted += 1
    }
  }
}
