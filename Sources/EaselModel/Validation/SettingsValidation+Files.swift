extension SettingsValidation {
  /// Of all files together. The definition is also kept in a ConfigMap, which holds 1 MiB.
  package static let mostFileBytes = 256 << 10

  /// Easel, kubeadm or the kernel write there.
  private static let reservedPaths =
    [
      "/dev", "/proc", "/run", "/sys", "/etc/easel", "/etc/hosts", "/etc/containerd/config.toml", "/etc/kubernetes/pki",
      "/etc/kubernetes/manifests", "/var/lib/etcd", "/var/lib/easel-agent", "/var/lib/kubelet/config.yaml",
      "/var/lib/kubelet/pki",
      "/etc/systemd/system/kubelet.service",
    ] + ["admin", "super-admin", "kubelet", "scheduler", "controller-manager"].map { "/etc/kubernetes/\($0).conf" }

  static func checkFiles(_ files: [Cluster.Settings.File], _ findings: inout Findings) {
    for (index, file) in files.enumerated() {
      let (field, parts) = (
        "spec.settings.files[\(index)]", file.path.split(separator: "/", omittingEmptySubsequences: false)
      )
      func overlaps(_ other: String) -> Bool {
        (file.path + "/").hasPrefix(other + "/") || other.hasPrefix(file.path + "/")
      }
      if parts.count < 3 || !parts[0].isEmpty
        || parts.dropFirst().contains(where: { $0.isEmpty || $0 == "." || $0 == ".." })
        || !isOneLine(file.path) || file.path.utf8.contains(9)
      {
        findings.add(
          "\(field).path", .invalidPath, "\"\(file.path)\" is not the absolute path of a file in a folder",
          advice: "use a path such as /etc/kubernetes/oidc-ca.pem")
      } else if let reserved = reservedPaths.first(where: overlaps) {
        findings.add(
          "\(field).path", .reservedSetting, "Easel, Kubernetes or the kernel write \(reserved)",
          advice: "use another path, such as one in /etc/kubernetes")
      } else if files[..<index].contains(where: {
        overlaps($0.path) && ($0.role == nil || file.role == nil || $0.role == file.role)
      }) {
        findings.add(
          "\(field).path", .invalidPath, "\(file.path) collides with an earlier file", advice: "keep one of them")
      }
      if file.permissions == nil {
        findings.add(
          "\(field).mode", .invalidValue, "\"\(file.mode ?? "")\" is not a mode of three octal digits",
          advice: "write it in quotes, such as \"0600\"")
      }
    }
    if case let size = files.reduce(0, { $0 + $1.content.utf8.count }), size > mostFileBytes {
      findings.add(
        "spec.settings.files", .tooLarge, "the files have \(size) bytes, and at most \(mostFileBytes) are allowed",
        advice: "bring large files with an image or a package")
    }
  }
}
