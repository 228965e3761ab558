package import EaselAgentProtocol
package import EaselModel

/// The load and the pods of the clusters that a site monitors for a client.
package struct Monitoring: Codable, Sendable, Hashable {
  /// Each cluster costs a connection to its API server, and each node one to its host.
  package static let clusterLimit = 16
  package static let nodeLimit = 48

  /// By the name of the cluster.
  package var pods: [String: PodSummary] = [:]
  /// Why the pods of a cluster are not known now.
  package var problems: [String: String] = [:]
  /// By the name of the machine.
  package var nodes: [String: NodeLoad] = [:]

  package init() {}
}

package struct PodSummary: Codable, Sendable, Hashable {
  package struct Count: Codable, Sendable, Hashable {
    package var pods = 0
    package var failing = 0
    package var restarts = 0
  }

  /// That of `Workloads`.
  package var version: Int
  package var total = Count()
  package var byNode: [String: Count] = [:]
  package var byNamespace: [String: Count] = [:]
  /// At most five: those that restart most.
  package var failing: [Pod] = []

  package init(of pods: some Sequence<Pod>, version: Int, at now: Timestamp) {
    self.version = version
    for pod in pods {
      let isFailing = pod.isFailing(at: now)
      func count(_ count: inout Count) {
        (count.pods, count.failing, count.restarts) = (
          count.pods + 1, count.failing + (isFailing ? 1 : 0), count.restarts + pod.restarts
        )
      }
      count(&total)
      count(&byNode[pod.node, default: Count()])
      count(&byNamespace[pod.namespace, default: Count()])
      if isFailing { failing.append(pod) }
    }
    failing = Array(failing.sorted { ($1.restarts, $0.id) < ($0.restarts, $1.id) }.prefix(5))
  }
}

/// What a node uses now, and what it has used in each minute of the last hour.
package struct NodeLoad: Codable, Sendable, Hashable {
  /// Nil while the node does not respond.
  package var usage: HostUsage?
  /// The minute of the last entries, since 1970.
  package private(set) var minute: Int64 = 0
  /// Percent, oldest first; nil for a minute without a sample.
  package private(set) var cpu = [Int?](repeating: nil, count: LoadSample.limit)
  package private(set) var memory = [Int?](repeating: nil, count: LoadSample.limit)

  package init() {}

  /// Moves the history on to a time, and records a sample and the node's own history.
  ///
  /// - Parameter history: the minutes before this one, oldest first.
  package mutating func record(_ usage: HostUsage?, history: [LoadSample] = [], at now: Timestamp) {
    let (current, limit) = (now.milliseconds / 60_000, LoadSample.limit)
    // After the clock was set back, no entry is known to be of the last hour.
    let gap = [Int?](
      repeating: nil,
      count: (0..<Int64(limit)).contains(current &- minute) && cpu.count == limit && memory.count == limit
        ? Int(current - minute) : limit)
    (cpu, memory, minute, self.usage) = ((cpu + gap).suffix(limit), (memory + gap).suffix(limit), current, usage)
    var samples: [LoadSample?] = history
    samples.append(
      usage.flatMap { usage in usage.cpu.map { LoadSample(cpu: $0, memory: usage.memory?.fraction ?? 0) } })
    for case (let index, let sample?) in zip((0..<limit).reversed(), samples.reversed()) {
      (cpu[index], memory[index]) = (sample.cpu, sample.memory)
    }
  }
}
