internal import EaselHostPlan
internal import EaselModel

/// The cluster's settings for the API servers. They are the section `apiServer` of kubeadm's ConfigMap, from which joins and upgrades
/// take them. A change replaces that section and keeps the others.
extension KubeadmPlan {
  private static let section = "\(Paths.run)/api-server.yaml"
  private static let config = "\(Paths.run)/kubeadm-settings.yaml"

  var apiServerSection: [String] {
    let server = settings.values.apiServer
    func quoted(_ text: String) -> String { JSON.string(text).text }
    var lines = ["apiServer:"]
    if !rules.hasTimeouts { lines.append("  timeoutForControlPlane: 10m0s") }
    lines +=
      ["  certSANs:", "  - \(endpointHost)", "  - 127.0.0.1"] + settings.certificateNames.map { "  - \(quoted($0))" }
    if !server.extraArgs.isEmpty {
      // The kubelet expands $(NAME) in a container's command, and reads $$ as $.
      let flags = server.extraArgs.sorted(by: <).map { name, value in
        (name, value.unicodeScalars.map { $0 == "$" ? "$$" : String($0) }.joined())
      }
      lines += ["  extraArgs:"] + extraArguments(flags, indent: "  ")
    }
    if !server.extraVolumes.isEmpty { lines.append("  extraVolumes:") }
    for volume in server.extraVolumes {
      lines += [
        "  - name: \(quoted(volume.name))", "    hostPath: \(quoted(volume.hostPath))",
        "    mountPath: \(quoted(volume.mountPath))", "    readOnly: \(volume.readOnly)",
      ]
      // What is only read must be there already, as a file or a directory.
      if !volume.readOnly { lines.append("    pathType: DirectoryOrCreate") }
    }
    return lines
  }

  /// On a control plane. The API server reloads its certificate by itself.
  func issueCertificate() -> [PlanStep] {
    composeConfiguration() + [
      PlanStep(
        "issue-certificate", "Issue the API server's certificate with the new names",
        .run(Self.issue.command([layout.program("kubeadm"), Self.config, "/etc/kubernetes/pki"])),
        check: .idempotent(because: "each run signs a new certificate with the same authority"), timeLimitSeconds: 120)
    ] + uploadConfiguration()
  }

  func configureAPIServer() -> [PlanStep] {
    let rollback = Rollback(component: "kube-apiserver", files: [Paths.apiServerManifest])
    return composeConfiguration() + [
      saveHandEdits([Paths.apiServerManifest]), rollback.snapshot,
      PlanStep(
        "write-manifest", "Write the API server's manifest",
        .run(Self.writeManifest.command([layout.program("kubeadm"), Self.config, Paths.apiServerManifest])),
        check: .idempotent(because: "the same configuration gives the same manifest"), timeLimitSeconds: 120),
    ]
      + rollback.activate(
        Self.restartAPIServer, [Paths.apiServerManifest] + kubectl([], timeoutSeconds: 5), timeLimitSeconds: 900)
      + [recordChecksums([Paths.apiServerManifest])] + uploadConfiguration()
  }

  /// A volume that is missing would keep the API server from starting.
  func checkVolumes() -> [PlanStep] {
    settings.values.apiServer.extraVolumes.filter(\.readOnly).map { volume in
      PlanStep(
        "check-volume-\(volume.name)", "Check that \(volume.hostPath) exists",
        .require(
          .reading(["test", "-e", volume.hostPath]), code: "VolumeMissing",
          message: "the API server's volume \(volume.name) needs \(volume.hostPath): put it on the host, then retry"),
        timeLimitSeconds: 30)
    }
  }

  private func composeConfiguration() -> [PlanStep] {
    let text = (apiServerSection + ["---"] + initDocument()).joined(separator: "\n") + "\n"
    return checkVolumes() + [
      PlanStep("make-patches", "Create the directory of patches", .directory(path: Paths.patches, mode: 0o755)),
      PlanStep(
        "write-section", "Write the API server's settings",
        .write(FileSpec(path: Self.section, mode: 0o600, text: text))),
      PlanStep(
        "compose-config",
        "Combine them with the rest of the ConfigMap kubeadm-config, and save that in \(Paths.savedEdits)",
        .run(Self.compose.command([Self.section, Self.config, Paths.savedEdits] + kubectl([]))),
        check: .idempotent(because: "it only reads the cluster"), timeLimitSeconds: 120),
    ]
  }

