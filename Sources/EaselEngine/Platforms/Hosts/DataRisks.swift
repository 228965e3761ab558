internal import EaselModel
internal import EaselPlans

/// Work by hand that an operation would destroy, because it writes manifests or sets up hosts from the cluster's definition.
extension Cluster {
  /// Nil if nothing stands against installing that version, with the keys that the site knows.
  func risk(ofInstalling version: KubernetesVersion, except node: String? = nil) -> EaselError? {
    let defect = status.observed?.mismatches.first {
      $0.node != node
        && ([.newEncryptionKey, .replacedEncryptionKey].contains($0.mismatch?.kind)
          || $0.kubernetesVersion ?? version > version)
    }
    return defect.map {
      EaselError(
        .refused, .dataAtRisk, "\($0.sentence); this change would not keep that",
        advice: "decide about it first: \(easel: "diagnose \(name)")")
    }
  }

  /// Easel writes etcd's manifest, and replaces its data, only for the usual directory.
  func riskToDataDirectory(on nodes: (String) -> Bool = { _ in true }) -> EaselError? {
    guard let probe = status.observed?.probes?.first(where: { $0.dataDirectory != nil && nodes($0.node) }) else {
      return nil
    }
    return EaselError(
      .refused, .dataAtRisk,
      "etcd on \(probe.node) has its data in \(probe.dataDirectory ?? ""), and this change would use /var/lib/etcd",
      advice: "stop etcd there, move or mount its data at /var/lib/etcd, and name that path in etcd.yaml again")
  }

  func risk(ofChanging old: Spec, to new: Spec, isUpgrade: Bool) -> EaselError? {
    let before = NodeSettings(old)
    let after = NodeSettings(new)
    guard isUpgrade || before != after || new.machineCount > old.machineCount else { return nil }
    if isUpgrade || before.component(.etcd) != after.component(.etcd), let risk = riskToDataDirectory() { return risk }
    let known = [before, after].map { $0.component(.apiServer).extraArgs[NodeSettings.encryptionFlag] }
    let writesAPIServer =
      isUpgrade || before.component(.apiServer) != after.component(.apiServer)
      || new.controlPlane.replicas > old.controlPlane.replicas
    let unknown = status.observed?.probes?.compactMap(\.encryptionFile).first {
      !known.contains($0) && $0 != NodeSettings.encryptionFile
    }
    guard writesAPIServer, let unknown else { return risk(ofInstalling: new.kubernetesVersion) }
    return EaselError(
      .refused, .dataAtRisk,
      "an API server reads its encryption keys from \(unknown), which the definition does not name",
      advice: "add the flag \(NodeSettings.encryptionFlag) and its volume to spec.settings.apiServer")
  }
}

extension RepairRequest {
  func requireUsualDataDirectory(on machines: [Machine]) throws {
    if let risk = cluster.riskToDataDirectory(on: { machines.map(\.spec.nodeName).contains($0) }) { throw risk }
  }

  /// Before new machines join. What was done on a worker that leaves does not matter.
  func requireKnownVersionAndKeys() throws {
    let leaving = machine?.isControlPlane == false ? machine?.spec.nodeName : nil
    if let risk = cluster.risk(ofInstalling: cluster.spec.kubernetesVersion, except: leaving) { throw risk }
  }
}

extension DecisionState {
  /// Admission may not have had a current observation.
  var riskOfChange: Block? {
    guard let cluster, let spec = operation?.spec, let old = spec.before else { return nil }
    let isUpgrade = [.upgradeCluster, .changeCluster].contains(spec.verb) && !outdated.isEmpty
    return cluster.risk(ofChanging: old, to: cluster.spec, isUpgrade: isUpgrade).map {
      Block($0.code, "\($0.message); abort, and see: easel diagnose \(cluster.name)", needsOperator: true)
    }
  }
}
