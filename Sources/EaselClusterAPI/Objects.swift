package import EaselModel

/// The Cluster API objects of a cluster. All kubeadm clusters are the same but for what their environment adds.
extension Blueprint {
  private static let core = "cluster.x-k8s.io"
  private static let bootstrap = "bootstrap.cluster.x-k8s.io"
  private static let controlPlane = "controlplane.cluster.x-k8s.io"

  /// What does not belong to the Cluster, and so is not deleted with it.
  package var identities: [JSON] { environment.infrastructure(self).others.map(\.withoutNulls) }

  /// In the order in which they can be applied. None contains a credential.
  package var objects: [JSON] {
    // Templates were patched before they got their names.
    unpatchedObjects.map { $0.kind.string?.hasSuffix("Template") == true ? $0 : patched($0) }
  }

  /// Those in which the account's values are, and whose change replaces no machine.
  package var accountObjects: [JSON] {
    objects.filter {
      $0.kind == .string(environment.infrastructureKind.name) || $0.kind.string?.hasSuffix("Identity") == true
    }
  }

  /// The objects by the names that patches use: a template is `CLUSTER-POOL`.
  var patchTargets: [JSON] {
    let objects = unpatchedObjects
    let pools = spec.pools.map(\.name)
    let templates =
      ([Self.controlPlaneGroup] + pools).map { (environment.provider.apiVersion, machineTemplateKind, $0) }
      + pools.map { ("\(Self.bootstrap)/v1beta2", "KubeadmConfigTemplate", $0) }
    return objects.filter { $0.kind.string?.hasSuffix("Template") != true }
      + templates.map { object($0, $1, "\(name)-\($2)", spec: [:]) } + [autoscalerDeployment]
  }

  func patched(_ object: JSON) -> JSON { patches.reduce(object) { $1.applied(to: $0) } }

  private var unpatchedObjects: [JSON] {
    let infrastructure = environment.infrastructure(self)
    let provider = environment.provider
    let planes = machineTemplate(of: Self.controlPlaneGroup, named: Self.controlPlaneGroup, infrastructure.controlPlane)
    var cluster = object("\(provider.apiVersion)", "\(provider.prefix)Cluster", name, spec: infrastructure.cluster)
    cluster.metadata.annotations = infrastructure.clusterAnnotations
    var objects =
      infrastructure.others + [self.cluster, cluster, planes, kubeadmControlPlane(infrastructure.node, planes)]
    if !keepsControlPlanes {
      objects.append(
        healthCheck(
          "control-plane", infrastructure.node, ["matchLabels": ["\(Self.core)/control-plane": ""]],
          of: spec.controlPlane.replicas))
    }
    if !spec.pools.isEmpty {
      for pool in spec.pools {
        let own = forPool(pool.name)
        // Pools with equal machines share the template.
        let workers = machineTemplate(of: pool.name, named: "workers", environment.infrastructure(own).workers)
        if !objects.contains(workers) { objects.append(workers) }
        let template = kubeadmConfigTemplate(pool, infrastructure.node, workers)
        objects += [template, own.machineDeployment(pool, template, workers)]
      }
      let isWorker: JSON = ["key": "\(Self.core)/deployment-name", "operator": "Exists"]
      objects.append(
        healthCheck(
          "workers", infrastructure.node, ["matchExpressions": [isWorker]],
          of: spec.pools.reduce(0) { $0 + $1.replicas }))
    }
    return objects.map(\.withoutNulls)
  }

  func object(_ apiVersion: String, _ kind: String, _ name: String, isGlobal: Bool = false, spec: JSON) -> JSON {
    var metadata: JSON = ["name": .string(name)]
    if !isGlobal {
      metadata.namespace = .string(Self.namespace)
      metadata.labels = ["\(Self.core)/cluster-name": .string(self.name)]
    }
    return ["apiVersion": .string(apiVersion), "kind": .string(kind), "metadata": metadata, "spec": spec]
  }

  /// Templates cannot be changed: another content is another template, and the machines are replaced.
  private func template(_ apiVersion: String, _ kind: String, of group: String, named part: String, _ spec: JSON)
    -> JSON
  {
    var template = patched(
      object(apiVersion, kind, "\(name)-\(group)", spec: ["template": ["spec": spec.withoutNulls]]))
    template.metadata.name = "\(name)-\(part)-\(template.spec.template.spec.contentDigest)"
    return template
  }

  private var machineTemplateKind: String { "\(environment.provider.prefix)MachineTemplate" }

  private func machineTemplate(of group: String, named part: String, _ spec: JSON) -> JSON {
    template(environment.provider.apiVersion, machineTemplateKind, of: group, named: part, spec)
  }

  private func reference(_ group: String, _ object: JSON) -> JSON {
    ["apiGroup": .string(group), "kind": object.kind, "name": object.metadata.name]
  }

