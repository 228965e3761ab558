import EaselKube
import EaselModel

/// The kinds of Cluster API, kubeadm and the development provider.
extension KubeKind {
  private static let core = "cluster.x-k8s.io/v1beta2"
  private static let bootstrap = "bootstrap.cluster.x-k8s.io/v1beta2"
  private static let infrastructure = "infrastructure.cluster.x-k8s.io/v1beta2"

  package static let cluster = KubeKind(core, "Cluster")
  package static let machine = KubeKind(core, "Machine")
  package static let machineSet = KubeKind(core, "MachineSet")
  package static let machineDeployment = KubeKind(core, "MachineDeployment")
  package static let healthCheck = KubeKind(core, "MachineHealthCheck")
  package static let controlPlane = KubeKind("controlplane.cluster.x-k8s.io/v1beta2", "KubeadmControlPlane")
  package static let config = KubeKind(bootstrap, "KubeadmConfig")
  package static let configTemplate = KubeKind(bootstrap, "KubeadmConfigTemplate")
  package static let devCluster = KubeKind(infrastructure, "DevCluster")
  package static let devMachine = KubeKind(infrastructure, "DevMachine")
  package static let devMachineTemplate = KubeKind(infrastructure, "DevMachineTemplate")

  /// All whose objects a cluster consists of, owners first.
  package static let clusterAPI = [
    cluster, devCluster, controlPlane, machineDeployment, machineSet, machine, config, devMachine, devMachineTemplate,
    configTemplate, healthCheck, secret,
  ]

  /// What clusterctl has installed.
  package static let provider = KubeKind("clusterctl.cluster.x-k8s.io/v1alpha3", "Provider")

  /// Makes an API server serve all of them.
  package static func define(on client: KubeClient) async throws {
    for kind in clusterAPI + [provider] where kind != .secret {
      do { try await client.create(kind.definition) } catch let error as EaselError where error.code == "AlreadyExists"
      {}
    }
    for kind in clusterAPI + [provider] {
      while (try? await client.list(kind).objects) == nil { try await Task.sleep(for: .milliseconds(100)) }
    }
  }

  /// Without a schema.
  package var definition: KubeObject {
    let parts = apiVersion.split(separator: "/").map(String.init)
    let plural = "\(name.lowercased())s"
    return KubeObject(
      .customResourceDefinition, "\(plural).\(parts[0])",
      [
        "metadata": [
          "labels": ["clusterctl.cluster.x-k8s.io": ""],
          // Kubernetes asks for it in its own groups.
          "annotations": ["api-approved.kubernetes.io": "unapproved, for tests"],
        ],
        "spec": [
          "group": .string(parts[0]), "scope": "Namespaced",
          "names": ["kind": .string(name), "plural": .string(plural)],
          "versions": [
            [
              "name": .string(parts[1]), "served": true, "storage": true, "subresources": ["status": [:]],
              "schema": ["openAPIV3Schema": ["type": "object", "x-kubernetes-preserve-unknown-fields": true]],
            ]
          ],
        ],
      ])
  }
}
