internal import EaselHostPlan
package import EaselModel

/// Encrypts Secrets in etcd. The first control plane makes the key, and the others get its file as a secret of the site.
///
/// In a cluster that exists, every API server must be able to read encrypted Secrets before one writes them. So the file begins with
/// the provider `identity`, which a second round moves to the end.
extension KubeadmPlan {
  private static let file = NodeSettings.encryptionFile

  /// Before `kubeadm init`, which keeps the file of a restored backup.
  func createEncryptionKey() -> [PlanStep] { settings.encryptsSecrets ? [createKey, preferEncryption] : [] }

  /// Before `kubeadm join`.
  func receiveEncryptionKey(unless isJoined: StepCheck) -> [PlanStep] {
    guard settings.encryptsSecrets, isControlPlane else { return [] }
    var step = writeKey
    step.check = isJoined
    return [step, preferEncryption]
  }

  func captureEncryptionKey() -> [PlanStep] {
    guard settings.encryptsSecrets else { return [] }
    return [
      PlanStep(
        "keep-encryption-key", "Read the key for Secrets",
        .capture(.reading(["cat", Self.file]), output: SecretName.encryption, secret: true))
    ]
  }

  /// The first round. In an abort it does nothing: a key that no flag names does no harm.
  func distributeEncryptionKey(_ input: SettingsInput) -> [PlanStep] {
    guard settings.encryptsSecrets else { return [.nothing("Keep the key, which no flag names any longer")] }
    return input.isFirst ? [createKey] + captureEncryptionKey() : [writeKey]
  }

  /// The second round.
  func encryptSecrets(_ input: SettingsInput) -> [PlanStep] {
    [preferEncryption] + restartAPIServer + (input.isLast == true ? storeSecretsAgain : [])
  }

  /// One round of a renewal on this control plane. The site keeps the file for the next one, and for machines that join.
  func renewKey(_ input: KeyInput) -> [PlanStep] {
    func edit(_ verb: MemberVerb, _ title: String, secret: String? = nil) -> [PlanStep] {
      let command = Command(verb.command([input.name]), inputSecret: secret).writing([Self.file])
      let step = PlanStep(
        verb.rawValue, title, .run(command), check: .idempotent(because: "the file has each key once"))
      return [step] + restartAPIServer + captureEncryptionKey()
    }
    return switch input.round {
    case .create: edit(.addKey, "Create a new key for Secrets")
    case .receive: edit(.addKey, "Add the new key for Secrets", secret: SecretName.encryption)
    case .use: edit(.useKey, "Let the API server write with the new key")
    case .rewrite: storeSecretsAgain
    }
  }

  private var restartAPIServer: [PlanStep] {
    [stopContainers("restart-api-server", "Restart the API server", ["kube-apiserver"], graceSeconds: 5), waitForAPI]
  }

  /// A snapshot copies etcd's whole file, with old revisions and free pages.
  private var storeSecretsAgain: [PlanStep] {
    let etcdctl = layout.etcdctl([], commandTimeoutSeconds: 240).filter { !$0.hasPrefix("--endpoints=") }
    return [
      PlanStep(
        "rewrite-secrets", "Store every Secret again",
        .run(Self.rewriteSecrets.command(kubectl([], timeoutSeconds: 300))),
        check: .idempotent(because: "a Secret that is encrypted is not written"), timeLimitSeconds: 1800),
      PlanStep(
        "purge-secrets", "Remove their earlier versions: compact and defragment each member of etcd",
        .run(Self.purgeHistory.command(etcdctl)), check: .idempotent(because: "it does not change the data"),
        timeLimitSeconds: 780),
    ]
  }

  /// A member answers a repeated compaction with an error, but only after it has finished the first one.
  private static let purgeHistory = Script(
    #"""
    own=--endpoints=https://127.0.0.1:2379
    revision=$("$@" $own get / -w json | sed -n 's/.*"revision":\([0-9]*\).*/\1/p')
    members=$("$@" $own member list | awk -F', ' '$6 != "true" {sub(/,.*/, "", $5); print $5}')
    test -n "$revision" && test -n "$members" || exit 1
    for member in $members; do
      said=$("$@" "--endpoints=$member" compaction --physical "$revision" 2>&1) ||
        case $said in *"has been compacted"*) ;; *) echo "$said" >&2; exit 1 ;; esac
      "$@" "--endpoints=$member" defrag || exit 1
    done
    """#)

  private var createKey: PlanStep {
    PlanStep(
      "create-encryption-key", "Create the key for Secrets",
      .run(Self.generateKey.command([Self.file]).writing([Self.file])),
      check: .exists(Self.file))
  }

  private var writeKey: PlanStep {
    let file = FileSpec(
      path: Self.file, mode: 0o600, text: "{{secret:\(SecretName.encryption)}}", secrets: [SecretName.encryption])
    return PlanStep("write-encryption-key", "Write the key for Secrets", .write(file))
  }

  private var preferEncryption: PlanStep {
    PlanStep(
      "prefer-encryption", "Let the API server encrypt what it writes",
      .run(Self.moveIdentityLast.command([Self.file]).editing([Self.file])),
      check: Script(#"! grep -A 1 '^  providers:' "$1" | grep -qx '  - identity: {}'"#).check([Self.file]))
  }

  static let generateKey = Script(
    #"""
    mkdir -p "${1%/*}" && umask 077 && key=$(head -c 32 /dev/urandom | base64) && test ${#key} = 44 || exit 1
    cat >"$1.new" <<END && sync "$1.new" && mv "$1.new" "$1"
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - identity: {}
      - secretbox:
          keys:
          - name: key1
            secret: $key
    END
    """#)

  static let moveIdentityLast = Script(
    #"""
    umask 077
    { grep -vx '  - identity: {}' "$1" && echo '  - identity: {}'; } >"$1.new" && sync "$1.new" && mv "$1.new" "$1"
    """#)

  /// A Secret that changes meanwhile fails a round, and was encrypted by that change.
  private static let rewriteSecrets = Script(
    #"""
    for round in 1 2 3 4 5; do
      names=$("$@" get secrets -A -o name) || exit 1
      if [ -z "$names" ] || "$@" get secrets -A -o json | "$@" replace --validate=false -f - >/dev/null; then exit 0; fi
    done
    exit 1
    """#)
}

extension TaskOutput {
  mutating func keepEncryptionKey() {
    guard let file = secretOutputs[SecretName.encryption] else { return }
    (secrets[SecretName.encryption], outcome.secrets[SecretName.encryption]) = (file, .never)
  }
}

extension NodeSettings {
  /// What a joining machine needs beside the distribution's own secrets, by name.
  package func joinSecrets(for role: Machine.Role) -> [String] {
    encryptsSecrets && role == .controlPlane ? [SecretName.encryption] : []
  }
}
