extension Cluster {
  /// The Cluster API objects of a cluster that Easel did not create. They remain the cluster's definition: Easel changes only sizes and
  /// versions in them, and follows what others change.
  package struct Adopted: Codable, Sendable, Hashable {
    package var namespace: String
    /// The name of the KubeadmControlPlane.
    package var controlPlane: String
    /// The names of the MachineDeployments, one for each pool.
    package var deployments: [String]

    package init(namespace: String, controlPlane: String, deployments: [String]) {
      (self.namespace, self.controlPlane, self.deployments) = (namespace, controlPlane, deployments)
    }
  }

  /// The pool of a MachineDeployment, whose name usually begins with that of its cluster.
  package static func pool(of deployment: String, in cluster: String) -> String {
    deployment.hasPrefix("\(cluster)-") ? String(deployment.dropFirst(cluster.count + 1)) : deployment
  }
}

/// A cluster to adopt through its Cluster API objects.
package struct ObjectAdoption: Codable, Sendable, Hashable {
  package var name: String
  package var spec: Cluster.Spec
  package var objects: Cluster.Adopted
  /// Whether the objects are in the cluster itself.
  package var managesItself: Bool

  package init(name: String, spec: Cluster.Spec, objects: Cluster.Adopted, managesItself: Bool) {
    (self.name, self.spec, self.objects, self.managesItself) = (name, spec, objects, managesItself)
  }
}

extension ClusterObservation {
  /// What the Cluster API objects ask for, whoever has written it.
  package struct Wanted: Codable, Sendable, Hashable {
    package struct Deployment: Codable, Sendable, Hashable {
      package var name: String
      package var replicas: Int

      package init(name: String, replicas: Int) { (self.name, self.replicas) = (name, replicas) }
    }

    package var version: KubernetesVersion
    package var controlPlane: Int
    package var deployments: [Deployment]
    /// By the name of the control plane or a MachineDeployment, the templates that it refers to.
    package var templates: [String: [String]]?
    /// True if Cluster API replaces the control planes before their certificates expire. Nil for false.
    package var renewsCertificates: Bool?

    package init(version: KubernetesVersion, controlPlane: Int, deployments: [Deployment]) {
      (self.version, self.controlPlane, self.deployments) = (version, controlPlane, deployments)
    }
  }
}
