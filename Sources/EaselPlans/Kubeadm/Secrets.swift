internal import EaselHostPlan
internal import EaselModel

/// Creates the secrets for joining, and reads the administrator's credentials.
extension KubeadmPlan {
  /// Both expire after two hours: the token by its own setting, the copy of the certificates by kubeadm's.
  static let secretSeconds = 7200.0

  func mintJoinSecrets() -> [PlanStep] {
    [
      writeMintConfiguration,
      PlanStep(
        "mint-token", "Create a join token",
        .capture(
          Command([
            layout.program("kubeadm"), "token", "create", "--ttl=2h0m0s", "--print-join-command",
            "--kubeconfig=\(Paths.adminConfig)",
          ]), output: "join-command", secret: true),
        check: .idempotent(because: "each run creates a new token, and unused ones expire after two hours"),
        timeLimitSeconds: 120),
      PlanStep(
        "upload-certificates", "Upload the certificates to the cluster, encrypted with a new key",
        .capture(
          Command(
            Self.attributed([
              layout.program("kubeadm"), "init", "phase", "upload-certs", "--upload-certs", "--config",
              Paths.mintConfig,
            ])), output: "upload-certs", secret: true),
        check: .idempotent(because: "each run encrypts them with a new key, and the copy expires after two hours"),
        timeLimitSeconds: 120),
      PlanStep("remove-config", "Remove the configuration", .remove([Paths.mintConfig])),
      // The controller manager of a new cluster is still starting, and `kubeadm join` would ask only every 5 s.
      PlanStep(
        "wait-for-signature", "Wait until the controller manager signs join tokens",
        .wait(
          Script(#""$@" | grep -q jws-kubeconfig-"#).reading(
            kubectl(["get", "--raw", "/api/v1/namespaces/kube-public/configmaps/cluster-info"])), everySeconds: 2),
        timeLimitSeconds: 90),
    ] + captureEncryptionKey()
  }

  func readCredentials() -> [PlanStep] {
    [
      PlanStep(
        "keep-kubeconfig", "Read the administrator's credentials",
        .capture(.reading(["cat", Paths.adminConfig]), output: SecretName.kubeconfig, secret: true))
    ]
  }
}

/// Parses the output of kubeadm.
enum KubeadmOutput {
  /// The token and the hash of the CA from `kubeadm token create --print-join-command`; nil if either is missing or
  /// malformed.
  static func joinCommand(_ text: String) -> (token: String, hash: String)? {
    let words = text.split { $0 == " " || $0 == "\n" || $0 == "\\" || $0 == "\t" }.map(String.init)
    func value(after flag: String) -> String? {
      guard let index = words.firstIndex(of: flag), index + 1 < words.count else { return nil }
      return words[index + 1]
    }
    guard let token = value(after: "--token"), let hash = value(after: "--discovery-token-ca-cert-hash") else {
      return nil
    }
    let parts = token.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 2, parts[0].utf8.count == 6, parts[1].utf8.count == 16,
      token.utf8.allSatisfy({ $0 == 46 || (48...57).contains($0) || (97...122).contains($0) }),
      hash.hasPrefix("sha256:"), isHex(hash.dropFirst(7))
    else { return nil }
    return (token, hash)
  }

  /// The line with 64 hex digits in the output of `upload-certs`.
  static func certificateKey(_ text: String) -> String? {
    text.split(separator: "\n").map(Substring.trimmed).last { isHex($0) }.map(String.init)
  }

  private static func isHex(_ text: Substring) -> Bool {
    text.utf8.count == 64 && text.utf8.allSatisfy { (48...57).contains($0) || (97...102).contains($0) }
  }
}

extension Substring {
  /// Without white space at both ends.
  func trimmed() -> Substring {
    var text = self
    while text.first?.isWhitespace == true { text.removeFirst() }
    while text.last?.isWhitespace == true { text.removeLast() }
    return text
  }

  static func trimmed(_ text: Substring) -> Substring { text.trimmed() }
}
