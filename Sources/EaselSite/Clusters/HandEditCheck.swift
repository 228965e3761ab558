import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSimulation

/// Asks the hosts of a plan which of the files that it overwrites were edited by hand. Changes nothing.
package enum HandEditCheck {
  /// A sentence for each edited file, and for each host that could not be asked. Blocks; never to be called from a task.
  package static func warnings(for plan: PlanPreview, in site: SiteSnapshot, directory: StateDirectory) throws
    -> [String]
  {
    let questions = Dictionary(grouping: plan.steps, by: \.host).compactMap { name, steps -> (Host, [String])? in
      let files = Set(steps.flatMap { $0.overwrites ?? [] }).sorted()
      guard !files.isEmpty, let host = site.hosts.first(named: name), host.spec.transport != .simulated,
        host.status.cluster != nil
      else { return nil }
      return (host, files)
    }
    guard !questions.isEmpty else { return [] }
    let access = try HostAccess(directory)
    let fence = Fence(site: site.site.uid.text, epoch: site.lease.epoch)
    return try blocking {
      await withTaskGroup(of: [String].self) { group in
        var warnings: [String] = []
        for (index, (host, files)) in questions.enumerated() {
          if index >= connections { warnings += await group.next() ?? [] }
          group.addTask { await ask(host, about: files, access, fence) }
        }
        return await group.reduce(warnings, +).sorted(by: NaturalOrder.precedes)
      }
    }
  }

  /// How many hosts are asked at once.
  private static let connections = 16

  private static func ask(_ host: Host, about files: [String], _ access: HostAccess, _ fence: Fence) async -> [String] {
    func unknown(_ reason: String) -> [String] {
      ["\(host.name) could not be checked (\(reason)); edits there are saved in \(HandEdits.directory)"]
    }
    guard host.takesChanges else { return unknown(host.silence) }
    do {
      let client = try access.client(for: host)
      let query = try HandEdits.query(files, layout: InstallLayout(host.status.inventory))
      let report: RunReport
      do { report = try await client.query(query, fence: fence) } catch {
        await client.close()
        throw error
      }
      await client.close()
      if let failure = report.failure { return unknown(failure.message) }
      return HandEdits.edited(files, outputs: report.outputs).map {
        "\(host.name): \($0) is overwritten; a copy is saved in \(HandEdits.directory)"
      }
    } catch {
      return unknown(HostErrorMeaning(error).failure.message)
    }
  }
}
