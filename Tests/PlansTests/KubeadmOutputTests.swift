import EaselHostPlan
import EaselModel
import Testing

@testable import EaselPlans

@Suite struct KubeadmOutputTests {
  private let distribution = KubeadmDistribution()
  private let now = Timestamp(milliseconds: 1_700_000_000_000)
  private let hash = "sha256:" + String(repeating: "ab", count: 32)

  private func mint(_ join: String, _ certificates: String) throws -> (DurableTask.Outcome, [String: Secret]) {
    let result = try distribution.outcome(
      of: .mintJoinSecrets, context: context(goldenVersions[0]), outputs: [:],
      secretOutputs: ["join-command": Secret(join), "upload-certs": Secret(certificates)], now: now)
    return (result.outcome, result.secrets)
  }

  @Test("what minting prints becomes two secrets with an end")
  func minting() throws {
    let key = String(repeating: "0f", count: 32)
    let (outcome, secrets) = try mint(
      "kubeadm join api.edge.easel.internal:6443 --token abcdef.0123456789abcdef     --discovery-token-ca-cert-hash \(hash) \n",
      "[upload-certs] Storing the certificates in Secret \"kubeadm-certs\" in the \"kube-system\" Namespace\n"
        + "[upload-certs] Using certificate key:\n\(key)\n")
    #expect(Set(secrets.keys) == ["join-token", "certificate-key"])
    #expect(secrets["certificate-key"]?.withBytes { String(decoding: $0, as: UTF8.self) } == key)
    #expect(
      secrets["join-token"]?.withBytes { String(decoding: $0, as: UTF8.self) }
        == "token: \"abcdef.0123456789abcdef\", caCertHashes: [\"\(hash)\"]")
    #expect(outcome.facts == TaskValue(["caCertHash": hash]))
    #expect(
      outcome.secrets["join-token"].map { $0.seconds(since: now) > 3600 && $0.seconds(since: now) < 7200 } == true)
  }

  @Test(
    "output that is not what kubeadm prints is an error, not a secret",
    arguments: [
      "", "kubeadm join x:6443", "--token", "--token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:zz",
      "--token \"};x --discovery-token-ca-cert-hash sha256:\(String(repeating: "a", count: 64))",
    ])
  func malformed(text: String) {
    #expect(throws: EaselError.self) { try mint(text, String(repeating: "0f", count: 32)) }
    #expect(throws: EaselError.self) {
      try mint("--token abcdef.0123456789abcdef --discovery-token-ca-cert-hash \(hash)", "no key")
    }
  }

  @Test(
    "only a cordon with our mark is ours",
    arguments: [
      ("true\teasel", "true"), ("true\t", "false"), ("\teasel", "false"), ("", "false"), ("true\tbob", "false"),
    ])
  func cordon(output: String, ours: String) throws {
    let result = try distribution.outcome(
      of: .cordon, context: context(goldenVersions[0]), outputs: ["cordon": output], secretOutputs: [:], now: now)
    #expect(result.outcome.facts == TaskValue(["cordonedByEasel": ours]))
  }
}
