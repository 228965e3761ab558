import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// `easel-agent member VERB`: what a site observes and repairs on a member. Each runs in a process of its own, as a step of a plan.
package enum MemberCommand {
  /// - Returns: the lines to print.
  package static func run(_ verb: MemberVerb, _ arguments: [String]) async throws -> [String] {
    func argument(_ index: Int) throws -> String {
      guard arguments.indices.contains(index) else {
        throw SystemError("read argument \(index + 1) of \(verb.rawValue)", number: EINVAL)
      }
      return arguments[index]
    }
    switch verb {
    case .begin: try await Baseline().begin()
    case .end:
      await UnitStatus.resetRestarts(of: "kubelet")
      try await Baseline().end(plan: Int64(try argument(0)) ?? 0)
    case .accept: try await Baseline().accept()
    case .restore: return try await Baseline().restore()
    case .inspect: return await HostInspection(address: try argument(0)).rows().map(\.text)
    case .observe:
      let inspection = APIInspection(
        api: APIClient(address: try argument(0)), cluster: try argument(2).percentEncoded)
      let rows = inspection.rows(includesPods: try argument(1) == "all")
      guard rows.contains(where: APIInspection.mayLag),
        await UnitStatus.read(["kubelet"])["kubelet"]?.isStarting == true
      else { return rows.map(\.text) }
      return rows.filter { !APIInspection.mayLag($0) }.map(\.text)
    case .acceptObjects: try ObjectBaseline(APIClient(address: try argument(0))).record(acceptsChanges: true)
    case .restoreObjects:
      return try ObjectBaseline(APIClient(address: try argument(0), kubeconfig: Files.text(try argument(1)))).restore()
    case .check:
      let result = await CheckRun(api: APIClient(address: try argument(0)), nodes: Array(arguments.dropFirst())).run()
      return [String(decoding: try JSONWriter.encode(result), as: UTF8.self)]
    case .echo: try CheckPod().echo()
    case .reach:
      let peers = arguments.dropFirst(2).map { $0.split(separator: "=") }.map {
        (String($0.first ?? ""), String($0.last ?? ""))
      }
      let name = try argument(1)
      let failures = CheckPod().reach(peers: peers, service: try argument(0), name: name == "-" ? nil : name)
      return [String(decoding: try JSONWriter.encode(failures), as: UTF8.self)]
    }
    return []
  }
}
