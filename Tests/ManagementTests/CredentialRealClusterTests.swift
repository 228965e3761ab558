import EaselClusterAPI
import EaselModel
import SimulatedClusterAPI
import Synchronization
import Testing

@testable import EaselKube
@testable import EaselManagement

/// On a real API server, where no pod runs.
@Suite(.enabled(if: canMove, whyNot))
struct CredentialRealClusterTests {
  @Test func `new credentials are in use only when the pods that read them were replaced`() async throws {
    let client = try TestManagement(empty: "target").client
    let reports = Mutex<[String]>([])
    let consumers = CredentialConsumers(in: client) { line in reports.withLock { $0.append(line) } }
    func secret(_ name: String, _ key: JSON) -> KubeObject {
      KubeObject(.secret, name, in: "rotation", ["data": ["key": key]])
    }
    try await consumers.write([secret("ours", "b2xk").json])
    try await client.create(secret("theirs", "b2xk"))
    for name: JSON in ["ours", "theirs"] {
      let container: JSON = ["name": "c", "image": "c", "envFrom": [["secretRef": ["name": name]]]]
      let template: JSON = ["metadata": ["labels": ["app": name]], "spec": ["containers": [container]]]
      try await client.create(
        KubeObject(
          .deployment, name.string ?? "", in: "rotation",
          ["spec": ["selector": ["matchLabels": ["app": name]], "template": template]]))
    }
    let new = ["ours", "theirs"].map { secret($0, "bmV3").json }
    let update = Task { try await consumers.update(new) }
    try await waitUntil("it waits for the pods") {
      reports.withLock { $0.contains { $0.hasPrefix("restarting Deployment rotation/ours") } }
    }
    let status: JSON = [
      "observedGeneration": 2, "replicas": 1, "updatedReplicas": 1, "readyReplicas": 1, "availableReplicas": 1,
    ]
    try await client.patch(.deployment, "ours", in: "rotation", below: "status", ["status": status])
    let error = await #expect(throws: EaselError.self) { try await update.value }
    #expect(error?.code == "NotManaged" && error?.message.contains("rotation/theirs") == true)
    try await client.patch(
      .secret, "theirs", in: "rotation", ["metadata": ["labels": ["easel.dev/from-account": "false"]]])
    try await consumers.update(new)
    #expect(try await client.list(.deployment, in: "rotation").objects.map(\.metadata.generation) == [2, 1])
    #expect(try await client.list(.secret, in: "rotation").objects.map(\.data.key) == ["bmV3", "b2xk"])
  }
}