  /// Last, so that joins and upgrades get only settings with which an API server has started.
  private func uploadConfiguration() -> [PlanStep] {
    [
      PlanStep(
        "upload-config", "Write the settings into the ConfigMap kubeadm-config",
        .run(
          Command([layout.program("kubeadm"), "init", "phase", "upload-config", "kubeadm", "--config", Self.config])),
        check: .idempotent(because: "uploading the same again changes nothing"), timeLimitSeconds: 300),
      PlanStep("remove-config", "Remove the configuration", .remove([Self.section, Self.config])),
    ]
  }

  static let compose = Script(
    #"""
    section=$1; config=$2; saved=$3; shift 3
    umask 077
    stored=$("$@" -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}') && test -n "$stored" || exit 1
    copy=$saved/kubeadm-config.$(printf '%s' "$stored" | sha256sum | cut -c 1-12).yaml
    mkdir -p "$saved" && printf '%s\n' "$stored" >"$copy" || exit 1
    { awk '/^[A-Za-z]/ {skip = /^apiServer:/} !skip' "$copy" && cat "$section"; } >"$config"
    """#)

  /// In a directory of its own: the API server is never without a certificate.
  private static let issue = Script(
    #"""
    kubeadm=$1; config=$2; pki=$3
    new=$pki/.new
    rm -rf "$new" && mkdir -m 700 "$new" && ln -s "$pki/ca.crt" "$pki/ca.key" "$new/" || exit 1
    { echo "certificatesDir: $new"; grep -v '^certificatesDir:' "$config"; } >"$new/kubeadm.yaml"
    "$kubeadm" init phase certs apiserver --config "$new/kubeadm.yaml" && sync "$new"/apiserver.* &&
      mv -f "$new/apiserver.key" "$new/apiserver.crt" "$pki/"
    status=$?
    rm -rf "$new"
    exit $status
    """#)

  /// A manifest that stays the same keeps its time, which tells whether the running server has it.
  private static let writeManifest = Script(
    #"""
    kubeadm=$1; config=$2; manifest=$3
    cp -p "$manifest" "$config.before" && "$kubeadm" init phase control-plane apiserver --config "$config" || exit 1
    if cmp -s "$config.before" "$manifest"; then touch -r "$config.before" "$manifest"; fi
    rm -f "$config.before"
    """#)

  /// The logs of a new pod are numbered by restart: the server is given up when it has exited twice.
  private static let restartAPIServer = Rollback.script(
    #"""
    manifest=$1; shift
    api=$*
    logs() {
      find /var/log/pods -maxdepth 1 -name 'kube-system_kube-apiserver-*' -newer "$manifest" -exec find {} -name '*.log' \;
    }
    start() {
      end=$(($(date +%s) + 300)) try=0
      while [ "$(date +%s)" -lt $end ]; do
        try=$((try + 1))
        pid=$(pgrep -nx kube-apiserver) && age=$(ps -o etimes= -p "$pid") || pid=
        if [ -z "$pid" ]; then
          if logs | grep -qv '/[01]\.log$'; then return 1; fi
        elif [ $(($(date +%s) - age)) -ge "$(stat -c %Y "$manifest")" ]; then
          if $api get --raw /readyz >/dev/null 2>&1; then return 0; fi
        elif [ "$try" = 30 ]; then
          # The kubelet leaves the pod alone if only the manifest's layout has changed.
          kill "$pid"
        fi
        sleep 2
      done
      return 1
    }
    reason() {
      logs | xargs -r grep -hE 'Error: |command failed' | cut -d ' ' -f 4- | grep . || echo "it was not ready in time"
    }
    """#)
}
