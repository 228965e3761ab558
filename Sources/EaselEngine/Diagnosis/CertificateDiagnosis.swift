internal import EaselModel

/// The certificates that have expired, or soon will.
struct CertificateDiagnosis {
  private typealias Certificate = ClusterObservation.Certificate

  let cluster: Cluster
  let now: Timestamp

  private var certificates: [Certificate] {
    (cluster.status.observed?.certificates ?? []).sorted { $0.expiresAt < $1.expiresAt }
  }

  /// - Parameter hosts: gives the names of the hosts of some nodes.
  func expired(hosts: (Set<String>) -> [String]) -> Finding? {
    let expired = cluster.status.observed?.certificates.filter { $0.expiresAt <= now } ?? []
    guard !expired.isEmpty, let first = certificates.first else { return nil }
    let byNode = Dictionary(grouping: expired, by: \.node).sorted { $0.key < $1.key }
    return Finding(
      cause: .certificatesExpired, severity: .critical,
      summary: "certificates have expired on \(byNode.count == 1 ? first.node : "\(byNode.count) nodes")",
      evidence: byNode.prefix(7).map { node, list in
        "\(node): \(list.map(\.name).joined(separator: ", ")); since \(list.map(\.expiresAt).min() ?? first.expiresAt)"
      },
      hosts: hosts(Set(byNode.map(\.key))), since: first.expiresAt,
      remedies: expired.contains(where: \.isAuthority)
        ? [newCluster("a certificate authority has expired, which Easel cannot renew")]
        : renewals(of: expired, "issues new ones for control planes and kubelets"))
  }

  var expiring: [Finding] {
    let due = certificates.filter {
      (0..<($0.isAuthority ? 180 * 86_400 : Cluster.renewalSeconds.urgent)).contains($0.expiresAt.seconds(since: now))
    }
    guard let first = due.first else { return [] }
    return [
      Finding(
        cause: .certificatesExpiring, summary: "certificates expire soon",
        evidence: ["\(first.name) on \(first.node) expires at \(first.expiresAt)"],
        remedies: first.isAuthority
          ? [newCluster("Easel cannot renew a certificate authority")] : renewals(of: due, "issues new ones"))
    ]
  }

  private func newCluster(_ reason: String) -> Remedy {
    Remedy(easel: "create cluster NAME", "\(reason): move the workloads to a new cluster")
  }

  /// `kubeadm certs renew` leaves out kubelet.conf.
  private func renewals(of due: [Certificate], _ effect: Advice) -> [Remedy] {
    guard cluster.isWatched else { return [Remedy(.renewCertificates, on: cluster.name, effect)] }
    let listed = due.first { $0.name != "kubelet.conf" }.map { certificate in
      Remedy(
        shell: "ssh \(certificate.node) sudo kubeadm certs renew all",
        "Easel only watches this cluster: do that on each control plane, restart its static pods, then run: \(easel: "adopt cluster \(cluster.name)")"
      )
    }
    let ofKubelet = due.first { $0.name == "kubelet.conf" }.map { certificate in
      Remedy(
        shell: "sudo kubeadm kubeconfig user --org system:nodes --client-name system:node:\(certificate.node)",
        "Easel only watches this cluster: run that on a control plane, save its output as /etc/kubernetes/kubelet.conf on \(certificate.node), and restart that kubelet"
      )
    }
    return [listed, ofKubelet].compactMap(\.self)
  }
}

extension DefectDiagnosis {
  /// Easel's renewal is the second remedy, as the site does not start it for this.
  func oldCertificate(_ defect: ClusterObservation.Defect) -> Finding {
    let host = machine(with: defect)?.host?.name ?? ""
    return Finding(
      cause: .certificatesExpiring, summary: "\(defect.subject) on \(host) still uses its old certificate",
      evidence: [defect.text, "it stops working when the old one expires"], hosts: [host],
      remedies: [
        Remedy(shell: "ssh \(host) sudo pkill -f '^\(defect.subject)'", "the kubelet then starts it again"),
        Remedy(.renewCertificates, on: cluster.name, "issues new ones, and restarts the control planes in turn"),
      ])
  }
}
