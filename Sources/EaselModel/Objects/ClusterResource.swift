/// The custom resource `easelclusters.easel.dev` that defines a cluster inside the cluster itself. People and sites write the spec,
/// the cluster's agent writes the status.
package struct ClusterResource: Codable, Sendable, Hashable {
  package static let apiVersion = "easel.dev/v1"
  package static let kind = "EaselCluster"
  /// Where the resource, its profiles and the agent are.
  package static let namespace = "easel-system"

  package struct Spec: Codable, Sendable, Hashable {
    package struct ControlPlane: Codable, Sendable, Hashable { package var replicas: Int }

    package struct Pool: Codable, Sendable, Hashable {
      package var name: String
      package var replicas: Int
      package var maxReplicas: Int?
    }

    package var profile: Cluster.ProfileReference
    package var addOnProfiles: [Cluster.ProfileReference]?
    package var kubernetesVersion: KubernetesVersion
    package var controlPlane: ControlPlane
    package var pools: [Pool]?
    /// Without the masked ones: those are in the Secret `variablesSecret`.
    package var variables: [String: String]?
    package var paused: Bool?
    /// What may be deleted with its data when it has left the profile: custom resource definitions and persistent volume claims as
    /// `Kind/NAME` or `Kind/NAMESPACE/NAME`, or all of a layer by the layer's name.
    package var deleteData: [String]?
    /// The fields that all layers leave to other controllers in this cluster, besides their own `ignoreFields`.
    package var ignoreFields: [IgnoredField]?
  }

  package struct Status: Codable, Sendable, Hashable {
    package struct Condition: Codable, Sendable, Hashable {
      package var type: String
      package var status: EaselModel.Condition.Status
      package var reason: String
      package var message: String
      package var lastTransitionTime: Timestamp

      package init(
        type: String, status: EaselModel.Condition.Status, reason: String, message: String,
        lastTransitionTime: Timestamp
      ) {
        (self.type, self.status, self.reason, self.message) = (type, status, reason, message)
        self.lastTransitionTime = lastTransitionTime
      }

      package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        type = try fields.decode(String.self, forKey: .type)
        status = try fields.decode(EaselModel.Condition.Status.self, forKey: .status)
        reason = try fields.decodeIfPresent(String.self, forKey: .reason) ?? ""
        message = try fields.decodeIfPresent(String.self, forKey: .message) ?? ""
        lastTransitionTime = try fields.decode(Timestamp.self, forKey: .lastTransitionTime)
      }
    }

    package enum Phase: String, Codable, Sendable, Hashable, CaseIterable {
      /// Add-ons are being installed, changed or removed.
      case installing = "Installing"
      case running = "Running"
      case degraded = "Degraded"
      case failed = "Failed"
    }

    package var phase: Phase
    /// The lowest kubelet version of its nodes.
    package var version: String
    /// How many nodes are ready, of how many: `2/3`.
    package var nodes: String
    /// How many add-ons are healthy, of how many: `4/5`.
    package var healthyAddOns: String
    package var addOns: [ClusterObservation.AddOn]
    package var conditions: [Condition]
    package var observedGeneration: Int64

    package init(
      phase: Phase, version: String, nodes: String, healthyAddOns: String, addOns: [ClusterObservation.AddOn],
      conditions: [Condition], observedGeneration: Int64
    ) {
      (self.phase, self.version, self.nodes, self.healthyAddOns) = (phase, version, nodes, healthyAddOns)
      (self.addOns, self.conditions, self.observedGeneration) = (addOns, conditions, observedGeneration)
    }

    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      phase = try fields.decode(Phase.self, forKey: .phase)
      version = try fields.decodeIfPresent(String.self, forKey: .version) ?? ""
      nodes = try fields.decodeIfPresent(String.self, forKey: .nodes) ?? ""
      healthyAddOns = try fields.decodeIfPresent(String.self, forKey: .healthyAddOns) ?? ""
      addOns = try fields.decodeIfPresent([ClusterObservation.AddOn].self, forKey: .addOns) ?? []
      conditions = try fields.decodeIfPresent([Condition].self, forKey: .conditions) ?? []
      observedGeneration = try fields.decode(Int64.self, forKey: .observedGeneration)
    }
  }

  package enum ConditionType {
    /// Every add-on of the profile is installed and healthy.
    package static let ready = "Ready"
    /// The spec asks for what only a site can do: another Kubernetes version or another number of nodes.
    package static let waitingForSite = "WaitingForSite"
    /// In controller mode: Cluster API's objects have the sizes and the version of the spec.
    package static let machinesApplied = "MachinesApplied"
    /// Objects that have left the profile but hold data; the message lists them.
    package static let dataKept = "DataKept"
    /// Objects differ from the profile where a layer's policy is to show it, or another controller keeps changing them.
    package static let drifted = "Drifted"
  }

  /// The label of the ConfigMaps that contain a profile.
  package static let profileLabel = "easel.dev/profile"
  /// The annotation with the number of ConfigMaps that a profile is split over, and the one with the position of each, from 1.
  package static let partsAnnotation = "easel.dev/parts"
  package static let partAnnotation = "easel.dev/part"

  package static func label(of profile: Cluster.ProfileReference) -> String { "\(profile.name)-\(profile.version)" }
  package static func variablesSecret(of cluster: String) -> String { "\(cluster)-variables" }
}

