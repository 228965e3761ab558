import EaselModel
import Testing

/// The commands of docs/reference/appliance.md on a simulated site; `make appliance-test` runs them on virtual machines.
@Suite struct ApplianceCommandTests {
  @Test func `a cluster of simulated boxes is created and upgraded`() async throws {
    let site = try TestSite()
    try await site.output(of: "site init --simulated 3 --appliance")
    try await site.output(of: "create cluster shop --mode appliance --control-plane 1 --workers 1 --yes --wait")
    #expect(try await site.output(of: "upgrade cluster shop --image demo-os@2 --dry-run").contains("cannot go back"))
    let refusals: [(String, Int32, String)] = [
      ("upgrade cluster shop --image demo-os@3", 3, "there is demo-os@1, demo-os@2"),
      ("upgrade cluster shop --version v1.35 --yes", 3, "with their image"),
      ("create cluster other --version v1.33", 2, "contains Kubernetes v1.34.2"),
      ("create cluster other --mode box", 2, "takes agent"),
      ("host invite", 3, "simulated"),
    ]
    for (line, status, text) in refusals {
      let run = try await site.easel(line.split(separator: " ").map(String.init))
      #expect(run.status == status && run.errors.contains(text), "\(line): \(run.errors)")
    }
    try await site.output(of: "upgrade cluster shop --image demo-os@2 --yes --wait")
    let images = try await site.items(of: "hosts").map { $0["status"]?["inventory"]?["appliance"]?["image"]?.string }
    #expect(images == ["demo-os@2", "demo-os@2", "demo-os@1"])
    try await site.output(of: "host reset host3 --factory --yes --wait")
    try await site.output(of: "delete cluster shop --yes --wait")
  }
}
