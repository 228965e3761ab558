import EaselAgentProtocol
import EaselEngine
import EaselModel
import Glibc
import Testing

@testable import EaselRuntime

/// Tasks that the engine's own machine does.
@Suite(.timeLimit(.minutes(2))) struct SiteTaskTests {
  private func run(_ verb: String, _ known: [SiteTask]) async throws -> [DurableTask.Status] {
    let site = try TestSite()
    mkdir(site.path, 0o700)
    let (directory, inbox, content) = (StateDirectory(given: site.path), Inbox(), ContentSource(path: nil))
    let store = MemoryStore()
    let hosts = HostExecutor(
      store: store, inbox: inbox, ways: try HostAccess(directory), content: content,
      backups: BackupFolder(directory: directory), layers: directory.layers, fence: .init(site: "site", epoch: 1),
      siteName: "site",
      logs: TaskLogs(directory), log: EngineLog(path: "/dev/null"))
    let executor = RealExecutor(
      inbox: inbox, hosts: hosts, clusters: ClusterPollers(store: store, inbox: inbox, directory: directory),
      site: SiteExecutor(directory: directory, content: content, store: store, inbox: inbox, tasks: known))
    executor.start([
      DurableTask(
        metadata: Metadata(name: "o/c/fetch/1", uid: "t", createdAt: .zero),
        spec: DurableTask.Spec(
          cause: .reconciler("r"), scope: nil, target: .site, item: "c", step: "fetch", attempt: 1,
          verb: TaskVerb(verb), context: nil, timeLimitSeconds: 60))
    ])
    var seen: [DurableTask.Status] = []
    try await site.eventually("the task has ended") {
      for case .task(let status) in executor.take().map(\.observation.value) { seen.append(status) }
      return seen.last?.state.isFinal == true
    }
    return seen
  }

  @Test func `a task of the site is done by its own file`() async throws {
    let fetch = SiteTask(verb: TaskVerb("fetch")) { run in
      run.log("fetches for \(run.task.spec.item)")
      return DurableTask.Outcome(facts: TaskValue(["files": "3"]))
    }
    let end = try #require(try await run("fetch", [fetch]).last)
    #expect(end.state == .succeeded && end.outcome?.facts == TaskValue(["files": "3"]))
  }

  @Test func `a failure says whether trying again can help`() async throws {
    let failure = DurableTask.Failure(code: "RegistryDown", message: "no response", retryable: true)
    let fetch = SiteTask(verb: TaskVerb("fetch")) { _ in throw failure }
    let end = try #require(try await run("fetch", [fetch]).last)
    #expect(end.state == .failed && end.failure == failure)
  }

  @Test func `a task that this build does not know is refused by name`() async throws {
    let end = try #require(try await run("brew", []).last)
    #expect(end.state == .failed && end.failure?.code == "UnknownTask")
    #expect(end.failure?.message.contains("brew") == true)
  }
}
