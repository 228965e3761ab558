import EaselKube
import EaselModel
import EaselProcess
import FoundationEssentials
import SimulatedClusterAPI
import Testing

@testable import EaselManagement

/// A site that returns after its kubeconfig has expired, against a real API server.
@Suite(.enabled(if: canMove, whyNot)) struct LockOutRealClusterTests {
  private let namespace = "lock-out-\(UInt32.random(in: 0...UInt32.max))"
  private let folder = URL(filePath: environment["EASEL_TEST_KUBECONFIG"] ?? "").deletingLastPathComponent().path
  private let site: TestSite

  init() throws { site = try TestSite.temporary() }

  private func contents(_ path: String) throws -> JSON {
    .string(try Data(contentsOf: URL(filePath: path)).base64EncodedString())
  }

  /// An administrator's, in a file of the site's folder.
  private func kubeconfig(days: Int, port: Int = 6443) async throws -> (file: String, text: String) {
    let path = "\(site.folder)/admin-\(days)-\(port)"
    let signed = try await runProgram([
      "openssl", "x509", "-req", "-in", "\(folder)/admin.csr", "-CA", "\(folder)/ca.crt", "-CAkey", "\(folder)/ca.key",
      "-set_serial", "1",
      "-days", "\(days)", "-out", "\(path).crt",
    ])
    try #require(signed.status == .exited(0), "\(signed.text)")
    let cluster: JSON = [
      "server": "https://127.0.0.1:\(port)", "certificate-authority-data": try contents("\(folder)/ca.crt"),
    ]
    let user: JSON = [
      "client-certificate-data": try contents("\(path).crt"), "client-key-data": try contents("\(folder)/admin.key"),
    ]
    var config: JSON = [
      "current-context": "a", "contexts": [["name": "a", "context": ["cluster": "a", "user": "a"]]],
    ]
    (config["clusters"], config["users"]) = ([["name": "a", "cluster": cluster]], [["name": "a", "user": user]])
    try Data(config.text.utf8).write(to: URL(filePath: path))
    return (path, config.text)
  }

  /// The cluster's own kubeconfig has expired too, as in a paused cluster.
  private func withCluster(_ body: (_ expired: String) async throws -> Void) async throws {
    defer { try? FileManager.default.removeItem(atPath: site.folder) }
    let (client, expired) = (try await TestManagement("admin").client, try await kubeconfig(days: -1).text)
    let authority: JSON = ["tls.crt": try contents("\(folder)/ca.crt"), "tls.key": try contents("\(folder)/ca.key")]
    for object in [
      KubeObject(.namespace, namespace), KubeObject(.cluster, "sky", in: namespace, ["spec": ["paused": true]]),
      KubeObject(.secret, "sky-ca", in: namespace, ["data": authority]),
      KubeObject(.secret, "sky-kubeconfig", in: namespace, ["stringData": ["value": .string(expired)]]),
    ] { try await client.create(object) }
    var spec = Cluster.Spec(
      mode: .controller, profile: .init(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: .init(major: 1, minor: 34, patch: 3))
    spec.infrastructure = .init(environment: "dev", account: "")
    try site.addPivoted(
      spec, adopted: .init(namespace: namespace, controlPlane: "sky", deployments: []), kubeconfig: expired)
    try await body(expired)
    try await client.delete(.cluster, "sky", in: namespace)
  }

  @Test func `one poll keeps the CA, with which the site gets back in`() async throws {
    try await withCluster { expired in
      try site.store(kubeconfig: await kubeconfig(days: 200).text)
      try await site.diagnose()
      #expect(try site.cluster.status.conditions["KubeconfigValid"]?.reason == "Renewable")
      try site.store(kubeconfig: expired)

      let printed = try await site.easel("kubeconfig", "sky").text
      _ = try await KubeClient(Access(kubeconfig: printed, name: "printed")).list(.node).objects
      let observed = try await site.poll()
      #expect(observed.apiHealthy && observed.certificates.map(\.name) == ["kubeconfig", "ca"], "\(observed.message)")
      #expect(observed.certificates.first?.expiresAt ?? .zero > Timestamp.wallClock().adding(seconds: 360 * 86_400))
      let issued = try site.secret("kubeconfig")
      #expect(try await site.poll().apiHealthy && site.secret("kubeconfig") == issued)
    }
  }

  @Test func `a site that is locked out says so, and takes only a kubeconfig that works`() async throws {
    try await withCluster { expired in
      #expect(try await site.diagnose().contains("easel kubeconfig sky --import FILE"))
      let wrong = [
        try await kubeconfig(days: -1).file, try await kubeconfig(days: 200, port: 6444).file, "\(folder)/ca.crt",
        "/missing",
      ]
      for file in wrong {
        #expect(try await site.easel("kubeconfig", "sky", "--import", file).status != .exited(0), "\(file)")
      }
      #expect(try site.secret("kubeconfig") == expired)

      let imported = try await site.easel("kubeconfig", "sky", "--import", kubeconfig(days: 200).file)
      try #require(imported.status == .exited(0), "\(imported.text)")
      try await site.diagnose()
      #expect(
        try site.cluster.status.observed?.apiHealthy == true && site.secret("ca")?.contains("PRIVATE KEY") == true)
    }
  }
}
