import EaselModel
import Testing

@testable import EaselCLI

struct LastingWaitTests {
  private func steps(_ message: String, task: String? = nil) -> [Operation.Step] {
    var step = Operation.Step(name: "install-add-ons", title: "Install add-ons", state: .doing)
    step.items = [Operation.Item(name: "ingress", state: .doing, task: task, message: message)]
    return [step]
  }

  @Test func `a cause is reported once, after it has lasted`() {
    var waits = LastingWaits()
    waits.note(steps("asking the cluster's agent"), runningTasks: [], at: 0)
    waits.note(steps("ImagePullBackOff"), runningTasks: [], at: 2000)
    waits.note(steps("ImagePullBackOff"), runningTasks: [], at: 9000)
    #expect(waits.takeDue(at: 11_000) == [])
    #expect(waits.takeDue(at: 12_000) == ["Install add-ons: ingress: ImagePullBackOff"])
    waits.note(steps("ErrImagePull"), runningTasks: [], at: 13_000)
    waits.note(steps("ImagePullBackOff"), runningTasks: [], at: 14_000)
    #expect(waits.takeDue(at: 60_000) == [])
  }

  @Test func `an item does not wait while its task runs`() {
    var waits = LastingWaits()
    waits.note(steps("importing", task: "import-1"), runningTasks: ["import-1"], at: 0)
    #expect(waits.takeDue(at: 60_000) == [])
  }
}
