import EaselModel
import EaselRuntime
import EaselSite
import EaselYAML
import FoundationEssentials
import Testing

@Suite struct SettingsCommandTests {
  @Test func `a login is sealed, and applying another one is a change`() async throws {
    let site = try await TestSite.simulated(hosts: 2)
    let create = [
      "create", "cluster", "edge", "--registry-login", "r.example=-", "--image", "busybox", "--virtual-ip", "192.0.2.9",
    ]
    let plan = try await site.easel(create + ["--dry-run", "-o", "wide"], input: "me:first-word\r\n")
    #expect(
      plan.output.contains("the login for r.example") && plan.output.contains(NodeSettings.kubeVIPImage), "\(plan)")
    let created = try await site.easel(create + ["--yes", "--wait"], input: "\nme:first-word\r\n \n")
    #expect(created.status == 0, "\(created)")

    let file = site.path + "/edge.yaml"
    let definition = try await site.output(of: "get cluster edge -o yaml")
    try Data(definition.utf8).write(to: URL(filePath: file))
    let printed =
      try await plan.output + definition + site.output(of: "get tasks -o json") + site.output(of: "audit list")
    #expect(!printed.contains("first-word") && !printed.contains(Data("me:first-word".utf8).base64EncodedString()))

    let apply = ["apply", "-f", file, "--registry-login", "r.example=-", "--yes", "--wait"]
    #expect(try await site.easel(apply, input: "me:first-word").output == "cluster/edge unchanged\n")
    let changed = try await site.easel(apply, input: "me:second-word")
    #expect(changed.status == 0 && changed.output.contains("change cluster edge: registry logins"), "\(changed)")

    let wanted = try await site.output(of: "content wanted --version v1.34")
    #expect(wanted.contains("docker.io/library/busybox:latest") && wanted.contains(NodeSettings.kubeVIPImage))
  }

  @Test(arguments: ["r.example=me:the-word", "me:the-word@r.example", "r.example=-"])
  func `a password in the wrong place is refused without being repeated`(value: String) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let run = try await site.easel(
      ["create", "cluster", "edge", "--registry-login", value, "--yes"], input: "the-word")
    #expect(run.status != 0 && run.errors.contains("login") && !run.errors.contains("the-word"), "\(run)")
  }

  @Test func `a kubeconfig gets a context for each control plane`() throws {
    let stored = """
      clusters: [{name: edge, cluster: {server: "https://api.edge.easel.internal:6443", certificate-authority-data: QQ==}}]
      contexts: [{name: admin@edge, context: {cluster: edge, user: admin}}]
      current-context: admin@edge
      """
    let text = try KubeconfigText.text(
      stored, addingContextsFor: [("edge-cp-1", "192.0.2.1"), ("edge-cp-2", "192.0.2.2")])
    let config = try #require(try YAMLReader.documents(bytes: Array(text.utf8), file: "t").first).root.json
    #expect(config["current-context"] == "admin@edge" && config.contexts.array?.count == 3)
    #expect(
      config.contexts.array?.last == ["name": "edge-cp-2", "context": ["cluster": "edge-cp-2", "user": "admin"]])
    #expect(
      config.clusters.array?.last?.cluster == [
        "server": "https://192.0.2.2:6443", "tls-server-name": "api.edge.easel.internal",
        "certificate-authority-data": "QQ==",
      ])
  }
}
