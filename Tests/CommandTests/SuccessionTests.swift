import EaselModel
import EaselProcess
import EaselRuntime
import EaselSite
import EaselStore
import Glibc
import Testing

/// Who leads after an engine that was killed, and what is said until then.
@Suite struct SuccessionTests {
  private let site: TestSite
  private let store: SQLiteStore

  init() async throws {
    site = try await TestSite.simulated(hosts: 4)
    store = try SQLiteStore.open(directory: site.path, create: false)
  }

  /// A lease whose holder has no lock: its process has ended.
  private func leaveLease() throws {
    try store.write(epoch: nil) { writer in
      try writer.setLease(
        Lease(
          epoch: try writer.lease().epoch + 1, holder: LeaseHolder.current().description,
          expiresAt: Timestamp.wallClock().adding(seconds: 3600)))
    }
  }

  @Test func `the lease of a process that has ended is taken at once, that of one that lives is waited for`() throws {
    let directory = StateDirectory(given: site.path)
    try leaveLease()
    let first = Leadership(store: store, directory: directory)
    let second = Leadership(store: store, directory: directory)
    #expect(try first.acquire() && !second.acquire())
    #expect(try store.read { try $0.lease() }.isLed(in: directory))
    #expect(try first.release(ifStillAt: nil) && second.acquire())
  }

  @Test func `an engine that lives and cannot renew its lease leads, and is said to stand still`() throws {
    let directory = StateDirectory(given: site.path)
    let leadership = Leadership(store: store, directory: directory)
    #expect(try leadership.acquire())
    let lease = try store.write(epoch: nil) { writer in
      var lease = try writer.lease()
      lease.expiresAt = .zero
      try writer.setLease(lease)
      return lease
    }
    #expect(lease.isLed(in: directory))
    #expect(
      LocalSite.engineEnd(lease, in: directory)?.reason.contains("process \(getpid()) of the engine cannot write")
        == true)
    #expect(try leadership.release(ifStillAt: nil))
    #expect(LocalSite.engineEnd(lease, in: directory) == nil)
  }

  @Test func `while something takes longer than the lease it is renewed`() throws {
    let leadership = Leadership(store: store, directory: StateDirectory(given: site.path), renewMilliseconds: 1)
    #expect(try leadership.acquire())
    let start = try store.read { try $0.lease() }
    let isRenewed = try leadership.renewing {
      for _ in 0..<10_000 {
        if try store.read({ try $0.lease() }).expiresAt > start.expiresAt { return true }
        Wakeup().wait(milliseconds: 1)
      }
      return false
    }
    #expect(isRenewed)
  }

  @Test func `an engine that was started is expected until it has led or has ended`() async throws {
    let directory = StateDirectory(given: site.path)
    // It takes no lease and says nothing.
    let gate = LocalSite(
      directory: directory, store: store, starter: EngineStarter(directory: directory, program: "/bin/true"),
      startSeconds: 3600)
    let alice = Actor(name: "alice")
    let spec = Cluster.Spec(
      profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 31, patch: 4),
      controlPlane: Cluster.ControlPlane(replicas: 1))
    #expect(try gate.snapshot().engineExpectedUntil == nil)
    _ = try gate.submit([.createCluster(name: "edge", spec: spec, labels: [:])], as: alice)
    let started = try gate.snapshot()
    #expect(started.isMoving && !started.engineRuns && !started.lacksEngine)
    try leaveLease()
    let led = try gate.snapshot()
    #expect(!led.engineRuns && led.lacksEngine)
  }
}
