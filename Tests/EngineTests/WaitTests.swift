import EaselEngine
import EaselModel
import EaselSimulation
import Testing

@Suite struct WaitTests {
  @Test func `the waits for windows are recorded, and count for no step`() throws {
    let scene = try Scene(hosts: 4)
    try scene.importStack()
    try scene.createStack(3, 1)
    try scene.setWindow("Sat 02:00-05:00", zone: "America/New_York")
    let intent = try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 4) }
    let name = try #require(scene.site.submit(intent.at(.window)).operation?.name)
    var words: Set<String?> = []
    while case let operation = try scene.operation(name), !operation.status.phase.isFinal, try scene.site.step() {
      words.insert(operation.waitWords)
    }
    #expect(words == [nil, "Scheduled for Sat 02:00"])
    let status = try scene.operation(name).status
    let wait = try #require(status.waits?.first)
    #expect(status.waits?.count == 1 && wait.opening == "Sat 2026-01-03 02:00 America/New_York")
    #expect(status.steps.first { $0.name == "backup-etcd" }?.startedAt == wait.finishedAt)
    #expect(status.timing.allSatisfy { $0.seconds < 600 })
  }

  @Test func `a simulated clock does not charge new work with the time in which it stood`() throws {
    let start = Timestamp(milliseconds: 1_000_000)
    var real: Int64 = 0
    let executor = SimulatedExecutor(
      try SimulatedWorld(seed: 1, now: start), now: start, sender: HostOwner(site: "site", name: "site", epoch: 1),
      pace: SimulatedExecutor.Pace(times: 20, clock: { real }, wait: { real += $0 }))
    while real < 160_000 { _ = executor.idle(until: start.adding(seconds: 43_200), milliseconds: 50) }
    while executor.now == start { _ = executor.idle(until: start.adding(seconds: 2), milliseconds: 50) }
    #expect(executor.now.seconds(since: start) < 3)
  }

  @Test(arguments: WorkflowIndex.verbs) func `a title repeats no word of its object`(verb: Operation.Verb) {
    for name in ["host2", "cluster-1"] {
      let words = verb.words.naming(name).split { !$0.isLetter }
      #expect(Set(words).count == words.count && words.first != "backup")
    }
    #expect(verb.words.naming("hostel") == "\(verb.words) hostel")
    #expect("backup-site".asAction.naming("site") == "back up site")
  }
}
