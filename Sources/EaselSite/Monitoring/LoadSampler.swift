import EaselAgentProtocol
import EaselContent
import EaselFiles
import EaselHosts
import EaselKube
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import Synchronization

/// Samples the load of nodes: through the agent of a host, which has its own history, or else through the kubelet.
///
/// The history is saved every few minutes, for nodes that have none of their own or have died since. Without a console nothing is written.
final class LoadSampler: Sendable {
  struct Node {
    let machine: Machine
    /// Nil in controller mode.
    let host: Host?
    let watch: WorkloadWatch?
  }

  private struct State {
    var nodes: [String: Node] = [:]
    var tasks: [String: Task<Void, Never>] = [:]
    /// Nil until the file has been read.
    var loads: [String: NodeLoad]?
    var sampled: Set<String> = []
    var savedAt = MonotonicClock.milliseconds()
  }

  private static let interval = Duration.seconds(15)
  private static let saveMilliseconds: Int64 = 300_000
  private let site: LocalSite
  private let keepsHistory: Bool
  private let onChange: @Sendable () -> Void
  private let state = Mutex(State())
  private var file: String { site.directory.path + "/load.json" }

  init(_ site: LocalSite, keepsHistory: Bool, onChange: @escaping @Sendable () -> Void) {
    (self.site, self.keepsHistory, self.onChange) = (site, keepsHistory, onChange)
  }

  /// By machine.
  var loads: [String: NodeLoad] {
    state.withLock { state in state.loads?.filter { state.sampled.contains($0.key) } ?? [:] }
  }

  /// Whether each node has responded or failed once.
  var isSettled: Bool { state.withLock { $0.sampled.isSuperset(of: $0.nodes.keys) } }

  /// Samples these nodes from now on, and no others.
  func sample(_ nodes: [Node]) {
    state.withLock { state in
      state.nodes = Dictionary(nodes.map { ($0.machine.name, $0) }) { first, _ in first }
      for name in state.tasks.keys where state.nodes[name] == nil {
        state.tasks.removeValue(forKey: name)?.cancel()
        state.sampled.remove(name)
        state.loads?[name] = nil
      }
      for name in state.nodes.keys where state.tasks[name] == nil {
        state.tasks[name] = Task.detached { await self.run(name) }
      }
    }
  }

  private func run(_ name: String) async {
    repeat {
      guard let node = state.withLock({ $0.nodes[name] }) else { return }
      let sample = try? await read(node)
      let unsaved = state.withLock { state -> [String: NodeLoad]? in
        guard !Task.isCancelled else { return nil }
        if state.loads == nil { state.loads = saved().filter { state.nodes[$0.key] != nil } }
        state.loads?[name, default: NodeLoad()].record(sample?.usage, history: sample?.history ?? [], at: .wallClock())
        state.sampled.insert(name)
        guard keepsHistory, MonotonicClock.milliseconds() - state.savedAt > Self.saveMilliseconds else { return nil }
        state.savedAt = MonotonicClock.milliseconds()
        return state.loads
      }
      onChange()
      // A history that cannot be saved is only shorter the next time.
      if let unsaved { try? writeDurably(JSONWriter.encode(unsaved), to: file, mode: 0o600) }
    } while (try? await Task.sleep(for: Self.interval)) != nil
  }

  private func saved() -> [String: NodeLoad] {
    let bytes = (try? InputFile.read(file)) ?? []
    return (try? bytes.withUnsafeBytes { try JSONReader(texts: 16).decode([String: NodeLoad].self, from: $0) }) ?? [:]
  }

  private func read(_ node: Node) async throws -> (usage: HostUsage, history: [LoadSample])? {
    if let host = node.host {
      return host.status.phase == .ready
        ? try await onOwnThread { [site] in try site.reading.ask(host) { try await $0.load() } } : nil
    }
    for _ in 0..<50 where node.watch?.state.withLock({ $0.client == nil && $0.failure == nil }) == true {
      try await Task.sleep(for: .milliseconds(100))
    }
    guard let client = node.watch?.state.withLock({ $0.client }), case let name = node.machine.spec.nodeName,
      !name.isEmpty
    else { return nil }
    return (try await HostUsage(summary: client.statistics(ofNode: name), node: client.get(.node, name).json), [])
  }
}

extension HostUsage {
  /// From a kubelet's Summary API, and its Node.
  package init(summary: JSON, node: JSON) {
    let (own, cores) = (summary.node, node.status.capacity.cpu.string.flatMap { Double($0) } ?? 0)
    func bytes(_ value: JSON) -> Int64 { Int64(min(max(0, value.int ?? 0), 1 << 50)) }
    let used = bytes(own.memory.workingSetBytes)
    self.init(
      cpu: own.cpu.usageNanoCores.int.flatMap { cores > 0 ? min(1, max(0, Double($0) / 1e9 / cores)) : nil },
      memory: used > 0 ? Amount(usedBytes: used, totalBytes: used + bytes(own.memory.availableBytes)) : nil,
      disks: own.fs == .null
        ? []
        : [
          Inventory.Disk(
            mountPoint: "/", totalBytes: bytes(own.fs.capacityBytes), freeBytes: bytes(own.fs.availableBytes))
        ])
  }
}
