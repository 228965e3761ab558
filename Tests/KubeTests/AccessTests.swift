import EaselModel
import FoundationEssentials
import Glibc
import TestServers
import Testing

@testable import EaselKube

@Suite struct AccessTests {
  private let folder = TestFolder()

  private func config(_ name: String, _ text: String) throws -> String {
    try folder.write(name, text)
    return "\(folder.path)/\(name)"
  }

  @Test func `of several kubeconfigs the first that names a thing gives all of it`() throws {
    let first = try config(
      "a/config",
      """
      apiVersion: v1
      kind: Config
      preferences: {colors: true}
      clusters:
      - name: edge
        cluster: {server: "https://10.0.0.1:6443/", certificate-authority: ca.crt, tls-server-name: kubernetes}
      users: null
      """)
    let second = try config(
      "b/config",
      """
      current-context: admin@edge
      contexts:
      - name: admin@edge
        context: {cluster: edge, user: admin, namespace: shop}
      clusters:
      - name: edge
        cluster: {server: "https://wrong", insecure-skip-tls-verify: true}
      users:
      - name: admin
        user: {token: secret, client-certificate-data: Zm9v, client-certificate: /not/this}
      """)
    let missing = "\(folder.path)/none"
    let access = try Access(Kubeconfig(environment: ["KUBECONFIG": "\(first):\(missing)::\(second):\(first)"]))
    #expect(access.route.server == "https://10.0.0.1:6443")
    #expect(access.route.authority?.path == "\(folder.path)/a/ca.crt")
    #expect(access.route.serverName == "kubernetes")
    #expect(!access.route.isInsecure)
    #expect(access.namespace == "shop")
    #expect(access.user.token == "secret")
    #expect(try contents(of: #require(access.route.certificate?.path)) == Array("foo".utf8))
  }

  @Test func `what is wrong in a kubeconfig is said with its place`() throws {
    let file = try config("config", "clusters:\n- name: edge\n  cluster: {server: [1]}\n")
    let error = #expect(throws: EaselError.self) { try Kubeconfig(files: [file]) }
    #expect(error?.file == file && error?.line == 3 && error?.field == "clusters[0].cluster.server")
    let other = try config("other", "contexts: [{name: a, context: {cluster: x}}, {name: b, context: {cluster: x}}]")
    #expect(throws: EaselError.self) { try Access(Kubeconfig(files: [other])) }
    let missing = #expect(throws: EaselError.self) { try Access(Kubeconfig(files: [other]), context: "a") }
    #expect(missing?.message == "the context \"a\" names the cluster \"x\", not in \(other)")
  }

  @Test func `a pod uses its service account, and each token that the kubelet puts there`() async throws {
    let cluster = try FakeCluster()
    cluster.always("/api/v1/nodes/n1") { _ in .json(["metadata": ["name": "n1"]]) }
    try folder.write("token", "first\n")
    try folder.write("namespace", "easel-system")
    let environment = ["KUBERNETES_SERVICE_HOST": "fd00::1", "KUBERNETES_SERVICE_PORT": "443"]
    #expect(try Access(podIn: [:], secrets: folder.path) == nil)
    var access = try #require(try Access(podIn: environment, secrets: folder.path))
    #expect(access.route.server == "https://[fd00::1]:443")
    #expect(access.namespace == "easel-system")
    access.route = Route(server: cluster.server.address)
    let client = try KubeClient(access)
    _ = try await client.get(.node, "n1")
    try folder.write("token", "second\n")
    _ = try await client.get(.node, "n1")
    let tokens = cluster.requests("/api/v1/nodes/n1").map { $0.headers["authorization"] }
    #expect(tokens == ["Bearer first", "Bearer second"])
  }

  @Test func `a plugin is run once for many requests, and again when its token is refused`() async throws {
    let cluster = try FakeCluster()
    cluster.always("/api/v1/nodes/n1") { request in
      request.headers["authorization"] == "Bearer t2-edge" ? .json([:]) : .status(401, "Unauthorized", "who are you?")
    }
    let script = """
      #!/bin/sh
      case "$KUBERNETES_EXEC_INFO" in *ExecCredential*http://127*) ;; *) echo "no info" >&2; exit 1 ;; esac
      echo run >>runs
      printf '{"kind":"ExecCredential","status":{"token":"t%s-%s"}}' $(wc -l <runs) "$SITE"
      """
    try folder.write("bin/login", script.replacing("runs", with: "\(folder.path)/runs"))
    #expect(chmod("\(folder.path)/bin/login", 0o755) == 0)
    let file = try config(
      "config",
      """
      contexts: [{name: a, context: {cluster: a, user: a}}]
      clusters: [{name: a, cluster: {server: "\(cluster.server.address)"}}]
      users:
      - name: a
        user:
          exec:
            apiVersion: client.authentication.k8s.io/v1
            command: ./bin/login
            env: [{name: SITE, value: edge}]
            provideClusterInfo: true
            interactiveMode: Never
      """)
    let client = try KubeClient(Access(Kubeconfig(files: [file]), context: "a"), retry: cluster.retry)
    try await withThrowingTaskGroup { group in
      for _ in 0..<10 { group.addTask { _ = try await client.get(.node, "n1") } }
      try await group.waitForAll()
    }
    #expect(try contents(of: "\(folder.path)/runs") == Array("run\nrun\n".utf8))
  }

  @Test func `a plugin that fails or is missing says why`() async throws {
    var access = try Access(server: "http://127.0.0.1:1")
    for (command, words) in [
      (["sh", "-c", "echo your session is over >&2; exit 3"], "your session is over"),
      (["easel-no-such-plugin"], "No such file or directory"), (["true"], "it prints no ExecCredential with a status"),
    ] {
      access.user.exec = ExecPlugin(apiVersion: "v1", command: command[0], args: Array(command.dropFirst()))
      let error = await #expect(throws: EaselError.self) { try await KubeClient(access).get(.node, "n1") }
      #expect(error?.code == "LoginFailed" && error?.message.hasSuffix(words) == true, "\(String(describing: error))")
    }
  }

  @Test func `the kubeconfig's proxy is used, whatever the environment says`() async throws {
    let cluster = try FakeCluster()
    cluster.always("/cluster.invalid/api/v1") { _ in .json(["resources": [["name": "nodes", "kind": "Node"]]]) }
    cluster.always("/cluster.invalid/api/v1/nodes/n1") { _ in .json(["metadata": ["name": "n1"]]) }
    var access = try Access(server: "http://cluster.invalid")
    access.route.proxy = cluster.server.address
    #expect(try await KubeClient(access).get(.node, "n1").name == "n1")
  }

  @Test func `where there is no kubeconfig, the error names the file`() {
    let error = #expect(throws: EaselError.self) { try Access(Kubeconfig(files: ["/nonexistent/config"])) }
    #expect(error?.code == "NoKubeconfig" && error?.message.contains("/nonexistent/config") == true)
  }
}
