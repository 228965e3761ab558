import Testing

@Suite struct LogTests {
  private func site() async throws -> TestSite {
    let site = try await TestSite.simulated(hosts: 2)
    let run = try await site.easel("create", "cluster", "edge", "--workers", "1", "--version", "v1.31.4", "--yes")
    try #require(run.status == 0, "\(run.errors)")
    return site
  }

  @Test func `following an operation prints every task's log, and static pods have logs on control planes`()
    async throws
  {
    let site = try await site()
    let followed = try await site.easel("logs", "create-edge-1", "-f")
    #expect(followed.status == 0, "\(followed.errors)")
    let lines = Set(followed.output.split(separator: "\n"))
    let whole = try await site.easel("logs", "create-edge-1").output.split(separator: "\n")
    #expect(whole.count > 10)
    for line in whole where !line.hasPrefix("== ") { #expect(lines.contains(line)) }
    #expect(lines.contains("== create-edge-1/edge-workers-1/join/1"))
    let task = try await site.easel("logs", "create-edge-1/edge-workers-1/join/1", "-f", "--tail", "1")
    #expect(task.status == 0 && task.output.hasSuffix(" succeeded\n"), "\(task.output)")

    for name in ["host1/etcd", "host1/kube-apiserver", "edge-cp-1/kube-scheduler"] {
      let log = try await site.easel("logs", name)
      #expect(log.status == 0 && log.output.contains("started"), "\(name): \(log.errors)")
    }
    let worker = try await site.easel("logs", "host2/etcd")
    #expect(worker.status == 4 && worker.errors.contains("it has kubelet"), "\(worker.errors)")
  }
}