  private var cluster: JSON {
    object(
      "\(Self.core)/v1beta2", "Cluster", name,
      spec: [
        "paused": spec.infrastructure?.paused == true ? true : .null,
        "clusterNetwork": [
          "pods": ["cidrBlocks": [.string(spec.network.podCIDR)]],
          "services": ["cidrBlocks": [.string(spec.network.serviceCIDR)]],
        ],
        "controlPlaneRef": [
          "apiGroup": .string(Self.controlPlane), "kind": "KubeadmControlPlane", "name": .string(controlPlaneName),
        ],
        "infrastructureRef": [
          "apiGroup": .string(Environment.Provider.group), "kind": "\(environment.provider.prefix)Cluster",
          "name": .string(name),
        ],
      ])
  }

  /// Of the KubeadmControlPlane, and of its health check.
  package var controlPlaneName: String { "\(name)-control-plane" }

  /// After a drain's timeout, Cluster API would delete the machine despite disruption budgets.
  private var deletion: JSON {
    [
      "nodeDrainTimeoutSeconds": machineRevision < 3 ? 3600 : .null, "nodeVolumeDetachTimeoutSeconds": 600,
      "nodeDeletionTimeoutSeconds": 60,
    ]
  }

  /// kubeadm sets the label also where it sets no taint.
  private var admitLoadBalancers: [String] {
    guard machineRevision >= 4, spec.controlPlane.schedulable == true else { return [] }
    return [
      "kubectl --kubeconfig /etc/kubernetes/admin.conf label nodes -l node-role.kubernetes.io/control-plane \(Cluster.ControlPlane.balancerLabel)-"
    ]
  }

  private func kubeadmControlPlane(_ node: Environment.Node, _ machines: JSON) -> JSON {
    var registration = self.registration(node, labels: [:])
    if spec.controlPlane.schedulable == true { registration.taints = [] }
    let manager = node.kubeletArguments["cloud-provider"].map { provider in
      ["cloud-provider": provider].merging(node.controllerManagerArguments) { $1 }
    }
    let timeouts: JSON = [
      "controlPlaneComponentHealthCheckSeconds": node.controlPlaneTimeoutSeconds.map { .int($0) } ?? .null
    ]
    var config: JSON = [
      "clusterConfiguration": [
        "apiServer": component(.apiServer), "scheduler": component(.scheduler),
        "controllerManager": component(.controllerManager, adding: manager ?? [:]),
      ],
      "initConfiguration": ["nodeRegistration": registration, "timeouts": timeouts, "patches": kubeadmPatches],
      "joinConfiguration": ["nodeRegistration": registration, "timeouts": timeouts, "patches": kubeadmPatches],
      "files": .list(
        node.files(.controlPlane, machines.metadata.name.string ?? "") + setupFiles + settingsFiles(for: .controlPlane)),
      "preKubeadmCommands": .list((setupCommands + node.setupCommands + node.preKubeadmCommands).map { .string($0) }),
      "postKubeadmCommands": .list(
        (admitLoadBalancers + node.postKubeadmCommands + settingsCommands).map { .string($0) }),
      "users": users,
    ]
    // Without a tag, Cluster API never upgrades CoreDNS.
    if machineRevision >= 3, let tag = spec.kubernetesVersion.knownMinor.coreDNS.split(separator: ":").last {
      config.clusterConfiguration.dns.imageTag = .string(String(tag))
    }
    return object(
      "\(Self.controlPlane)/v1beta2", "KubeadmControlPlane", controlPlaneName,
      spec: [
        "replicas": .int(spec.controlPlane.replicas), "version": .string(spec.kubernetesVersion.description),
        "machineTemplate": [
          "spec": ["infrastructureRef": reference(Environment.Provider.group, machines), "deletion": deletion]
        ],
        "kubeadmConfigSpec": config,
        "rollout": [
          // They are valid for a year, and nobody else may look after the cluster then.
          "before": keepsControlPlanes ? .null : ["certificatesExpiryDays": 30],
          "after": spec.infrastructure?.rolloutAfter.map { .string("\($0)") } ?? .null,
        ],
      ])
  }

  private func kubeadmConfigTemplate(_ pool: Cluster.Pool, _ node: Environment.Node, _ machines: JSON) -> JSON {
    var registration = self.registration(node, labels: pool.labels(setBy: .kubelet))
    registration.taints = .list(
      pool.taints.map { taint in
        [
          "key": .string(taint.key), "value": taint.value.map { .string($0) } ?? .null,
          "effect": .string(taint.effect.rawValue),
        ]
      })
    return template(
      "\(Self.bootstrap)/v1beta2", "KubeadmConfigTemplate", of: pool.name, named: pool.name,
      [
        "joinConfiguration": ["nodeRegistration": registration, "patches": kubeadmPatches],
        "files": .list(
          node.files(.worker, machines.metadata.name.string ?? "") + setupFiles + settingsFiles(for: .worker)),
        "users": users, "postKubeadmCommands": .list(settingsCommands.map { .string($0) }),
        "preKubeadmCommands": .list((setupCommands + node.setupCommands).map { .string($0) }),
      ])
  }

