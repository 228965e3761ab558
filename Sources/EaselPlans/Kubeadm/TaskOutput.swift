internal import EaselModel

/// Converts the output of a finished plan to values for the engine and secrets for the store.
struct TaskOutput {
  let context: TaskContext
  let outputs: [String: String]
  let secretOutputs: [String: Secret]
  let now: Timestamp
  var outcome = DurableTask.Outcome()
  /// By name without prefix.
  var secrets: [String: Secret] = [:]

  init(context: TaskContext, outputs: [String: String], secretOutputs: [String: Secret], now: Timestamp) {
    (self.context, self.outputs, self.secretOutputs, self.now) = (context, outputs, secretOutputs, now)
  }

  mutating func keepKubeconfig() throws -> NoResult {
    guard let kubeconfig = secretOutputs[SecretName.kubeconfig] else { throw unreadable("admin.conf") }
    secrets[SecretName.kubeconfig] = kubeconfig
    // kubeadm's client certificates expire after a year; subtract a day to be safe.
    outcome.secrets[SecretName.kubeconfig] = now.adding(seconds: 364 * 86_400)
    return NoResult()
  }

  mutating func keepJoinSecrets() throws -> JoinSecretsResult {
    guard let join = secretOutputs["join-command"]?.text.flatMap(KubeadmOutput.joinCommand) else {
      throw unreadable("kubeadm token create")
    }
    guard let key = secretOutputs["upload-certs"]?.text.flatMap(KubeadmOutput.certificateKey) else {
      throw unreadable("kubeadm init phase upload-certs")
    }
    secrets[SecretName.joinToken] = Secret("token: \"\(join.token)\", caCertHashes: [\"\(join.hash)\"]")
    secrets[SecretName.certificateKey] = Secret(key)
    // The plan may have taken minutes since the first secret was created.
    let end = now.adding(seconds: KubeadmPlan.secretSeconds - 300)
    outcome.secrets = [SecretName.joinToken: end, SecretName.certificateKey: end]
    keepEncryptionKey()
    return JoinSecretsResult(caCertHash: join.hash)
  }

  func noteCordon() -> CordonResult {
    let fields = (outputs["cordon"] ?? "").split(separator: "\t", omittingEmptySubsequences: false)
    let mark = fields.count > 1 ? fields[1].trimmed() : ""
    return CordonResult(cordonedByEasel: Quoted(fields.first == "true" && mark == "easel"))
  }

  /// It becomes the name of a local directory, which a host must not choose.
  func noteBackup() throws -> BackupResult {
    let name = outputs["backup"].map { Substring($0).trimmed() } ?? ""
    let time = name.prefix(16)
    guard name == "\(time)-\(context.clusterName)",
      time.allSatisfy({ $0.isASCII && ($0.isNumber || "TZ".contains($0)) })
    else { throw unreadable("ls") }
    return BackupResult(backup: String(name), backupBytes: nil)
  }

  func unreadable(_ what: String) -> EaselError {
    EaselError(
      .failed, .outputUnreadable,
      "reading the output of \(what) on \(context.member.nodeName): it is missing or has an unexpected format",
      advice: "retry; if it fails again, run the command on the host")
  }
}

extension Secret {
  /// The value as text; nil if it is not UTF-8. Used only to split a secret.
  fileprivate var text: String? { withBytes { String(validating: $0, as: UTF8.self) } }
}
