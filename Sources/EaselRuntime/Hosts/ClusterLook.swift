import EaselAgentProtocol
import EaselHosts
import EaselModel
import EaselPlans

/// Asks a cluster how it is, from one of its control-plane hosts.
enum ClusterLook {
  static func observe(through sessions: [HostSession], context: TaskContext, hasAgent: Bool, fence: Fence) async
    -> ClusterObservation
  {
    var hosts: [Host] = []
    for session in sessions { hosts.append(await session.host) }
    return await firstResponse(from: hosts.map(\.name)) { index in
      let distribution = try Distributions.named(context.distribution)
      let plan = try distribution.observationPlan(
        context: context, hasAgent: hasAgent, inventory: hosts[index].status.inventory)
      let report = try await sessions[index].client().query(plan, fence: fence)
      if let failure = report.failure, report.outputs.isEmpty {
        throw EaselError(.failed, failure.code, failure.message)
      }
      return distribution.observation(outputs: report.outputs, context: context)
    }
  }

  /// Queries the hosts in order, by index. If none responds, the result has the errors of all of them.
  ///
  /// An agent restarts when it is upgraded or adopted, which says nothing about the cluster: it gets as many attempts as in the host's poll.
  static func firstResponse(
    from hosts: [String], pauses: HostHealthPoll.Pauses = .init(), query: (Int) async throws -> ClusterObservation
  ) async -> ClusterObservation {
    var reasons = hosts
    var pending = Array(hosts.indices)
    for failures in 0..<HostHealthPoll.patience where !pending.isEmpty {
      if failures > 0, (try? await Task.sleep(for: .seconds(pauses.after(failures: failures)))) == nil { break }
      for index in pending {
        do {
          return try await query(index)
        } catch {
          reasons[index] = "\(hosts[index]): \(HostErrorMeaning(error).failure.message)"
          let kind = (error as? EaselError).flatMap { HostFailure($0) }
          if kind != .agentNotRunning, kind != .connectionLost { pending.removeAll { $0 == index } }
        }
      }
    }
    return ClusterObservation(
      apiHealthy: false,
      message: reasons.isEmpty ? "no control-plane host is reachable" : reasons.joined(separator: "; "))
  }
}
