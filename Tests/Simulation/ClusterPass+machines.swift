import EaselKube
import EaselModel

/// The controllers of Machines, their kubeadm configuration and their infrastructure.
extension ClusterPass {
  private static let origin = "cluster.x-k8s.io/cloned-from-name"

  func devMachine(of machine: KubeObject) -> KubeObject? { first(.devMachine, machine.spec.infrastructureRef.name) }

  mutating func createMachine(
    owner: KubeObject, _ version: JSON, _ template: KubeObject, _ config: JSON, _ labels: JSON
  ) {
    let name = "\(owner.name)-\(settings.suffix())"
    func new(_ kind: KubeKind, _ spec: JSON) -> KubeObject {
      var object = self.new(kind, name, owner: owner, ["metadata": ["labels": labels], "spec": spec])
      object.metadata.annotations[Self.origin] = .string(template.name)
      return object
    }
    var machine = new(
      .machine,
      [
        "clusterName": .string(cluster.name), "version": version,
        "bootstrap": [
          "configRef": ["apiGroup": "bootstrap.cluster.x-k8s.io", "kind": "KubeadmConfig", "name": .string(name)]
        ],
        "infrastructureRef": [
          "apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "DevMachine", "name": .string(name),
        ],
      ])
    if owner.kind == .machineSet { machine.metadata.finalizers = [.string(Self.finalizers[.machine] ?? "")] }
    changes += [
      .create(new(.devMachine, template.spec.template.spec)),
      .create(new(.config, config.object?.isEmpty ?? true ? ["format": "cloud-config"] : config)),
      .create(machine),
    ]
  }

  func isUpToDate(_ machine: KubeObject, _ version: JSON, _ templates: [KubeObject?]) -> Bool {
    let origin = machine.metadata.annotations[Self.origin]
    return machine.spec.version == version && templates.contains { $0.map { .string($0.name) } == origin }
  }

  /// Written by the owner's controller.
  mutating func reportUpToDate(_ machine: KubeObject, _ current: [KubeObject]) {
    guard machine.metadata.finalizers != .null else { return }
    report(machine, [Condition("UpToDate", current.contains { $0.uid == machine.uid })])
  }

  func areReady(_ machines: [KubeObject]) -> Bool? { machines.allSatisfy { $0.condition("Ready")?.status == "True" } }

  func counts(_ machines: [KubeObject], _ current: [KubeObject]) -> JSON {
    let ready = JSON.int(machines.count { $0.condition("Ready")?.status == "True" })
    return [
      "replicas": .int(machines.count), "readyReplicas": ready, "availableReplicas": ready,
      "upToDateReplicas": .int(current.count),
    ]
  }

  mutating func reconcileMachine(_ machine: KubeObject) {
    let devMachine = devMachine(of: machine)
    let config = first(.config, machine.spec.bootstrap.configRef.name)
    if machine.isBeingDeleted { return end(machine, devMachine, config) }
    own(config, by: machine, isController: true)
    own(devMachine, by: machine, isController: true)
    let secret = config?.status.initialization.dataSecretCreated == true ? config?.status.dataSecretName : nil
    let provider = devMachine?.status.initialization.provisioned == true ? devMachine?.spec.providerID : nil
    let isNode =
      isInitialized && devMachine?.condition("NodeProvisioned")?.status == "True"
      && machine.status.initialization.infrastructureProvisioned == true
    let isUp = devMachine?.condition("Ready")?.status == "True"
    let phase =
      machine.spec.providerID != .null
      ? isNode ? "Running" : "Provisioned" : machine.spec.bootstrap.dataSecretName == .null ? "Pending" : "Provisioning"
    var fields: JSON = ["phase": .string(phase)]
    if machine.spec.bootstrap.dataSecretName != .null { fields.initialization.bootstrapDataSecretCreated = true }
    if machine.spec.providerID != .null { fields.initialization.infrastructureProvisioned = true }
    if phase == "Running" {
      fields.nodeRef = ["name": .string(machine.name)]
      // It stays as it is in a move.
      if machine.isControlPlane, machine.status.certificatesExpiryDate == .null {
        fields.certificatesExpiryDate = .string("\(machine.createdAt.adding(seconds: 365 * 86_400))")
      }
    }
    report(
      machine,
      [
        Condition("Available", phase == "Running" && isUp), Condition("Ready", isUp ? isNode ? true : nil : false),
        Condition("BootstrapConfigReady", secret != nil), Condition("InfrastructureReady", isUp),
        Condition("NodeHealthy", isNode ? true : nil), Condition("Deleting", false, "NotDeleting"),
      ], fields)
    if let secret, machine.spec.bootstrap.dataSecretName != secret {
      changes.append(.patch(machine, ["spec": ["bootstrap": ["dataSecretName": secret]]]))
    } else if let provider, machine.spec.providerID != provider {
      changes.append(.patch(machine, ["spec": ["providerID": provider]]))
    }
  }

