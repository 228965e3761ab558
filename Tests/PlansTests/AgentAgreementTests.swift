import EaselHostPlan
import EaselModel
import Testing

@testable import EaselPlans

/// What plans and agents must agree on without knowing each other.
@Suite struct AgentAgreementTests {
  @Test func `a site that owns nothing yet can read a cluster's definition and look at it`() throws {
    let distribution = KubeadmDistribution()
    for version in goldenVersions {
      let plans = try [distribution.definitionPlan(inventory: nil)] + distribution.pollPlans(context: context(version))
      for step in plans.flatMap(\.steps) { #expect(step.isKnownReading, "\(step)") }
    }
  }

  @Test func `the administrator's credentials are not read for anybody`() throws {
    let plan = try KubeadmDistribution().plan(
      for: .readCredentials, context: context(goldenVersions[0]), inventory: server(), content: fullContent)
    #expect(plan.steps.allSatisfy { !$0.isKnownReading })
  }

  @Test func `backups are made where files may leave the host`() throws {
    let plan = try KubeadmDistribution().plan(
      for: .backup, context: context(goldenVersions[0]), inventory: server(), content: fullContent)
    #expect(plan.steps.contains { $0.action == .directory(path: OutgoingFiles.folder, mode: 0o700) })
  }
}
