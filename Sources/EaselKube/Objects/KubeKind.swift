import EaselModel

/// A kind of object as manifests name it: `apps/v1`, `Deployment`.
package struct KubeKind: Hashable, Sendable, CustomStringConvertible {
  package var apiVersion: String
  package var name: String
  package var description: String { name }

  package init(_ apiVersion: String, _ name: String) { (self.apiVersion, self.name) = (apiVersion, name) }

  package static let configMap = KubeKind("v1", "ConfigMap")
  package static let customResourceDefinition = KubeKind("apiextensions.k8s.io/v1", "CustomResourceDefinition")
  package static let daemonSet = KubeKind("apps/v1", "DaemonSet")
  package static let deployment = KubeKind("apps/v1", "Deployment")
  package static let event = KubeKind("v1", "Event")
  package static let job = KubeKind("batch/v1", "Job")
  package static let lease = KubeKind("coordination.k8s.io/v1", "Lease")
  package static let namespace = KubeKind("v1", "Namespace")
  package static let node = KubeKind("v1", "Node")
  package static let persistentVolumeClaim = KubeKind("v1", "PersistentVolumeClaim")
  package static let pod = KubeKind("v1", "Pod")
  package static let secret = KubeKind("v1", "Secret")
  package static let statefulSet = KubeKind("apps/v1", "StatefulSet")
}
