package import EaselModel

extension TaskVerb {
  /// Let a worker's kubelet get new certificates.
  package static let renewKubeletCertificate = TaskVerb("renew-kubelet-certificate")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let renewKubeletCertificate = TaskDefinition(
    .renewKubeletCertificate, words: "renew the certificates of", impact: .servicesRestart, timeLimitSeconds: 480,
    simulation: Simulation((5, 3)),
    plan: Plan(title: { "renew the certificates of \($0.here)" }, steps: { $0.renewKubeletCertificate() }),
    failed: { failure, site in site.forgetJoinSecrets(after: failure) })
}
