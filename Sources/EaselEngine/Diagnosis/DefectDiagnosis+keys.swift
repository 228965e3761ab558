internal import EaselModel
internal import EaselPlans

/// The findings about keys that all control planes must have alike.
extension DefectDiagnosis {
  var keyFindings: [Finding] {
    let differences = observed.defects(.keysDiffer)
    // A renewal gives the key to one control plane after another.
    guard cluster.status.operation.flatMap({ site.operations.first(named: $0) })?.spec.verb != .renewKeys else {
      return differences.filter { $0.subject != NodeSettings.encryptionFile }.map(keys)
    }
    return differences.isEmpty ? [unfinishedRenewal].compactMap(\.self) : differences.map(keys)
  }

  private var unfinishedRenewal: Finding? {
    cluster.status.pendingKey.map { key in
      Finding(
        cause: .renewalUnfinished, summary: "the renewal of the key for Secrets was not finished",
        evidence: ["all Secrets can be read, but not all are stored with \(key)"],
        remedies: [
          Remedy(.renewKeys, on: cluster.name, "stores all of them with a new key"),
          Remedy(diagnose: cluster.name, "a renewal needs healthy control planes: repair them first"),
        ])
    }
  }

  private func keys(_ defect: Defect) -> Finding {
    let renewal = Remedy(.renewKeys, on: cluster.name, "if a renewal was aborted: gives all of them the same keys")
    return Finding(
      cause: .keysDiffer, summary: "\(defect.shortSubject) differs between the control planes",
      evidence: [defect.text, "what one of them encrypts or signs, another may be unable to read"],
      remedies: (defect.subject == NodeSettings.encryptionFile ? [renewal] : []) + [
        Remedy(
          diagnose: cluster.name,
          "first give each control plane all keys that are in use, and restart its API server; then check again")
      ])
  }
}
