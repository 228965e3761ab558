import EaselAgentProtocol
import EaselEngine
import EaselModel
import EaselStore
import Glibc
import Testing

@testable import EaselRuntime

/// When the engine looks at hosts.
@Suite(.timeLimit(.minutes(15))) struct HostLookTests {
  @Test func `a host that is reached another way is looked at at once`() async throws {
    let site = try TestSite()
    mkdir(site.path, 0o700)
    let directory = StateDirectory(given: site.path)
    let inbox = Inbox()
    let executor = HostExecutor(
      store: MemoryStore(), inbox: inbox, ways: try HostAccess(directory), content: ContentSource(path: nil),
      backups: BackupFolder(directory: directory), layers: directory.layers,
      fence: Fence(site: "site", epoch: 1), siteName: "site", logs: TaskLogs(directory),
      log: EngineLog(path: "/dev/null"), pauses: HostHealthPoll.Pauses(shortest: 86_400, longest: 86_400))
    defer { executor.end() }
    // Nobody listens there: by itself the next look at it comes a day after the first one.
    var host = Host(
      metadata: Metadata(name: "one", uid: "host-one", createdAt: .wallClock()),
      spec: Host.Spec(transport: .ssh, address: "127.0.0.1", port: 1, sshConfig: "/dev/null"))
    host.status.agentVersion = "0.1.0"
    host.status.phase = .notReady
    executor.notice([host])
    try await site.eventually("the host is looked at") { !inbox.take().isEmpty }
    var changes: [(inout Host.Spec) -> Void] = [{ $0.maintenance = true }]
    #expect(changes.allSatisfy { way(of: host.spec, after: $0) == host.spec.way })
    changes = [
      { $0.hostKey = "SHA256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" }, { $0.port = 2 }, { $0.user = "eve" },
      { $0.address = "127.0.0.2" },
    ]
    for change in changes {
      change(&host.spec)
      executor.notice([host])
      try await site.eventually("the host is looked at again") {
        inbox.take().contains {
          if case .host(let observed) = $0.observation.value { observed.address == host.spec.address } else { false }
        }
      }
    }
  }

  private func way(of spec: Host.Spec, after change: (inout Host.Spec) -> Void) -> Host.Spec {
    var spec = spec
    change(&spec)
    return spec.way
  }
}