extension ClusterResource {
  /// The resource as the cluster's API server returns it.
  package struct Reading: Decodable {
    private struct Metadata: Decodable { var generation: Int64? }
    private var metadata: Metadata
    package var spec: ClusterResource.Spec
    private var status: ClusterResource.Status?

    /// What the agent reports for another definition says nothing of this one.
    package var addOns: [ClusterObservation.AddOn] {
      guard let status else { return [] }
      if status.observedGeneration == metadata.generation ?? 0 { return status.addOns }
      return status.addOns.map { addOn in
        ClusterObservation.AddOn(
          name: addOn.name, version: addOn.version, phase: .pending,
          message: "the cluster's agent has not seen the changed definition yet")
      }
    }
  }
}

extension ClusterResource.Spec {
  package init(_ spec: Cluster.Spec) {
    profile = spec.profile
    addOnProfiles = spec.addOnProfiles.isEmpty ? nil : spec.addOnProfiles
    kubernetesVersion = spec.kubernetesVersion
    controlPlane = ControlPlane(replicas: spec.controlPlane.replicas)
    pools =
      spec.pools.isEmpty
      ? nil
      : spec.pools.map {
        Pool(name: $0.name, replicas: $0.replicas, maxReplicas: $0.maxReplicas)
      }
    variables = spec.variables.isEmpty ? nil : spec.variables
    paused = spec.infrastructure?.paused
  }

  /// From the smallest to the largest size that it allows.
  package var nodeCounts: ClosedRange<Int> {
    let least = controlPlane.replicas + (pools ?? []).reduce(0) { $0 + $1.replicas }
    return least...least + (pools ?? []).reduce(0) { $0 + max(0, ($1.maxReplicas ?? $1.replicas) - $1.replicas) }
  }
}

extension Cluster.Spec {
  /// The same with the version, the sizes and the pause of a custom resource.
  package func withMachines(of resource: ClusterResource.Spec) -> Cluster.Spec {
    var spec = self
    spec.kubernetesVersion = resource.kubernetesVersion
    spec.controlPlane.replicas = resource.controlPlane.replicas
    spec.pools = (resource.pools ?? []).map { given in
      var pool = pools.first { $0.name == given.name } ?? newPool(given.name, size: 0)
      pool.size = PoolSize(given.replicas, upTo: given.maxReplicas)
      return pool
    }
    spec.infrastructure?.paused = resource.paused == true ? true : nil
    return spec
  }
}
