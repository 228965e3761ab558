internal import EaselFiles
internal import EaselModel

/// The images of a Kubernetes version, listed by its own kubeadm. They are the same for all architectures.
struct KubeadmImages {
  /// A kubeadm of that version for this machine.
  var kubeadm: String
  /// Its digest, because the file may have been changed.
  var sha256: String
  var version: KubernetesVersion

  func list() throws -> [String] {
    let program = try TemporaryProgram("kubeadm", copyOf: kubeadm, sha256: sha256)
    let (status, output, errors) = try program.run(["config", "images", "list", "--kubernetes-version", "\(version)"])
    let images = String(decoding: output, as: UTF8.self).split(whereSeparator: \.isNewline).map(\.trimmed)
      .filter { !$0.isEmpty }
    guard status == 0, !images.isEmpty else {
      throw EaselError(
        .failed, .kubeadmFailed,
        "listing the images of kubeadm \(version): "
          + (errors.split(whereSeparator: \.isNewline).last.map(String.init) ?? "it exited with status \(status)"),
        advice: "check that this machine can run it; TMPDIR (\(program.folder.path)) must not be mounted noexec")
    }
    return images
  }
}
