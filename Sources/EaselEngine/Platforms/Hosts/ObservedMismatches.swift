internal import EaselModel
internal import EaselPlans

typealias Defect = ClusterObservation.Defect

/// The mismatches that only the site can find, as a host may have been rolled back together with its baseline.
extension DecisionState {
  /// A revision that has fallen is reported until a person accepts that, or Easel itself replaces the data.
  func compareRevision(in observed: inout ClusterObservation) {
    let previous = cluster?.status.observed
    let last = [previous?.lastRevision, observed.lastRevision].compactMap(\.self).max()
    observed.lastRevision = observed.revision ?? last
    if repair?.rebuildsEtcd == true { return }
    var fall = previous?.defects?.first { $0.subject == Defect.revisionSubject }
    if let last, let revision = observed.revision, revision < last {
      fall = Defect(.changed, Defect.revisionSubject)
      fall?.digest = "\(last)"
      fall?.mismatch = Mismatch(.lowerRevision, "etcd has older data: its revision fell from \(last) to \(revision)")
    }
    if let fall { observed.defects = (observed.defects ?? []) + [fall] }
  }

  /// Finds a newer kubelet that runs from another path, and lets the cluster's status name the version that runs.
  func compareVersions(in observed: inout ClusterObservation) {
    // An upgrade records a version only after the node has reported it.
    guard operation?.status.phase.isFinal != false || repair != nil, cluster?.spec.has(.images) == false else { return }
    let nodes = Dictionary(observed.nodes.map { ($0.name, $0.kubeletVersion) }) { first, _ in first }
    let mismatches = Dictionary(grouping: observed.mismatches, by: \.node)
    var running: [KubernetesVersion?] = []
    for machine in joinedMachines {
      let node = machine.spec.nodeName
      let own = mismatches[node] ?? []
      var kubelet = own.compactMap(\.kubeletVersion).first
      if kubelet == nil, let reported = nodes[node].flatMap(KubernetesVersion.init(_:)),
        let recorded = machine.status.kubeletVersion,
        reported > max(recorded, machine.status.componentVersion ?? recorded)
      {
        var defect = Defect(.changed, Defect.kubeletVersionSubject, on: node)
        defect.mismatch = Mismatch("the running kubelet", version: reported, expected: recorded)
        observed.defects = (observed.defects ?? []) + [defect]
        kubelet = reported
      }
      let components = machine.isControlPlane ? own.compactMap(\.componentVersion).first : kubelet
      running += [kubelet ?? machine.status.kubeletVersion, components ?? machine.status.componentVersion]
      // A newer kubeadm removes the annotation that the recorded version needs.
      if own.contains(where: { $0.mismatch?.kind == .higherVersion }) {
        observed.defects?.removeAll { $0.node == node && $0.kind == .nodeMark && $0.subject.hasPrefix("annotation ") }
      }
    }
    guard observed.probes?.allSatisfy({ $0.error == nil }) == true, let lowest = running.compactMap(\.self).min() else {
      return
    }
    updateCluster { $0.status.kubernetesVersion = lowest }
  }
}
