import EaselClusterAPI
import EaselModel
import EaselSiteAPI
import EaselTerminal
import Foundation
import Synchronization
import Testing

@testable import EaselConsole

/// The choices of an environment's fields in the create wizard.
struct ChoiceScenarios {
  /// The page with the fields of AWS, at its first one.
  private func page(_ site: any FakeSite, change: (inout ConsoleEnvironment) -> Void = { _ in }) async -> Player {
    let player = Player(site, size: Size(width: 80, height: 24)) { environment in
      environment.fake.versions = { _ in [KubernetesVersion(major: 1, minor: 34, patch: 2)] }
      change(&environment)
    }
    await player.openMachinesPage()
    return player
  }

  @Test func `a simulated site offers examples; typing narrows them, and Space takes one`() async throws {
    let site = PlaySite(hosts: 1)
    try site.elsewhere(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
    let player = await page(site)
    try Golden.compare(player.user.grid, with: "create-machines.80x24")
    await player.type("eu-")
    #expect(player.shows("( ) eu-north-1") && !player.shows("us-east-1"), "\(player.screen)")
    await player.press(.down, .down, .space)
    #expect(player.open.plainForm?.text(of: "environment.region") == "eu-north-1", "\(player.screen)")
    #expect(player.shows("(*) eu-north-1"), "\(player.screen)")
    await player.press(.down)
    #expect(player.open.plainForm?.focused?.id == "environment.controlPlaneInstanceType", "\(player.screen)")
    #expect(player.shows("(*) t3.large") && !player.shows("( ) eu-central-1"), "\(player.screen)")
  }

  @Test(arguments: [[31], [31, 34]])
  func `an environment offers only versions on which Cluster API runs`(minors: [Int]) async throws {
    let player = Player(try realSite(), size: Size(width: 80, height: 24)) { environment in
      environment.fake.versions = { _ in minors.map { KubernetesVersion(major: 1, minor: $0, patch: 2) } }
    }
    await player.user.settle()
    await player.act("cluster.create")
    await player.act("form.next")
    await player.choose("version", "v1.31.2")
    await player.act("form.previous")
    await player.choose("place", "aws")
    await player.act("form.next")
    #expect(player.shows("aws-default") && !player.shows("v1.31.2"), "\(player.screen)")
    #expect(player.shows("(*) v1.34.2") == minors.contains(34), "\(player.screen)")
  }

  @Test func `an account is asked once for each list, and any other value can be typed`() async throws {
    let asked = Mutex<[ChoicesQuestion]>([])
    let player = await page(try realSite()) { environment in
      environment.fake.choices = { question in
        asked.withLock { $0.append(question) }
        return []
      }
    }
    await player.type("mars-1")
    for _ in 0..<3 { await player.press(.tab) }
    await player.press(.backTab, .backTab, .backTab)
    #expect(player.open.plainForm?.text(of: "environment.region") == "mars-1")
    let questions = asked.withLock { $0 }
    #expect(questions.map(\.choices) == ["regions", "instance types"])
    #expect(questions.last?.values == ["region": "mars-1"] && questions.last?.account == "demo")
  }

  @Test func `an environment that does not respond is told in a line, and not asked again`() async throws {
    let asked = Mutex(0)
    let player = await page(try realSite()) { environment in
      environment.fake.choices = { _ in
        asked.withLock { $0 += 1 }
        throw EaselError(.failed, reported: "Unreachable", "AWS does not respond: no route")
      }
    }
    #expect(player.shows("AWS does not respond: type the values"), "\(player.screen)")
    await player.type("eu-north-1")
    await player.press(.tab, .tab)
    #expect(asked.withLock { $0 } == 1)
  }

  @Test func `a credentials file is read once, and again before the plan`() async throws {
    let desk = Desk()
    desk.put("[default]\naws_access_key_id = a\naws_secret_access_key = b\n", at: "/keys/aws")
    let player = await page(try realSite(hasAccount: false), change: desk.furnish)
    await player.fill("credentialsFile", "/keys/aws")
    #expect(player.problem(of: "credentialsFile") == nil, "\(player.screen)")
    desk.state.withLock { $0.files = [:] }
    await player.fill("environment.region", "eu-north-1")
    #expect(player.problem(of: "credentialsFile") == nil, "\(player.screen)")
    await player.act("form.next")
    #expect(player.problem(of: "credentialsFile")?.contains("cannot be read") == true, "\(player.screen)")
  }

  @Test func `half of the typed credentials is not enough`() async throws {
    let player = await page(try realSite(hasAccount: false))
    await player.fill("credential.AccessKeyID", "a")
    #expect(player.problem(of: "credential.SecretAccessKey") == nil, "\(player.screen)")
    await player.act("form.next")
    #expect(player.problem(of: "credential.SecretAccessKey") != nil, "\(player.screen)")
  }

  /// A site that is not simulated.
  private func realSite(hasAccount: Bool = true) throws -> FrozenSite {
    var site = Fixture.site.snapshot
    site.site.spec.simulation = nil
    let metadata = Metadata(name: "demo", uid: "demo", createdAt: Fixture.now)
    if hasAccount { site.accounts.put(Account(metadata: metadata, spec: Account.Spec(environment: "aws"))) }
    return FrozenSite(SiteView(site, events: [], audit: []))
  }
}
