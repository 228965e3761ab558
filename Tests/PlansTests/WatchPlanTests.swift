import EaselHostPlan
import EaselModel
import Testing

@testable import EaselPlans

@Suite struct WatchPlanTests {
  private func steps(_ verb: TaskVerb, isWatched: Bool) throws -> [PlanStep] {
    var context = context(goldenVersions[4])
    (context.origin, context.isWatched) = (Cluster.Origin(), isWatched)
    return try KubeadmDistribution().plan(for: verb, context: context, inventory: server(), content: fullContent).steps
  }

  @Test(arguments: [TaskVerb.readCredentials, .backup, .checkCluster, .reachHost, .releaseCluster, .releaseHost])
  func `a watched host runs only the agent, and only Easel's own folders change`(verb: TaskVerb) throws {
    let own = ["/var/lib/easel", "/etc/easel/", "/run/easel", "/usr/local/lib/easel"]
    let steps = try steps(verb, isWatched: true)
    #expect(!steps.isEmpty)
    for step in steps where step.action.changesHost {
      switch step.action {
      case .run(let command), .capture(let command, _, _):
        #expect(command.arguments[0] == "/run/easel-agent/program", "\(step.name)")
      case .remove(let paths): #expect(paths.allSatisfy { own.contains(where: $0.hasPrefix) }, "\(step.name)")
      case .directory(let path, _): #expect(own.contains(where: path.hasPrefix), "\(step.name)")
      default: Issue.record("\(step.name) changes the host")
      }
    }
  }

  @Test(arguments: [TaskVerb.recordSettings, .manageHost, .readMemberFiles])
  func `taking over the management restarts nothing`(verb: TaskVerb) throws {
    for step in try steps(verb, isWatched: true) {
      switch step.action {
      case .unit: Issue.record("\(step.name) controls a service")
      case .write(let file): #expect(!file.path.hasPrefix(Paths.manifests), "\(step.name)")
      case .run(let command):
        let text = command.arguments.joined(separator: " ")
        #expect(!["restart", "phase control-plane", "delete pod"].contains(where: text.contains), "\(step.name)")
      default: break
      }
    }
  }
}
