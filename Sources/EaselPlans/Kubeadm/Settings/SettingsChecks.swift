internal import EaselHostPlan
internal import EaselModel

/// People also write kubeadm's ConfigMap, and in an adopted cluster its patches and the kubelet's variables. These steps fail where
/// one of those would take the place of a setting of the definition.
extension KubeadmPlan {
  /// On a control plane, before kubeadm writes manifests from its ConfigMap.
  func checkStoredSettings() -> [PlanStep] {
    guard isControlPlane else { return [] }
    let text = (clusterHeader + StaticPod.all.flatMap(section)).joined(separator: "\n") + "\n"
    return [
      require(
        "stored-settings", "Check that the ConfigMap kubeadm-config has the definition's settings",
        Self.findsNothing.reading(MemberVerb.checkConfig.command([text])), "SettingsRejected",
        "kubeadm would drop settings of the definition: its ConfigMap kubeadm-config lacks them, or cannot be read. "
          + "Mend that and retry, or abort and run easel repair cluster \(context.clusterName) --item kubeadm-config")
    ]
  }

  /// After `composeConfiguration`.
  func checkPatches(of pod: StaticPod) -> [PlanStep] {
    guard isAdopted else { return [] }
    return [
      require(
        "patches", "Check that no patch overrides a flag of \(pod.name)",
        .reading(MemberVerb.checkPatches.command([member.nodeName, Self.composedConfig, pod.part.rawValue])),
        "SettingsRejected",
        "a patch in \(Paths.patches) would override the setting. Take the flag out of it on each control plane, then retry"
      )
    ]
  }

  func checkKubeletFlags() -> [PlanStep] {
    let flags = settings.values.kubelet.extraArgs.sorted(by: <).map { "--\($0)=\($1)" }
    guard isAdopted, !flags.isEmpty else { return [] }
    return [
      require(
        "kubelet-flags", "Check that no variable overrides a flag of the kubelet", Self.keepsFlags.reading(flags),
        "SettingsRejected",
        "KUBELET_EXTRA_ARGS would override the setting. Take the flag out of /etc/default/kubelet on each host, then retry"
      )
    ]
  }

  /// A cluster that was forgotten still runs with Easel's files, which the next management writes anew.
  var checkEarlierSettings: PlanStep {
    let files = [Paths.kubeletSettingsDropIn, settings.values.dns.upstreams.isEmpty ? Paths.upstreams : ""]
    return require(
      "earlier-settings", "Check that Easel's earlier files have no other settings",
      Self.hasNoOtherSettings.reading(files + settings.values.kubelet.extraArgs.keys.sorted()), "SettingsRejected",
      "this host would lose a setting that Easel wrote earlier. Give it as a flag in KUBELET_EXTRA_ARGS in "
        + "/etc/default/kubelet, restart the kubelet, abort, and manage the cluster again")
  }

  /// With Easel's drop-in, a file of name servers that must not exist, and the names of the definition's flags.
  static let hasNoOtherSettings = Script(
    #"""
    unit=$1; upstreams=$2; shift 2
    test ! -e "$upstreams" || { echo "the name servers in $upstreams (move that file, and name it in --resolv-conf)" >&2; exit 1; }
    for name in $(grep -soE '"--[^="]+' "$unit" | cut -c 4-); do
      if grep -qsE -e "^[^#]*--$name[= ]" /etc/default/kubelet /etc/sysconfig/kubelet; then continue; fi
      case " $* " in *" $name "*) ;; *) echo "--$name in $unit" >&2; exit 1 ;; esac
    done
    """#)

  /// An earlier agent finds nothing: it does not know the command (status 2), or has no link (127).
  static let findsNothing = Script(
    #"""
    found=$("$@" 2>&1)
    case $?:$found in 0: | 2:* | 127:*) exit 0 ;; esac
    echo "$found" | paste -sd ';' >&2; exit 1
    """#)

  /// The last value on a command line counts.
  private static let keepsFlags = Script(
    #"""
    given=$({ systemctl show -p Environment --value kubelet.service; grep -hsv '^ *#' /etc/default/kubelet /etc/sysconfig/kubelet; } | tr -d "\"'")
    for flag; do
      last=$(printf '%s\n' "$given" | grep -oe "${flag%%=*}=[^[:space:]]*" | tail -n 1)
      test "${last:-$flag}" = "$flag" || { echo "${flag%%=*}" >&2; exit 1; }
    done
    """#)
}
