internal import EaselHostPlan
internal import EaselModel

/// The cluster's settings for the kubelet, and the name servers that it gives to CoreDNS.
///
/// Fields of its configuration are a patch on each host, which kubeadm applies in init, join and upgrade. The cluster's ConfigMap
/// stays as kubeadm made it, so a field that leaves the definition returns to its default.
extension KubeadmPlan {
  /// Restarts nothing; systemd must reload its units afterwards.
  func writeKubeletSettings() -> [PlanStep] {
    let upstreams = settings.values.dns.upstreams.map { "nameserver \($0)\n" }.joined()
    return [
      .file("upstreams", "the upstream name servers", at: Paths.upstreams, text: upstreams.isEmpty ? nil : upstreams),
      .file(
        "resolver-script", "the script that chooses the pods' resolver", at: Paths.resolverScript,
        text: Self.chooseResolver.text),
      .file("kubelet-flags", "the kubelet's flags", at: Paths.kubeletSettingsDropIn, text: kubeletSettingsDropIn),
    ]
  }

  var kubeletSettingsPatch: PlanStep {
    let config = settings.kubeletConfig
    return .file(
      "kubelet-config", "the cluster's kubelet settings", at: Paths.kubeletSettingsPatch,
      text: config.isEmpty ? nil : JSON.object(config).text + "\n")
  }

  /// On a member. Containers keep running while the kubelet restarts.
  func configureKubelet(_ input: SettingsInput) -> [PlanStep] {
    let rollback = Rollback(
      component: "kubelet",
      files: [Paths.kubeletConfiguration, Paths.kubeletSettingsPatch, Paths.kubeletSettingsDropIn, Paths.upstreams])
    var steps = checkKubeletFlags() + [rollback.snapshot] + writeKubeletSettings()
    let rewrites = input.parts.contains(.kubelet) && rules.hasKubeletPatch
    if rewrites {
      steps += [saveHandEdits([Paths.kubeletConfiguration])] + kubeletPatch()
      steps.append(
        PlanStep(
          "write-kubelet-config-file", "Write \(Paths.kubeletConfiguration)",
          .run(
            Command([
              layout.program("kubeadm"), "upgrade", "node", "phase", "kubelet-config", "--patches", Paths.patches,
            ]).writing(Self.kubeletFiles)),
          check: .idempotent(because: "the same ConfigMap and patches give the same file"), timeLimitSeconds: 180))
    }
    return steps + rollback.activate(Self.restartKubelet, timeLimitSeconds: 400)
      + (rewrites ? [recordChecksums([Paths.kubeletConfiguration])] : [])
  }

  /// After init or join: the kubelet starts in spite of a misspelt field.
  func checkKubeletSettings() -> [PlanStep] {
    guard !settings.kubeletConfig.isEmpty else { return [] }
    return [
      PlanStep(
        "check-kubelet-settings", "Check that the kubelet knows the fields of its settings",
        .require(
          Script(Self.unknownFields + "! unknown_fields >&2").reading(), code: "SettingsRejected",
          message:
            "the kubelet does not know a field of spec.settings.kubelet.config. Abort the operation, then correct it"))
    ]
  }

  /// A pod keeps the name servers that it was started with.
  func restartDNS() -> [PlanStep] {
    let deployment = ["-n", "kube-system", "get", "deployment", "coredns", "--ignore-not-found", "-o", "name"]
    let isAbsent = Script.printsNothing.check(kubectl(deployment))
    return [
      PlanStep(
        "restart-dns", "Replace the pods of CoreDNS, one after another",
        .run(Command(kubectl(["-n", "kube-system", "rollout", "restart", "deployment/coredns"]))), check: isAbsent),
      PlanStep(
        "wait-for-dns", "Wait until they are ready",
        .wait(
          .reading(kubectl(["-n", "kube-system", "rollout", "status", "deployment/coredns", "--timeout=20s"])),
          everySeconds: 2),
        check: isAbsent, timeLimitSeconds: 300),
    ]
  }

  // MARK: - Texts

  private static let resolverDirectory = "/run/easel-resolver"

