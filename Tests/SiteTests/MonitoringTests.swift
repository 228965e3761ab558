import EaselAgentProtocol
import EaselModel
import EaselSimulation
import EaselSiteAPI
import Testing

/// The lab compares the status of real pods with kubectl's.
struct MonitoringTests {
  private let start = Timestamp(milliseconds: 1_800_000_000_000)

  private func pod(_ phase: String, _ container: JSON?, isReady: Bool = false) -> Pod {
    let time = JSON.string(start.description)
    return Pod([
      "metadata": ["namespace": "shop", "name": "cart", "creationTimestamp": time],
      "spec": ["containers": [["name": "proxy"], ["name": "cart"]]],
      "status": [
        "phase": .string(phase),
        "conditions": [["type": "Ready", "status": isReady ? "True" : "False", "lastTransitionTime": time]],
        "containerStatuses": .array(container.map { [$0] } ?? []),
      ],
    ])
  }

  @Test func `a crash fails at once and between two runs, and a slow start only after two minutes`() {
    let end: JSON = ["terminated": ["exitCode": 137, "reason": "OOMKilled", "finishedAt": .string(start.description)]]
    let waiting = pod(
      "Running",
      ["name": "cart", "restartCount": 3, "state": ["waiting": ["reason": "CrashLoopBackOff"]], "lastState": end])
    #expect(waiting.reason == "cart exited with status 137 (OOMKilled)" && waiting.containers == ["cart", "proxy"])
    let again = pod(
      "Running", ["name": "cart", "ready": true, "restartCount": 3, "state": ["running": [:]], "lastState": end],
      isReady: true)
    let pods = [
      waiting, again, pod("Pending", nil),
      pod("Succeeded", ["name": "cart", "state": ["terminated": ["exitCode": 0, "reason": "Completed"]]]),
    ]
    #expect(pods.map(\.status) == ["CrashLoopBackOff", "Running", "Pending", "Completed"])
    #expect(pods.map { $0.isFailing(at: start.adding(seconds: 1)) } == [true, true, false, false])
    #expect(pods.map { $0.isFailing(at: start.adding(seconds: 121)) } == [true, false, true, false])
  }

  @Test func `the history has the last sample of each minute of the last hour, whatever the clock does`() {
    var (random, load, now, minutes) = (RandomSource(seed: 39), NodeLoad(), start, [Int64: Int]())
    for _ in 0..<2000 {
      let (before, percent) = (now.milliseconds / 60_000, Int.random(in: 0...100, using: &random))
      now = now.adding(seconds: [5, 5, 5, 60, 60, 400, 4000, -900].randomElement(using: &random) ?? 0)
      let minute = now.milliseconds / 60_000
      if minute < before { minutes = [:] }
      let responds = Int.random(in: 0..<5, using: &random) > 0
      if responds { minutes[minute] = percent }
      load.record(responds ? HostUsage(cpu: Double(percent) / 100, memory: nil, disks: []) : nil, at: now)
      #expect(load.cpu == (minute - 59...minute).map { minutes[$0] })
    }
  }
}
