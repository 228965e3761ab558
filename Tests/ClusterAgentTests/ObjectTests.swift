import EaselKube
import EaselModel
import EaselYAML
import Testing

@testable import EaselClusterAgent

@Suite struct OwnedFieldsTests {
  private func service(port: Int, label: String = "a", replicas: Int = 1) -> KubeObject {
    let fields: JSON = [
      "f:spec": ["f:ports": ["k:{\"port\":80}": [".": [:], "f:port": [:], "f:targetPort": [:]]]]
    ]
    var object = KubeObject(
      KubeKind("v1", "Service"), "web", in: "default",
      [
        "spec": [
          "replicas": .int(replicas),
          "ports": [["port": 443, "targetPort": 1], ["port": 80, "targetPort": .int(port)]],
        ]
      ])
    object.metadata.labels = ["x": .string(label)]
    object.metadata.managedFields = [
      ["manager": "kubectl", "operation": "Update", "fieldsV1": ["f:metadata": ["f:labels": ["f:x": [:]]]]],
      ["manager": "easel-agent", "operation": "Apply", "fieldsV1": fields],
    ]
    return object
  }

  @Test func `only the fields that the agent has set count`() {
    let digest = OwnedFields.digest(service(port: 8080))
    #expect(OwnedFields.digest(service(port: 8080, label: "b", replicas: 3)) == digest)
    #expect(OwnedFields.digest(service(port: 8081)) != digest)
  }

  @Test func `a field that another has taken is a change`() {
    var taken = service(port: 8080)
    taken.metadata.managedFields = [["manager": "kubectl", "operation": "Update", "fieldsV1": ["f:spec": [:]]]]
    #expect(OwnedFields.digest(taken) != OwnedFields.digest(service(port: 8080)))
  }
}

@Suite struct PlaceTests {
  @Test(arguments: [
    Place(KubeKind("apps/v1", "Deployment"), "web", in: "shop"), Place(KubeKind("v1", "Node"), "n1"),
    Place(KubeKind("rbac.authorization.k8s.io/v1", "ClusterRole"), "system:node"),
  ])
  func `a place is read as it was written`(place: Place) { #expect(Place(rawValue: place.rawValue) == place) }
}

@Suite struct RetentionTests {
  @Test(arguments: [
    (KubeKind("v1", "PersistentVolumeClaim"), true), (KubeKind("v1", "Namespace"), true),
    (KubeKind("apiextensions.k8s.io/v1", "CustomResourceDefinition"), true),
    (KubeKind("snapshot.storage.k8s.io/v1", "VolumeSnapshot"), true), (KubeKind("shop.example/v1", "Database"), true),
    (KubeKind("apps/v1", "StatefulSet"), false), (KubeKind("v1", "ConfigMap"), false),
    (KubeKind("networking.k8s.io/v1", "Ingress"), false),
  ])
  func `what can hold data stays`(kind: KubeKind, stays: Bool) { #expect(Retention.holdsData(kind) == stays) }
}

@Suite struct ChartLabelsTests {
  private let manifests = """
    ---
    # Source: shop/templates/web.yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data, labels: {app: shop}}
    ---
    this: is no object
    """

  @Test func `every object gets its layer's labels, and Helm keeps data`() {
    let text = ChartLabels.add(to: Array(manifests.utf8), layer: "shop", version: "1.0.0+build")
    #expect(text.components("easel.dev/layer: shop") == 2)
    #expect(text.components("1.0.0_build") == 2)
    #expect(text.components("helm.sh/resource-policy: keep") == 1)
    #expect(text.contains("this: is no object"))
  }

  @Test func `a definition keeps its schema, on one line`() throws {
    let definition = """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: a}
      spec:
        versions:
          - {name: "yes", description: "two\\nlines\\n--- #\\u0085 é", default: 1.5, pattern: '^\\d/$'}
      """
    func spec(_ text: String) throws -> JSON {
      try YAMLReader.documents(bytes: Array(text.utf8), file: "", dialect: .kubernetes)[0].root.json.spec
    }
    let text = ChartLabels.add(to: Array(definition.utf8), layer: "shop", version: "1")
    #expect(try spec(text) == spec(definition))
    #expect(text.split(separator: "\n").last?.hasPrefix("spec: {") == true)
  }
}

extension String {
  /// How often a text occurs.
  fileprivate func components(_ text: String) -> Int { ranges(of: text).count }
}
