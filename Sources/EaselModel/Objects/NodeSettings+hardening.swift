/// What `hardened` adds, from the CIS Kubernetes Benchmark 1.12. The definition's own values take precedence.
extension NodeSettings {
  private static let auditPolicy = "/etc/kubernetes/audit-policy.yaml"
  private static let auditFolder = "/var/log/kubernetes/audit"
  private static let cipherSuites = ["ECDSA", "RSA"].flatMap { key in
    ["AES_128_GCM_SHA256", "AES_256_GCM_SHA384", "CHACHA20_POLY1305"].map { "TLS_ECDHE_\(key)_WITH_\($0)" }
  }

  package var kubeletConfig: [String: JSON] {
    guard values.hardened else { return values.kubelet.config }
    return values.kubelet.config.merging([
      "podPidsLimit": 32_768, "tlsCipherSuites": .array(Self.cipherSuites.map(JSON.string)),
    ]) { own, _ in own }
  }

  /// Who did what, without bodies, which may hold secrets; and without the probes and leases that would fill the log.
  var hardenedFiles: [Cluster.Settings.File] {
    guard values.hardened, !values.files.contains(where: { $0.path == Self.auditPolicy }) else { return [] }
    let policy = """
      apiVersion: audit.k8s.io/v1
      kind: Policy
      omitStages: [RequestReceived]
      rules:
      - {level: None, nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", /version]}
      - {level: None, resources: [{group: coordination.k8s.io, resources: [leases]}], verbs: [get, update]}
      - {level: Metadata}

      """
    return [Cluster.Settings.File(path: Self.auditPolicy, content: policy, mode: "0600", role: .controlPlane)]
  }

  func harden(_ component: inout Cluster.Settings.APIServer, _ part: Part) {
    guard part != .etcd else { return }
    var flags = ["profiling": "false"]
    if part == .apiServer {
      flags.merge([
        "audit-policy-file": Self.auditPolicy, "audit-log-path": Self.auditFolder + "/audit.log",
        "audit-log-maxage": "30",
        "audit-log-maxbackup": "10", "audit-log-maxsize": "100", "service-account-extend-token-expiration": "false",
        "tls-cipher-suites": Self.cipherSuites.joined(separator: ","),
      ]) { $1 }
      if !component.extraVolumes.contains(where: { $0.mountPath == Self.auditFolder }) {
        component.extraVolumes.append(
          .init(name: "easel-audit-log", hostPath: Self.auditFolder, mountPath: Self.auditFolder))
      }
    }
    component.extraArgs.merge(flags) { own, _ in own }
  }
}
