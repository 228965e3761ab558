import EaselEngine
import EaselModel
import EaselProcess
import EaselSiteAPI
import FoundationEssentials
import Glibc
import Synchronization
import Testing

/// Walks all requests of the site API. Tests/Fixtures/requests.txt has one of each, as it travels.
@Suite struct SiteRequestTests {
  private struct Sample {
    let role: UserRole
    /// `ok`, or the code of the error on a simulated site.
    let outcome: String
    let type: any SiteRequest.Type
    let arguments: String

    init(_ line: String) throws {
      let words = line.split(separator: " ", maxSplits: 3).map(String.init)
      (role, outcome, arguments) = (try #require(UserRole(rawValue: words[0])), words[1], words[3])
      type = try #require(SiteRequests.all.first { $0.name == words[2] }, "\(words[2]) was released, and must stay")
    }
  }

  private func samples() throws -> [Sample] {
    try Fixtures.lines("requests.txt").filter { !$0.hasPrefix("#") }.map(Sample.init)
  }

  /// Returns the error, and whether the request is declared as a change.
  private func send<Request: SiteRequest>(_ type: Request.Type, _ arguments: String, to client: any SiteClient)
    async throws -> (EaselError?, Bool)
  {
    let request = try JSONDecoder().decode(type, from: Data(arguments.utf8))
    return try await onOwnThread {
      do { try client.send(request) } catch { return (EaselError(wrapping: error), Request.kind.auditVerb != nil) }
      return (nil, Request.kind.auditVerb != nil)
    }
  }

  @Test func `every request in the source is listed, and has a sample`() throws {
    let source = try Shell.sh(
      "grep -rhoE 'struct \\w+: (Site|Command|Folder)Request' \"$1\"", Fixtures.checkout + "/Sources")
    let declared = Set(source.split(separator: "\n").map { String($0.dropFirst(7).prefix { $0 != ":" }) })
    #expect(declared.symmetricDifference(SiteRequests.all.map { $0.name }) == [])
    #expect(declared.subtracting(try samples().map { $0.type.name }) == [])
  }

  @Test(arguments: Route.allCases)
  func `each request is refused below its role, works with it, and is audited`(route: Route) async throws {
    let site = try await TestSite.simulated(hosts: 4)
    try await site.output(of: "create cluster edge --control-plane 1 --workers 1 --version v1.31.4 --yes --wait")
    try await site.output(of: "site set --downloads forbid")
    let clients = try Dictionary(uniqueKeysWithValues: UserRole.allCases.map { ($0, try site.client(route, as: $0)) })
    for sample in try samples() {
      let arguments = sample.arguments.replacing("$TMP", with: site.parent).replacing(
        "$FIXTURES", with: Fixtures.path(""))
      for (role, client) in clients.sorted(by: { $0.key < $1.key }) {
        let before = try site.auditRecords(by: role).count
        let (error, isChange) = try await send(sample.type, arguments, to: client)
        let verbs = try site.auditRecords(by: role).dropFirst(before).map(\.verb)
        let comment: Comment =
          "\(sample.type.name) \(sample.arguments) as \(role): \(error?.description ?? "ok"), \(verbs)"
        if role < sample.role {
          #expect(error?.code == "RoleRequired" && error?.exitStatus == 3 && verbs == ["refuse"], comment)
          #expect(error?.message.contains("needs the role \(sample.role.rawValue)") == true, comment)
        } else if role == sample.role {
          #expect(error?.code ?? "ok" == sample.outcome, comment)
          if error == nil { #expect(verbs.isEmpty == !isChange, comment) }
        } else {
          #expect(error?.code != "RoleRequired", comment)
        }
      }
    }
  }

  @Test(arguments: Route.allCases)
  func `a repair is planned from a new poll, whichever front end asks`(route: Route) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "create cluster edge --control-plane 1 --workers 0 --version v1.31.4 --yes --wait")
    try await site.eventually("the engine exits") { site.enginePIDs().isEmpty }
    let (engine, client) = (try site.start(["engine", "--pace", "20"]), try site.client(route, as: .operator))
    try await site.eventually("the engine leads") { try await onOwnThread { try client.snapshot() }.engineRuns }
    // A stopped engine leaves the request for the poll standing.
    kill(engine.pid, SIGSTOP)
    async let plan = try? onOwnThread { try client.send(PlanChanges(Changes([.run(.repairCluster, cluster: "edge")]))) }
    try await site.eventually("a poll is requested") {
      try await onOwnThread { try client.snapshot() }.clusters.first?.status.pollRequestedAt != nil
    }
    kill(engine.pid, SIGCONT)
    _ = await plan
    #expect(try await onOwnThread { try client.snapshot() }.clusters.first?.status.pollRequestedAt == nil)
  }

  @Test(arguments: Route.allCases)
  func `a watcher hears of another client's change, and its copy follows additions and removals`(route: Route)
    async throws
  {
    let site = try await TestSite.simulated(hosts: 2)
    let client = try site.client(route, as: .viewer)
    for command in [
      "host maintenance host1 on", "host remove host2 --yes --wait", "account add demo --environment aws",
    ] {
      _ = try await onOwnThread { try client.snapshot() }
      let changed = Atomic(false)
      let isWatching = client.watch { changed.store(true, ordering: .relaxed) }
      #expect(isWatching)
      // The reply shows that the server has read the watch.
      _ = try await onOwnThread { try client.send(Ping()) }
      try await site.output(of: command)
      try await site.eventually("the watcher is called") { changed.load(ordering: .relaxed) }
      try await site.eventually("the engine exits") { site.enginePIDs().isEmpty }
      let (copy, stored) = try await onOwnThread {
        (try client.snapshot(), try site.client(.inProcess, as: .viewer).snapshot())
      }
      #expect(
        Array(copy.hosts) == Array(stored.hosts) && Array(copy.accounts) == Array(stored.accounts)
          && copy.version == stored.version)
    }
  }
}
