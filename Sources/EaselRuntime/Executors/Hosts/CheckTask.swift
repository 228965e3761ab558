import EaselAgentProtocol
import EaselContent
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess

extension HostTask {
  /// While the agent checks the promises of the profile, the site asks for their page from outside the cluster.
  static let checkCluster = HostTask(verb: .checkCluster) { run in
    let input = try TaskDefinition.checkCluster.input(of: run.task)
    let name = ClusterCheck.namePrefix + UID.fresh().text.suffix(6)
    guard let member = run.task.spec.context?.member, let plan = try input.promisePlan(named: name, on: member) else {
      return try await run.runPlan()
    }
    let addresses = input.pageAddresses ?? []
    let fetches = addresses.map { address in Task { await waitForPage(name, at: address) } }
    defer { for fetch in fetches { fetch.cancel() } }
    async let report = run.session.client().query(plan, fence: run.fence)
    var completion = try await run.runPlan()
    if let failure = try await report.failure { run.log([failure.message]) }
    var promises = ClusterCheck.Promises(output: try await report.outputs["promises"], at: .wallClock())
    if promises.passed.contains(.ingress) {
      for fetch in fetches { fetch.cancel() }
      var reached: [String] = []
      for (address, fetch) in zip(addresses, fetches) where await fetch.value { reached.append(address) }
      promises.reached = reached
      promises.unreached = addresses.filter { !reached.contains($0) }
    }
    var result = try completion.outcome.facts.decode(CheckResult.self)
    // A policy that refuses the test pods refuses these too.
    if result.check.refusal == nil { result.check.promises = promises }
    completion.outcome.facts = TaskValue(result)
    return completion
  }

  /// - Returns: false if it is cancelled first.
  private static func waitForPage(_ name: String, at address: String) async -> Bool {
    let client = HTTPClient(proxy: .direct, limits: HTTPClient.Limits(connectSeconds: 2, stallSeconds: 2))
    while !Task.isCancelled {
      let page = try? await onOwnThread { () -> [UInt8] in
        var page: [UInt8] = []
        _ = try client.send(HTTPClient.Request(url: "http://\(address)/\(name)")) { part in
          guard page.count < 1000 else { throw CancellationError() }
          page += part
        }
        return page
      }
      if page?.elementsEqual(name.utf8) == true { return true }
      try? await Task.sleep(for: .milliseconds(200))
    }
    return false
  }
}
