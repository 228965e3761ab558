internal import EaselModel
internal import EaselPlans

extension Finding {
  /// What differs from the baseline of a machine, or from that of the cluster; nil for nothing.
  init?(drift: [Defect], on machine: Machine?, of cluster: Cluster) {
    guard !drift.isEmpty else { return nil }
    let kinds = Set(drift.map(\.kind))
    let causes: [(kind: Defect.Kind, cause: Cause)] = [
      (.missing, .missing), (.networkSetting, .routesMissing), (.duplicateManifest, .strayManifest),
    ]
    let mismatches = drift.filter { $0.mismatch != nil }
    let host = machine.map { $0.host?.name ?? $0.name }
    self.init(
      cause: mismatches.isEmpty ? causes.first { kinds.contains($0.kind) }?.cause ?? .changed : .mismatch,
      summary: drift.summary(on: host), evidence: (mismatches + drift.filter { $0.mismatch == nil }).evidence,
      hosts: host.map { [$0] } ?? [], remedies: Self.remedies(for: drift, of: cluster),
      fixes: [(machine == nil ? .restoreObjects : .restoreHost, [machine?.name ?? cluster.name])], defects: drift)
    if drift[0].subject == Defect.revisionSubject { severity = .critical }
    if drift.contains(where: { $0.kind == .missing && $0.isImage }) {
      evidence.append("by default, the kubelet deletes unused images when their disk is more than 85 % full")
    }
  }

  private static func remedies(for drift: [Defect], of cluster: Cluster) -> [Remedy] {
    let name = cluster.name
    let acceptable = drift.filter { $0.obstacleToAcceptance(in: cluster) == nil }
    // An upgrade changes many files and objects together.
    let isWhole = acceptable.count > 4 || acceptable.contains { $0.componentVersion != nil }
    let accept = Remedy(
      .acceptChanges, on: name, choosing: ItemChoice(names: isWhole ? [] : acceptable.map(\.item)),
      isWhole ? "keeps all changes in the cluster; --item NAME keeps only one" : "keeps that as it is now")
    let keep = acceptable.isEmpty ? [] : [accept]
    let safe = drift.filter { $0.mismatchAtRisk == nil }
    let restore = safe.isEmpty ? [] : [repair(of: safe, in: cluster)]
    let risky = drift.filter { $0.mismatchAtRisk != nil }
    guard !risky.isEmpty else { return restore + keep }
    var remedies = safe.contains { $0.kind == .missing && $0.isEssential } ? restore + keep : keep + restore
    if let version = risky.filter({ !acceptable.contains($0) }).compactMap(\.kubeletVersion).first,
      version > cluster.spec.kubernetesVersion
    {
      remedies.insert(
        Remedy(easel: "upgrade cluster \(name) --version \(version)", "brings the whole cluster to that version"), at: 0
      )
    }
    if drift[0].subject == Defect.revisionSubject {
      remedies.append(
        Remedy(easel: "get backups", "shows whether a backup has the newer data, which you can then restore"))
    }
    for defect in risky where defect.obstacleToRepair != nil {
      let words = defect.item.split(separator: "/").map { $0.lowercased().shellWord }
      guard words.count == 3, ["deployment", "daemonset"].contains(words[0]) else { continue }
      remedies.append(
        Remedy(
          kubectl: "-n \(words[1]) rollout undo \(words[0])/\(words[2])", "takes it back, if it was a mistake",
          cost: .dataLoss))
    }
    if remedies.isEmpty, risky.allSatisfy({ $0.obstacleToRepair != nil }),
      let reason = risky[0].obstacleToAcceptance(in: cluster)
    {
      return [Remedy(diagnose: name, "correct it on the host, then check again: \(reason)")]
    }
    let reversible = risky.filter { $0.obstacleToRepair == nil }
    guard let loss = reversible.first?.mismatch?.loss else { return remedies }
    return remedies + [
      Remedy(.repairCluster, on: name, choosing: ItemChoice(names: reversible.map(\.item), isForced: true), "\(loss)")
    ]
  }

  /// Where the whole repair would also undo the edits of another finding, it names its own items.
  private static func repair(of drift: [Defect], in cluster: Cluster) -> Remedy {
    let undoesOthers =
      cluster.status.observed?.defects(.changed).contains { $0.mismatch == nil && !drift.contains($0) } == true
    let advice: Advice =
      if drift.contains(where: { $0.kind == .missing || $0.kind == .changed }) {
        "restores what Easel made, and saves what it replaces\(drift.count > 1 ? "; --item NAME restores only one" : "")"
      } else if drift.contains(where: { $0.kind == .networkSetting }) {
        "applies the network settings again"
      } else {
        "moves the file to \(HandEdits.directory)"
      }
    return Remedy(
      .repairCluster, on: cluster.name, choosing: ItemChoice(names: undoesOthers ? drift.map(\.item) : []), advice)
  }
}

extension [Defect] {
  /// Short enough for a row of the overview.
  func summary(on host: String?) -> String {
    let mismatch = first { $0.kubernetesVersion != nil } ?? first { $0.mismatch != nil }
    guard let defect = mismatch ?? first(where: { $0.kind == .missing }) ?? first else { return "" }
    let place = host.map { " on \($0)" } ?? ""
    let more = count > 1 ? ", and \(count - 1) more" : ""
    guard let message = defect.mismatch?.message else {
      return Defect(defect.kind, defect.shortSubject).text + place + more
    }
    if defect.kind == .missing { return "\(defect.shortSubject) is missing\(place), after an edit: \(message)" }
    return defect.isInBaseline ? "\(defect.shortSubject)\(place): \(message)" : (host.map { "\($0): " } ?? "") + message
  }

  /// Each with its difference.
  var evidence: [String] {
    let lines = prefix(30).flatMap { defect -> [String] in
      let details = [defect.obstacleToRepair].compactMap(\.self) + (defect.difference ?? [])
      return [defect.text] + details.map { "  \($0)" }
    }
    return lines + (count > 30 ? ["and \(count - 30) more"] : [])
  }
}