  /// /etc/default/kubelet stays the operator's, and has the last word.
  var kubeletSettingsDropIn: String {
    let flags = settings.values.kubelet.extraArgs.sorted(by: <).map { Self.unitWord("--\($0)=\($1)") }
    let words =
      [
        layout.program("kubelet"),
        "$KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_RESOLVER_ARGS",
      ]
      + flags + ["$KUBELET_EXTRA_ARGS"]
    return """
      # Written by easel.
      [Service]
      ExecStartPre=-/bin/sh \(Paths.resolverScript) \(Self.resolverDirectory) \(Paths.upstreams) /var/lib/kubelet /etc/resolv.conf
      EnvironmentFile=-\(Self.resolverDirectory)/environment
      ExecStart=
      ExecStart=\(words.joined(separator: " "))

      """
  }

  /// One argument in a unit's command line, without specifiers or variables (systemd.service(5), "Command lines").
  static func unitWord(_ text: String) -> String {
    let escaped = text.unicodeScalars.map { scalar in
      switch scalar {
      case "\\", "\"": "\\\(scalar)"
      case "%", "$": "\(scalar)\(scalar)"
      default: "\(scalar)"
      }
    }
    return "\"\(escaped.joined())\""
  }

  /// Runs before each start of the kubelet.
  static let chooseResolver = Script(
    #"""
    #!/bin/sh
    # Chooses the name servers that CoreDNS forwards to. Written by easel.
    out=$1; upstreams=$2; kubelet=$3; standard=$4
    mkdir -p "$out" && : >"$out/environment" || exit 1
    if [ -e "$upstreams" ]; then echo "KUBELET_RESOLVER_ARGS=--resolv-conf=$upstreams" >"$out/environment"; exit; fi
    file=$(sed -n 's/^resolvConf: *\(\/.*\)$/\1/p' "$kubelet/config.yaml")
    if grep -qsE '^[[:space:]]*nameserver[[:space:]]+[0-9a-fA-F:]' "${file:-$standard}"; then exit 0; fi
    # The cluster's configuration names the first control plane's file, which this host may not have.
    if grep -sE '^[[:space:]]*nameserver[[:space:]]+[0-9a-fA-F:]' "$standard" | grep -qvE '[[:space:]](127\.|::1$)'; then
      echo "KUBELET_RESOLVER_ARGS=--resolv-conf=$standard" >"$out/environment"; exit
    fi
    # CoreDNS does not start without a name server. The node refuses its queries at once, so only outside names fail.
    address=$(sed -n 's/.*--node-ip=\([0-9.]*\).*/\1/p' "$kubelet/kubeadm-flags.env")
    test -n "$address" && echo "nameserver $address" >"$out/resolv.conf" &&
      echo "KUBELET_RESOLVER_ARGS=--resolv-conf=$out/resolv.conf" >"$out/environment"

    """#)

  private static let unknownFields = #"""
    unknown_fields() {
      journalctl -q --no-pager -o cat "_SYSTEMD_INVOCATION_ID=$(systemctl show -p InvocationID --value kubelet.service)" |
        grep -m 1 -oE 'strict decoding error: unknown field.*'
    }

    """#

  /// It can still exit for some seconds after it has begun to listen.
  private static let restartKubelet = Rollback.script(
    unknownFields + #"""
      main_pid() { systemctl show -p MainPID --value kubelet.service; }
      start() {
        since=$(date +%s)
        systemctl daemon-reload && systemctl restart kubelet.service || return 1
        pid=$(main_pid) good=0
        for try in $(seq 120); do
          sleep 1
          test "$pid" != 0 && test "$(main_pid)" = "$pid" || return 1
          if [ -n "$(ss -Hltn 'sport = :10250')" ]; then good=$((good + 1)); fi
          if [ $good = 5 ]; then ! unknown_fields >/dev/null; return; fi
        done
        return 1
      }
      reason() {
        unknown_fields || journalctl -q --no-pager -o cat -u kubelet.service --since "@$since" | grep -E 'command failed|^Error|^F[0-9]|Failed to start'
      }
      """#)
}