  private func machineDeployment(_ pool: Cluster.Pool, _ config: JSON, _ machines: JSON) -> JSON {
    let name = "\(name)-\(pool.name)"
    let labels: JSON = [
      "\(Self.core)/cluster-name": .string(self.name), "\(Self.core)/deployment-name": .string(name),
    ]
    var machineLabels = labels
    for (key, value) in pool.labels(setBy: .clusterAPI) { machineLabels[key] = .string(value) }
    var deployment = object(
      "\(Self.core)/v1beta2", "MachineDeployment", name,
      spec: [
        "clusterName": .string(self.name), "replicas": .int(pool.replicas), "selector": ["matchLabels": labels],
        "rollout": [
          "strategy": [
            "type": "RollingUpdate",
            "rollingUpdate": ["maxSurge": 1, "maxUnavailable": .int(pool.rollout.maxUnavailable)],
          ]
        ],
        "template": [
          "metadata": ["labels": machineLabels],
          "spec": [
            "clusterName": .string(self.name), "version": .string(spec.kubernetesVersion.description),
            "bootstrap": ["configRef": reference(Self.bootstrap, config)], "failureDomain": self[Field.zone.name],
            "infrastructureRef": reference(Environment.Provider.group, machines), "deletion": deletion,
          ],
        ],
      ])
    pool.size.setRange(of: &deployment)
    describeNodes(of: pool, in: &deployment)
    return deployment
  }

  /// - Parameter count: the least number of machines that it looks after.
  private func healthCheck(_ part: String, _ node: Environment.Node, _ selector: JSON, of count: Int) -> JSON {
    let share = Int(text(Field.maxUnhealthyPercent.name)) ?? 0
    // Cluster API rounds down: of two machines, it would not replace any.
    let most: JSON = share > 0 && share * count < 100 ? 1 : .string("\(share)%")
    let isSilent: [JSON] = ["Unknown", "False"].map {
      ["type": "Ready", "status": $0, "timeoutSeconds": number(Field.unhealthySeconds.name)]
    }
    return object(
      "\(Self.core)/v1beta2", "MachineHealthCheck", "\(name)-\(part)",
      spec: [
        "clusterName": .string(name), "selector": selector,
        "checks": [
          "nodeStartupTimeoutSeconds": .int(node.startupSeconds), "unhealthyNodeConditions": .array(isSilent),
        ],
        "remediation": [
          "triggerIf": ["unhealthyLessThanOrEqualTo": most]
        ],
      ])
  }

  // MARK: Nodes

  private func registration(_ node: Environment.Node, labels: [String: String]) -> JSON {
    var arguments = node.kubeletArguments
    if !labels.isEmpty {
      arguments["node-labels"] = labels.sorted { $0.key < $1.key }.map { "\($0)=\($1)" }.joined(separator: ",")
    }
    return ["name": node.name, "kubeletExtraArgs": self.arguments(arguments)]
  }

  func arguments(_ arguments: [String: String]) -> JSON {
    .list(arguments.sorted { $0.key < $1.key }.map { ["name": .string($0), "value": .string($1)] })
  }

  private var users: JSON {
    let keys = text(Field.sshPublicKey.name).split(separator: "\n").map { JSON.string(String($0)) }
    guard !keys.isEmpty else { return .null }
    return [["name": "easel", "sudo": "ALL=(ALL) NOPASSWD:ALL", "sshAuthorizedKeys": .array(keys)]]
  }
}

extension JSON {
  /// Null for an empty list: the API takes none of those.
  static func list(_ items: [JSON]) -> JSON { items.isEmpty ? .null : .array(items) }

  /// Without the fields that are null, and objects in which nothing else was.
  var withoutNulls: JSON {
    switch self {
    case .array(let items): .array(items.map(\.withoutNulls))
    case .object(let fields):
      .object(
        fields.compactMapValues { value in
          let rest = value.withoutNulls
          return rest == .null || rest == [:] && value != [:] ? nil : rest
        })
    default: self
    }
  }

  /// The names of the templates that a KubeadmControlPlane or a MachineDeployment refers to.
  package var templateNames: [String] {
    let (plane, worker) = (self.spec.machineTemplate.spec, self.spec.template.spec)
    return [plane.infrastructureRef.name, worker.infrastructureRef.name, worker.bootstrap.configRef.name].compactMap(
      \.string)
  }

  /// FNV-1a over the text, as eight hexadecimal digits: a name for the content.
  package var contentDigest: String {
    var hash: UInt64 = 0xcbf2_9ce4_8422_2325
    for byte in text.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
    let digits = String(UInt32(truncatingIfNeeded: hash ^ hash >> 32), radix: 16)
    return String(repeating: "0", count: 8 - digits.count) + digits
  }
}
