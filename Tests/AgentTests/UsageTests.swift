import EaselHosts
import EaselModel
import Testing

@testable import EaselAgent

@Suite(.timeLimit(.minutes(15))) struct HostUsageTests {
  let folder = TestFolder()

  @Test func `the agent measures CPU, memory and disks`() async throws {
    let client = localClient(folder)
    let usage = try await client.usage()
    #expect((0...1).contains(try #require(usage.cpu)))
    let memory = try #require(usage.memory)
    #expect(memory.totalBytes == (try await client.inventory().inventory.memoryBytes))
    #expect(memory.usedBytes > 0 && memory.usedBytes < memory.totalBytes)
    #expect(usage.disks.contains { $0.mountPoint == "/" })
    await client.close()
  }

  @Test func `of an agent without the method, the disks are known`() async throws {
    folder.write(
      "older", "#!/bin/sh\nsed -u 's/\"method\":\"usage\"/\"method\":\"later\"/' | '\(Built.agent)' \"$@\"\n",
      mode: 0o755)
    let client = AgentClient(LocalTransport(host: "here", agent: folder("older"), state: folder("agent")))
    let usage = try await client.usage()
    #expect(usage.cpu == nil && usage.memory == nil && !usage.disks.isEmpty)
    await client.close()
  }

  @Test func `waiting for a disk is idle, and guest time is not counted twice`() throws {
    let before = try #require(CPUTimes("cpu  100 0 50 800 50 0 0 0 10 0\ncpu0 1 1 1 1 1 1 1 1 1 1\n"))
    #expect(CPUTimes("cpu  115 0 60 850 75 0 0 0 25 0\n")?.busyFraction(since: before) == 0.25)
    #expect(before.busyFraction(since: before) == nil)
    #expect(CPUTimes("") == nil && CPUTimes("cpu 1 2 x") == nil)
  }

  @Test(arguments: 1...10 as ClosedRange<UInt64>) func `any counters give a share`(seed: UInt64) throws {
    var random = Seeded(state: seed)
    func sample() -> CPUTimes? { CPUTimes("cpu  " + (0..<10).map { _ in "\(random.next())" }.joined(separator: " ")) }
    for _ in 0..<50 {
      let (before, after) = (try #require(sample()), try #require(sample()))
      #expect((0...1).contains(after.busyFraction(since: before) ?? 0))
    }
  }
}
