internal import EaselHostPlan
internal import EaselModel

/// Configures a member for the address that its host has now.
extension KubeadmPlan {
  private static let kubeletFlags = "/var/lib/kubelet/kubeadm-flags.env"

  /// A control plane stays stopped, because its etcd must join again. The kubelet's flags are changed last: they tell the old address.
  func changeAddress() -> [PlanStep] {
    let isChanged = Script(#"grep -qE -e "--node-ip=$1([^0-9]|\$)" "$2""#).check([member.address, Self.kubeletFlags])
    var steps = [
      PlanStep(
        "check-address", "Check that the host has the address",
        .require(
          Script(#"ip -o -4 address show | grep -qF " inet $1/""#).reading([member.address]), code: "AddressMissing",
          message:
            "no interface of \(member.nodeName) has the address \(member.address): configure it there, then retry"))
    ]
    steps += isControlPlane ? stopControlPlane() : [stopKubelet]
    if isControlPlane {
      steps += [
        writeMintConfiguration,
        PlanStep(
          "issue-certificates", "Issue the certificates of the API server and etcd for the address",
          .run(Self.reissue.command([layout.program("kubeadm"), Paths.mintConfig]).writing(Self.reissued)),
          check: isChanged,
          timeLimitSeconds: 120),
      ]
    }
    steps += [
      removeServingCertificate,
      PlanStep(
        "replace-address", "Replace the address in manifests, kubeconfig files and the kubelet's flags",
        .run(
          Self.replaceAddress.command([member.address, Self.kubeletFlags]).editing([
            "/etc/kubernetes", Paths.kubeadmConfig, Paths.checksums, Self.kubeletFlags,
          ])), check: isChanged),
    ]
    return steps + hosts() + (isControlPlane ? [] : [startKubelet])
  }

  private static let reissued: [String] = ["apiserver", "etcd/server", "etcd/peer"].flatMap { name in
    ["crt", "key", "crt.old", "key.old"].map { "/etc/kubernetes/pki/\(name).\($0)" }
  }

  private static let reissue = Script(
    #"""
    cd /etc/kubernetes/pki || exit 1
    for name in apiserver etcd/server etcd/peer; do
      for file in $name.crt $name.key; do test ! -e $file || mv -f $file $file.old || exit 1; done
      "$1" init phase certs "$(echo $name | tr / -)" --config "$2" || exit 1
    done
    """#)

  static let replaceAddress = Script(
    HandEdits.editFunction + #"""
      old=$(sed -n 's/.*--node-ip=\([0-9.]*\).*/\1/p' "$2" | sed 's/\./\\./g')
      test -n "$old" || { echo "$2 has no --node-ip" >&2; exit 1; }
      for file in /etc/kubernetes/manifests/*.yaml /etc/kubernetes/*.conf /etc/easel/kubeadm.yaml "$2"; do
        test ! -e "$file" || edit "$file" "s/\\b$old\\b/$1/g" || exit 1
      done
      """#)
}
