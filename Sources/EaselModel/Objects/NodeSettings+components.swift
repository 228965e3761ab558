/// What the components get: the definition's own values, and those that other settings imply.
extension NodeSettings {
  package static let encryptionFlag = "encryption-provider-config"
  /// Beside the cluster's other keys: the API server sees that folder, and every backup has it.
  package static let encryptionFile = "/etc/kubernetes/pki/encryption.yaml"

  package var encryptsSecrets: Bool { values.encryptSecrets == true }

  package func files(for role: Machine.Role) -> [Cluster.Settings.File] {
    (hardenedFiles + values.files).filter { ($0.role ?? role) == role }
  }

  /// The flags and volumes of a static pod: `apiServer`, `controllerManager`, `scheduler` or `etcd`.
  package func component(_ part: Part) -> Cluster.Settings.APIServer {
    var component = part == .apiServer ? values.apiServer : Cluster.Settings.APIServer()
    let own = [Part.controllerManager: values.controllerManager, .scheduler: values.scheduler, .etcd: values.etcd][part]
    component.extraArgs.merge(own?.extraArgs ?? [:]) { $1 }
    if values.hardened { harden(&component, part) }
    if part == .apiServer, encryptsSecrets { component.extraArgs[Self.encryptionFlag] = Self.encryptionFile }
    // kubeadm gives etcd no further volumes. A volume is named after the content, so a new content restarts the pod.
    for file in files(for: .controlPlane) where part != .etcd && component.extraArgs.values.contains(file.path) {
      guard !component.extraVolumes.contains(where: { $0.mountPath == file.path }) else { continue }
      var volume = Cluster.Settings.Volume(
        name: "file-\(Self.digest(file.path + file.content))", hostPath: file.path, mountPath: file.path)
      volume.readOnly = true
      component.extraVolumes.append(volume)
    }
    return component
  }
}
