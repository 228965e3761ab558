package import EaselModel

extension TaskVerb {
  /// Renew the certificates and credentials that kubeadm made on a control-plane host, and restart what uses them.
  package static let renewCertificates = TaskVerb("renew-certificates")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let renewCertificates = TaskDefinition(
    .renewCertificates, words: "renew the certificates of", impact: .servicesRestart, timeLimitSeconds: 900,
    simulation: Simulation((20, 10), parts: ["renew the certificates", "restart the static pods", "wait for the API"]),
    plan: Plan(
      title: { "renew the certificates of \($0.here)" }, steps: { $0.renewCertificates() + $0.restartVirtualIP() }),
    read: { try $0.keepKubeconfig() },
    pause: { item, planes in
      planes == 1 ? (30, "the API is unavailable for about 30 s while the static pods of \(item) restart") : nil
    })
}
