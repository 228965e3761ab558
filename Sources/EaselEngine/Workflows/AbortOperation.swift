internal import EaselModel

extension Workflow {
  /// What an abort does after the running tasks have ended. What has joined stays; what never joined is cleaned; the spec becomes
  /// what stands. A cluster whose first control plane never came up does not stand: it is forgotten once its hosts are clean.
  static let abort = Workflow(
    Operation.Verb("abort"),
    steps: [
      .finishRunning,
      .forgetUnadopted,
      .discardVolumes,
      .abortRestoreCordons,
      .cleanUnjoined,
      .settleSpec,
      .restoreSettings,
      .restoreDNS,
    ])

  /// What an abort does to an operation about a host.
  static let abortOnHost = Workflow(Operation.Verb("abort"), steps: [.finishRunning, .forgetUnreached])
}
