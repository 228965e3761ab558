internal import EaselHostPlan
internal import EaselModel

/// Renews the certificates of a member, also after they have expired. The certificate authorities are kept: they are valid for ten
/// years.
extension KubeadmPlan {
  private static let kubeletPKI = "/var/lib/kubelet/pki"

  func renewCertificates() -> [PlanStep] {
    issueCertificates() + stopControlPlane() + [removeServingCertificate, startKubelet, waitForAPI, keepKubeconfig]
  }

  /// Needs neither the API nor a running kubelet, which exits at its start if its own certificate has expired.
  func issueCertificates() -> [PlanStep] {
    let kubeadm = layout.program("kubeadm")
    let renewed = "each run signs new certificates with the same authorities"
    return [
      writeMintConfiguration,
      PlanStep(
        "renew", "Renew the certificates and kubeconfig files",
        .run(Command([kubeadm, "certs", "renew", "all", "--config", Paths.mintConfig]).writing(renewedFiles)),
        check: .idempotent(because: renewed),
        timeLimitSeconds: 120),
      PlanStep(
        "issue-kubelet", "Issue the kubelet's client certificate",
        .run(
          Self.issueKubeletCertificate.command(
            [kubeadm] + rules.kubeconfigCommand + [
              "user", "--config", Paths.mintConfig, "--org", "system:nodes", "--client-name",
              "system:node:\(member.nodeName)",
            ]
          ).writing([Self.kubeletPKI])), check: .idempotent(because: renewed), timeLimitSeconds: 120),
    ]
  }

  /// A worker has no authority's key: its kubelet asks the cluster for a certificate with a join token, as when it joined.
  func renewKubeletCertificate() -> [PlanStep] {
    var bootstrap = Self.bootstrapKubelet.command(["https://\(context.endpoint)"])
    bootstrap.inputSecret = SecretName.joinToken
    return [startContainerd, removeServingCertificate] + hosts() + [
      PlanStep(
        "bootstrap-kubelet", "Let the kubelet request a new client certificate",
        .run(bootstrap.writing([Paths.kubeletConfig, Self.kubeletPKI, MemberDeclaration.bootLink("kubelet.service")])),
        check: .idempotent(because: "each run gets a new certificate, or keeps the old one"), timeLimitSeconds: 300)
    ]
  }

  var writeMintConfiguration: PlanStep {
    PlanStep(
      "write-config", "Write the kubeadm configuration",
      .write(FileSpec(path: Paths.mintConfig, mode: 0o600, text: mintConfiguration)))
  }

  var removeServingCertificate: PlanStep {
    PlanStep(
      "remove-serving-certificate", "Remove the kubelet's serving certificate, so that it creates a new one",
      .remove(["\(Self.kubeletPKI)/kubelet.crt", "\(Self.kubeletPKI)/kubelet.key"]))
  }

  /// The kubelet reads certificate and key from one file, through a link that it replaces when it rotates them.
  private static let issueKubeletCertificate = Script(
    #"""
    umask 077
    config=$("$@") || exit 1
    file=\#(kubeletPKI)/kubelet-client-$(date +%Y-%m-%d-%H-%M-%S).pem
    for part in certificate key; do echo "$config" | sed -n "s/^ *client-$part-data: //p" | base64 -d || exit 1; done >"$file"
    grep -q 'PRIVATE KEY' "$file" && sync "$file" && ln -sf "$file" \#(kubeletPKI)/kubelet-client-current.pem
    """#)

  /// Without its kubeconfig and certificate, the kubelet uses the bootstrap kubeconfig. They are put back if it gets no new ones.
  private static let bootstrapKubelet = Script(
    #"""
    umask 077
    token=$(sed -n 's/^token: "\([^"]*\)".*/\1/p')
    bootstrap=/etc/kubernetes/bootstrap-kubelet.conf
    current=\#(kubeletPKI)/kubelet-client-current.pem
    cat >$bootstrap <<END || exit 1
    {"apiVersion": "v1", "kind": "Config", "current-context": "bootstrap",
     "clusters": [{"name": "cluster", "cluster": {"server": "$1", "certificate-authority": "/etc/kubernetes/pki/ca.crt"}}],
     "users": [{"name": "bootstrap", "user": {"token": "$token"}}],
     "contexts": [{"name": "bootstrap", "context": {"cluster": "cluster", "user": "bootstrap"}}]}
    END
    systemctl stop kubelet.service
    for file in \#(Paths.kubeletConfig) $current; do test ! -e $file || mv -f $file $file.old; done
    systemctl enable --now kubelet.service
    for try in $(seq 400); do
      if [ -e $current ]; then exec rm -f $bootstrap $current.old \#(Paths.kubeletConfig).old; fi
      sleep 0.5
    done
    rm -f $bootstrap
    for file in \#(Paths.kubeletConfig) $current; do mv -f $file.old $file; done
    systemctl restart kubelet.service
    echo "the cluster has issued no certificate: check its controller manager" >&2
    exit 1
    """#)
}
