import EaselModel
import EaselPlans
import Glibc
import Testing

@testable import EaselRuntime

@Suite struct SentPlansTests {
  private func task(_ uid: UID) -> DurableTask {
    DurableTask(
      metadata: Metadata(name: "upgrade-edge-1/edge-cp-1/stage/1", uid: uid, createdAt: .zero),
      spec: .init(
        cause: .operation(ObjectReference(kind: .operation, name: "upgrade-edge-1", uid: "o")), scope: nil,
        target: .host(ObjectReference(kind: .host, name: "lab1", uid: "h")), item: "edge-cp-1", step: "stage",
        attempt: 1, verb: .stage, context: nil, timeLimitSeconds: 60))
  }

  @Test func `a task of an earlier release keeps the key under which it was sent`() {
    #expect(task("t1").key == "upgrade-edge-1/edge-cp-1/stage/1")
  }

  @Test func `every plan that was sent for a task is known to the next engine, and none of another task`() throws {
    let site = try TestSite()
    mkdir(site.path, 0o700)
    let logs = TaskLogs(StateDirectory(given: site.path))
    #expect(logs.noteSent("first", of: task("t1")) == ["first"])
    #expect(logs.noteSent("first", of: task("t1")) == ["first"])
    #expect(TaskLogs(StateDirectory(given: site.path)).noteSent("second", of: task("t1")) == ["first", "second"])
    // A restored site gives the same name again.
    #expect(logs.noteSent("third", of: task("t2")) == ["third"])
  }
}
