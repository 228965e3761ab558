package import EaselModel
internal import FoundationEssentials

/// The settings that machines get in controller mode: hardening, the encryption of Secrets, and logins for registries.
///
/// Keys and passwords are in Secrets beside the objects, from which Cluster API copies them into each new machine.
extension Blueprint {
  private static let patchFolder = "/etc/kubernetes/easel-patches"
  /// The kubelet reads it, and passes the logins to any container runtime.
  private static let loginFile = "/var/lib/kubelet/config.json"
  private static let secretKey = "value"

  private var settings: NodeSettings { NodeSettings(spec) }
  private var logins: [Cluster.Settings.Registry] { spec.settings.registries.filter(\.login) }
  private var encryptionSecretName: String { "\(name)-easel-encryption" }
  private var loginSecretName: String { "\(name)-easel-logins" }

  /// The flags and volumes of a static pod, with those that the environment needs.
  func component(_ part: NodeSettings.Part, adding flags: [String: String] = [:]) -> JSON {
    let component = settings.component(part)
    let volumes: [JSON] = component.extraVolumes.map {
      [
        "name": .string($0.name), "hostPath": .string($0.hostPath), "mountPath": .string($0.mountPath),
        "readOnly": .bool($0.readOnly), "pathType": $0.readOnly ? "File" : "DirectoryOrCreate",
      ]
    }
    return ["extraArgs": arguments(component.extraArgs.merging(flags) { $1 }), "extraVolumes": .list(volumes)]
  }

  /// For `kubeadm init` and `kubeadm join`.
  var kubeadmPatches: JSON { settings.kubeletConfig.isEmpty ? .null : ["directory": .string(Self.patchFolder)] }

  func settingsFiles(for role: Machine.Role) -> [JSON] {
    var files = settings.files(for: role).map { Self.file($0.path, $0.content, mode: $0.mode ?? "0644") }
    if !settings.kubeletConfig.isEmpty {
      let patch = JSON.object(settings.kubeletConfig).text
      files.append(Self.file("\(Self.patchFolder)/kubeletconfiguration+merge.json", patch, mode: "0600"))
    }
    if settings.encryptsSecrets, role == .controlPlane {
      files.append(Self.file(NodeSettings.encryptionFile, from: encryptionSecretName))
    }
    if !logins.isEmpty {
      // A machine reads the Secret once, so another login must replace it.
      let revisions = logins.map { "\($0.host) \($0.loginRevision)\n" }.joined()
      files += [Self.file(Self.loginFile, from: loginSecretName), Self.file("/etc/easel-logins", revisions)]
    }
    return files
  }

  /// After kubeadm, which writes wider modes than the CIS benchmark allows.
  var settingsCommands: [String] {
    guard spec.settings.hardened else { return [] }
    let files = [
      "/usr/lib/systemd/system/kubelet.service", "/usr/lib/systemd/system/kubelet.service.d/*.conf",
      "/var/lib/kubelet/config.yaml", "/etc/kubernetes/pki/*.crt", "/etc/kubernetes/pki/etcd/*.crt",
    ]
    return [#"for file in \#(files.joined(separator: " ")); do if [ -f "$file" ]; then chmod 600 "$file"; fi; done"#]
  }

  /// The API server's configuration with a new key.
  package static func newEncryptionConfiguration() -> String {
    let key = Data((0..<32).map { _ in UInt8.random(in: .min ... .max) }).base64EncodedString()
    let providers: JSON = [["secretbox": ["keys": [["name": "key1", "secret": .string(key)]]]], ["identity": [:]]]
    let configuration: JSON = [
      "apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
      "resources": [["resources": ["secrets"], "providers": providers]],
    ]
    return configuration.text
  }

  package func encryptionSecret(_ configuration: String) -> JSON { secret(encryptionSecretName, configuration) }

  /// - Parameter stored: base64 of `user:password`, by the names of the site's secrets.
  /// - Returns: nil if one is missing, as in a site that has adopted the cluster.
  package func loginSecret(_ stored: [String: String]) -> JSON? {
    var auths: [String: JSON] = [:]
    for registry in logins {
      guard let login = stored[registry.loginSecret] else { return nil }
      auths[registry.host] = ["auth": .string(login)]
    }
    return secret(loginSecretName, JSON.object(["auths": .object(auths)]).text)
  }

  /// The label makes it move with the cluster.
  private func secret(_ name: String, _ text: String) -> JSON {
    var secret = CloudAddOn.secret(name, in: Self.namespace, [Self.secretKey: text])
    secret.metadata.labels = ["cluster.x-k8s.io/cluster-name": .string(self.name)]
    return secret
  }

  private static func file(_ path: String, from secret: String) -> JSON {
    [
      "path": .string(path), "owner": "root:root", "permissions": "0600",
      "contentFrom": ["secret": ["name": .string(secret), "key": .string(secretKey)]],
    ]
  }
}
