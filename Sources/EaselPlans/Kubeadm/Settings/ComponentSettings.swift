internal import EaselHostPlan
internal import EaselModel

/// A static pod of the control planes whose flags a definition can set.
struct StaticPod {
  let part: NodeSettings.Part
  let name: String

  static let apiServer = StaticPod(part: .apiServer, name: "kube-apiserver")
  static let controllerManager = StaticPod(part: .controllerManager, name: "kube-controller-manager")
  static let scheduler = StaticPod(part: .scheduler, name: "kube-scheduler")
  static let etcd = StaticPod(part: .etcd, name: "etcd")
  static let all = [apiServer, controllerManager, scheduler, etcd]

  var manifest: String { "\(Paths.manifests)/\(name).yaml" }
  /// The phase of `kubeadm init` that writes the manifest.
  fileprivate var phase: [String] {
    part == .etcd ? ["etcd", "local"] : ["control-plane", String(name.dropFirst("kube-".count))]
  }
}

/// The cluster's settings for the static pods. Each has a section in kubeadm's ConfigMap, from which joins and upgrades take them. A
/// change replaces that section and keeps the others.
extension KubeadmPlan {
  private static let section = "\(Paths.run)/api-server.yaml"
  static let composedConfig = "\(Paths.run)/kubeadm-settings.yaml"

  /// Those whose section differs from kubeadm's default.
  var configuredPods: [StaticPod] { StaticPod.all.filter { section(of: $0).count > ($0.part == .etcd ? 3 : 1) } }

  func section(of pod: StaticPod) -> [String] {
    var component = settings.component(pod.part)
    func quoted(_ text: String) -> String { JSON.string(text).text }
    var (lines, indent) = (["\(pod.part.rawValue):"], "  ")
    switch pod.part {
    case .apiServer:
      if !rules.hasTimeouts { lines.append("  timeoutForControlPlane: 10m0s") }
      let names = (isAdopted ? [] : [endpointHost, "127.0.0.1"]) + settings.certificateNames.map(quoted)
      lines += ["  certSANs:"] + names.map { "  - \($0)" }
    // The site's store assigns the pod networks; the controller must not assign others.
    case .controllerManager where context.networkLayer == nil: component.extraArgs["allocate-node-cidrs"] = "false"
    case .etcd: (lines, indent) = (lines + ["  local:", "    dataDir: /var/lib/etcd"], "    ")
    default: break
    }
    if !component.extraArgs.isEmpty {
      // The kubelet expands $(NAME) in a container's command, and reads $$ as $.
      let flags = component.extraArgs.sorted(by: <).map { name, value in
        (name, value.unicodeScalars.map { $0 == "$" ? "$$" : String($0) }.joined())
      }
      lines += ["\(indent)extraArgs:"] + extraArguments(flags, indent: indent)
    }
    if !component.extraVolumes.isEmpty { lines.append("  extraVolumes:") }
    for volume in component.extraVolumes {
      lines += [
        "  - name: \(quoted(volume.name))", "    hostPath: \(quoted(volume.hostPath))",
        "    mountPath: \(quoted(volume.mountPath))",
        "    readOnly: \(volume.readOnly)",
      ]
      // What is only read must be there already, as a file or a directory.
      if let type = volume.pathType ?? (volume.readOnly ? nil : "DirectoryOrCreate"), !type.isEmpty {
        lines.append("    pathType: \(type)")
      }
    }
    return lines
  }

  /// On a control plane. The API server reloads its certificate by itself.
  func issueCertificate() -> [PlanStep] {
    composeConfiguration([.apiServer]) + [
      PlanStep(
        "issue-certificate", "Issue the API server's certificate with the new names",
        .run(
          Self.issue.command([layout.program("kubeadm"), Self.composedConfig, "/etc/kubernetes/pki"]).writing(
            ["crt", "key"].map { "/etc/kubernetes/pki/apiserver.\($0)" })),
        check: .idempotent(because: "each run signs a new certificate with the same authority"), timeLimitSeconds: 120)
    ] + uploadConfiguration()
  }

  func configure(_ pod: StaticPod) -> [PlanStep] {
    let rollback = Rollback(component: pod.name, files: [pod.manifest])
    let membersAreHealthy = PlanStep(
      "wait-for-etcd", "Wait until every member of etcd is healthy",
      .wait(.reading(layout.etcdctl(["endpoint", "health", "--cluster"])), everySeconds: 1), timeLimitSeconds: 300)
    let preparation = (pod.part == .etcd ? quorumCheck(unless: .none) : []) + composeConfiguration([pod])
    return preparation + checkPatches(of: pod) + [
      evictionThresholdCheck(), saveHandEdits([pod.manifest]), rollback.snapshot,
      PlanStep(
        "write-manifest", "Write the manifest of \(pod.name)",
        .run(
          Self.writeManifest.command([layout.program("kubeadm"), Self.composedConfig, pod.manifest] + pod.phase)
            .writing([pod.manifest])),
        check: .idempotent(because: "the same configuration gives the same manifest"), timeLimitSeconds: 120),
    ] + rollback.activate(Self.restartPod, [pod.manifest, pod.name] + readiness(of: pod), timeLimitSeconds: 900)
      + (pod.part == .etcd ? [membersAreHealthy, waitForAPI] : []) + [recordChecksums([pod.manifest])]
      + uploadConfiguration()
  }

  /// A backup has the ConfigMap of its time, by which the next join or upgrade would drop later flags, such as that for encryption.
  func uploadSettings() -> [PlanStep] {
    let pods = StaticPod.all.filter { settings.component($0.part) != Cluster.Settings.APIServer() }
    return pods.isEmpty ? [] : composeConfiguration(pods) + uploadConfiguration()
  }