  /// First the machine itself goes, then its configuration, then what describes it.
  private mutating func end(_ machine: KubeObject, _ devMachine: KubeObject?, _ config: KubeObject?) {
    let left = [devMachine, config].compactMap(\.self)
    if left.isEmpty, machine.condition("BootstrapConfigReady")?.status == "False" { return release(machine) }
    let reason = ["DeletionCompleted", "WaitingForBootstrapDeletion", "WaitingForInfrastructureDeletion"][left.count]
    var conditions = [Condition("Available", false), Condition("Ready", false), Condition("Deleting", true, reason)]
    if devMachine == nil { conditions += [Condition("InfrastructureReady", false), Condition("NodeHealthy", false)] }
    if config == nil { conditions.append(Condition("BootstrapConfigReady", false)) }
    report(machine, conditions, ["phase": "Deleting"])
    delete(Array(left.prefix(1)))
  }

  mutating func reconcileConfig(_ config: KubeObject) {
    if config.isBeingDeleted { return }
    // Only the first control plane can do without one.
    guard isInitialized || config.isControlPlane, cluster.status.initialization.infrastructureProvisioned == true else {
      return
    }
    if first(.secret, .string(config.name)) == nil {
      changes.append(
        .create(
          new(
            .secret, config.name, owner: config,
            ["type": "cluster.x-k8s.io/secret", "stringData": ["value": "simulated"]])))
    }
    report(
      config, [Condition("Ready", true), Condition("DataSecretAvailable", true)],
      ["dataSecretName": .string(config.name), "initialization": ["dataSecretCreated": true]])
  }

  mutating func reconcileDevMachine(_ devMachine: KubeObject) {
    if devMachine.isBeingDeleted {
      cloud.delete(devMachine.name)
      return release(devMachine)
    }
    guard let machine = first(.machine, .string(devMachine.name)), machine.spec.bootstrap.dataSecretName != .null else {
      return report(devMachine, [Condition("Ready", false), Condition("VMProvisioned", false)])
    }
    if !Self.kubeletStarts(with: first(.config, machine.spec.bootstrap.configRef.name)) {
      return report(devMachine, [Condition("Ready", false), Condition("NodeProvisioned", false, "KubeletExited")])
    }
    let parts = cloud.parts(of: devMachine.name, in: cluster.name, version: machine.spec.version.string ?? "")
    let names =
      ["VMProvisioned", "NodeProvisioned"]
      + (devMachine.isControlPlane ? ["EtcdProvisioned", "APIServerProvisioned"] : [])
    if parts < names.count { isWaiting = true }
    let conditions = names.enumerated().map { Condition($1, $0 < parts) }
    report(
      devMachine, [Condition("Ready", parts >= names.count)] + conditions,
      parts == 0 ? [:] : ["initialization": ["provisioned": true]])
    if parts > 0, devMachine.spec.providerID == .null {
      changes.append(.patch(devMachine, ["spec": ["providerID": .string("in-memory://\(devMachine.name)")]]))
    }
  }
}

extension ClusterPass {
  /// A kubelet exits on most labels of Kubernetes' own domains. Of the few that it accepts, only two domains are simulated.
  fileprivate static func kubeletStarts(with config: KubeObject?) -> Bool {
    let arguments = config?.spec.joinConfiguration.nodeRegistration.kubeletExtraArgs.array ?? []
    let labels = arguments.first { $0.name == "node-labels" }?.value.string ?? ""
    return labels.split(separator: ",").allSatisfy { label in
      func isWithin(_ domains: String...) -> Bool { domains.contains { ".\(label)".contains(".\($0)/") } }
      return !isWithin("kubernetes.io", "k8s.io") || isWithin("node.kubernetes.io", "kubelet.kubernetes.io")
    }
  }
}

extension KubeObject {
  fileprivate var isControlPlane: Bool { json.metadata.labels["cluster.x-k8s.io/control-plane"] != .null }

  var createdAt: Timestamp { json.metadata.creationTimestamp.string.flatMap { Timestamp($0) } ?? .zero }
}
