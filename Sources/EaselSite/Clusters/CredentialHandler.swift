import EaselClusterAPI
import EaselKube
import EaselModel
import EaselPlans
import EaselProcess
import EaselSiteAPI
import EaselYAML
import FoundationEssentials

extension IssueCredential: HandledRequest {
  private static let execVersion: JSON = "client.authentication.k8s.io/v1"

  func handle(_ call: Call) throws -> Credential {
    try validate()
    let cluster = try call.snapshot.require(Cluster.self, cluster)
    try cluster.requireManaged(to: "add users and their roles")
    let (admin, role) = (try call.kubeconfig(of: cluster), call.user.role)
    // The prefix keeps a Unix user from being taken for one that the cluster knows.
    let user = "easel:\(call.user.name)"
    let request = try CertificateRequest(user: user, group: role.kubernetesGroup)
    let client = try KubeClient(Access(kubeconfig: admin, name: cluster.name), retry: RetryPolicy(maxAttempts: 2))
    let certificate = try blocking { [text = request.request] in
      for object in role.rbac { try await client.apply(object, as: "easel", force: true) }
      return try await sign(text, through: client)
    }
    guard let validity = CertificateValidity(base64: certificate[...]),
      validity.notAfter.seconds(since: validity.notBefore) <= Double(seconds + 600)
    else {
      throw EaselError(.failed, .notIssued, "cluster \(cluster.name) has signed for longer than it was asked to")
    }
    try call.audit(
      "issue-certificate", of: ObjectReference(cluster),
      detail: "\(user) in \(role.kubernetesGroup), until \(validity.notAfter)")

    var credentials: JSON = [
      "client-certificate-data": .string(certificate), "client-key-data": .string(request.key.text.base64),
    ]
    if let plugin, let program = plugin.first {
      credentials = [
        "exec": [
          "apiVersion": Self.execVersion, "command": .string(program),
          "args": .array(plugin.dropFirst().map(JSON.string)), "interactiveMode": "IfAvailable",
        ]
      ]
    }
    let status: JSON = [
      "expirationTimestamp": .string(validity.notAfter.description), "clientKeyData": .string(request.key.text),
      "clientCertificateData": .string(String(decoding: Data(base64Encoded: certificate) ?? Data(), as: UTF8.self)),
    ]
    return Credential(
      kubeconfig: try KubeconfigText.text(admin, for: "\(call.user.name)@\(cluster.name)", with: credentials),
      execCredential: ["apiVersion": Self.execVersion, "kind": "ExecCredential", "status": status],
      expiresAt: validity.notAfter)
  }

  /// The cluster signs, so the key of its CA stays where it is. Returns base64 of PEM.
  private func sign(_ request: String, through client: KubeClient) async throws -> String {
    let (kind, name) = (
      KubeKind("certificates.k8s.io/v1", "CertificateSigningRequest"), "easel-" + UUID().uuidString.lowercased()
    )
    var spec: JSON = [
      "request": .string(request.base64), "signerName": "kubernetes.io/kube-apiserver-client",
      "usages": ["client auth"],
    ]
    spec.expirationSeconds = JSON(integerLiteral: seconds)
    try await client.create(KubeObject(kind, name, ["spec": spec]))
    try await client.patch(
      kind, name, below: "approval",
      ["status": ["conditions": [["type": "Approved", "status": "True", "reason": "EaselRole"]]]])
    for _ in 0..<100 {
      if let certificate = try await client.get(kind, name).status.certificate.string { return certificate }
      try await Task.sleep(for: .milliseconds(200))
    }
    throw EaselError(
      .failed, .notIssued, "cluster \(cluster) has not signed the certificate within 20 seconds",
      advice: "its kube-controller-manager must run and sign client certificates; some managed clusters do not")
  }
}

extension String {
  fileprivate var base64: String { Data(utf8).base64EncodedString() }
}