  private func readiness(of pod: StaticPod) -> [String] {
    switch pod.part {
    case .apiServer: kubectl(["get", "--raw", "/readyz"], timeoutSeconds: 5)
    case .etcd: layout.etcdctl(["endpoint", "health"], commandTimeoutSeconds: 5)
    default: anonymousKubectl("127.0.0.1:\(pod.part == .scheduler ? 10259 : 10257)", ["get", "--raw", "/healthz"])
    }
  }

  /// A volume that is missing would keep the API server from starting.
  func checkVolumes() -> [PlanStep] {
    settings.values.apiServer.extraVolumes.filter { volume in
      volume.readOnly
        && !settings.files(for: .controlPlane).contains { ($0.path + "/").hasPrefix(volume.hostPath + "/") }
    }.map { volume in
      PlanStep(
        "check-volume-\(volume.name)", "Check that \(volume.hostPath) exists",
        .require(
          .reading(["test", "-e", volume.hostPath]), code: "VolumeMissing",
          message: "the API server's volume \(volume.name) needs \(volume.hostPath): put it on the host, then retry"),
        timeLimitSeconds: 30)
    }
  }

  var clusterHeader: [String] { ["apiVersion: \(rules.apiVersion)", "kind: ClusterConfiguration"] }

  /// - Parameter documents: further ones, each with its separator.
  func composeConfiguration(_ pods: [StaticPod], adding documents: [String] = []) -> [PlanStep] {
    let text = (pods.flatMap(section) + ["---"] + initDocument() + documents).joined(separator: "\n") + "\n"
    if isAdopted {
      let header = clusterHeader.map { $0 + "\n" }.joined()
      return checkVolumes() + [
        makePatchDirectory,
        PlanStep(
          "write-section", "Write the settings",
          .write(FileSpec(path: Self.composedConfig, mode: 0o600, text: header + text))),
        completeConfiguration(Self.composedConfig, of: pods),
      ]
    }
    let replaced = pods.map(\.part.rawValue).joined(separator: "|")
    return checkVolumes() + [
      makePatchDirectory,
      PlanStep(
        "write-section", "Write the settings",
        .write(FileSpec(path: Self.section, mode: 0o600, text: text))),
      PlanStep(
        "compose-config",
        "Combine them with the rest of the ConfigMap kubeadm-config, and save that in \(Paths.savedEdits)",
        .run(Self.compose.command([Self.section, Self.composedConfig, Paths.savedEdits, replaced] + kubectl([]))),
        check: .idempotent(because: "it only reads the cluster"), timeLimitSeconds: 120),
    ]
  }

  /// Last, so that joins and upgrades get only settings with which a component has started.
  func uploadConfiguration() -> [PlanStep] {
    [
      PlanStep(
        "upload-config", "Write the settings into the ConfigMap kubeadm-config",
        .run(
          Command(
            Self.attributed([
              layout.program("kubeadm"), "init", "phase", "upload-config", "kubeadm", "--config", Self.composedConfig,
            ]))),
        check: .idempotent(because: "uploading the same again changes nothing"), timeLimitSeconds: 300),
      PlanStep("remove-config", "Remove the configuration", .remove([Self.section, Self.composedConfig])),
    ]
  }

  static let compose = Script(
    #"""
    section=$1; config=$2; saved=$3; replaced=$4; shift 4
    umask 077
    stored=$("$@" -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}') && test -n "$stored" || exit 1
    copy=$saved/kubeadm-config.$(printf '%s' "$stored" | sha256sum | cut -c 1-12).yaml
    mkdir -p "$saved" && printf '%s\n' "$stored" >"$copy" || exit 1
    { awk -v replaced="$replaced" '/^[A-Za-z]/ {skip = $0 ~ "^(" replaced "):"} !skip' "$copy" && cat "$section"; } >"$config"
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
    cp -p "$manifest" "$config.before" && "$kubeadm" init phase "$4" "$5" --config "$config" || exit 1
    if cmp -s "$config.before" "$manifest"; then touch -r "$config.before" "$manifest"; fi
    rm -f "$config.before"
    """#)

  /// The logs of a new pod are numbered by restart: the component is given up when it has exited twice.
  private static let restartPod = Rollback.script(
    #"""
    \#(APIServerWatchdog.start)
    manifest=$1; name=$2; shift 2
    is_ready=$*
    # The kernel keeps 15 characters of a name.
    process=$(echo "$name" | cut -c 1-15)
    logs() {
      find /var/log/pods -maxdepth 1 -name "kube-system_$name-*" -newer "$manifest" -exec find {} -name '*.log' \;
    }
    start() {
      end=$(($(date +%s) + 300)) try=0
      while [ "$(date +%s)" -lt $end ]; do
        try=$((try + 1))
        pid=$(pgrep -nx "$process") && age=$(ps -o etimes= -p "$pid") || pid=
        if [ -z "$pid" ]; then
          if logs | grep -qv '/[01]\.log$'; then return 1; fi
        elif [ $(($(date +%s) - age)) -ge "$(stat -c %Y "$manifest")" ]; then
          if $is_ready >/dev/null 2>&1; then return 0; fi
        elif [ "$try" = 30 ]; then
          # The kubelet leaves the pod alone if only the manifest's layout has changed.
          kill "$pid"
        fi
        sleep 2
      done
      return 1
    }
    reason() {
      logs | xargs -r grep -hE 'Error: |command failed|flag provided|invalid value|"level":"fatal"' | cut -d ' ' -f 4- | grep . || echo "it was not ready in time"
    }
    """#)
}
