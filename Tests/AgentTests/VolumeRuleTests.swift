import EaselModel
import Testing

@testable import EaselAgent

/// What a poll makes of volumes and services, and when a workload may be stopped.
@Suite struct VolumeRuleTests {
  private func observed(_ spec: JSON, claim: JSON = [:], namespace: JSON = [:]) throws -> ObservedVolume {
    var spec = spec
    spec.claimRef.uid = "1"
    let inspection = VolumeInspection(
      volumes: [["metadata": ["name": "pv"], "spec": spec]],
      claims: [["metadata": ["uid": "1", "name": "db", "namespace": "shop", "annotations": claim]]],
      namespaces: [["metadata": ["name": "shop", "annotations": namespace]]],
      nodes: (["n1", "n2"] as [JSON]).map { ["metadata": ["name": $0, "labels": ["kubernetes.io/hostname": $0]]] })
    return try #require(inspection.observed.first)
  }

  private func local(_ path: JSON = "/srv/db", on nodes: JSON = ["n2"]) -> JSON {
    let requirement: JSON = ["key": "kubernetes.io/hostname", "operator": "In", "values": nodes]
    return [
      "local": ["path": path],
      "nodeAffinity": ["required": ["nodeSelectorTerms": [["matchExpressions": [requirement]]]]],
    ]
  }

  @Test func `only a data folder on one node is covered`() throws {
    #expect(try observed(local()).node == "n2")
    #expect(try observed(local(on: ["deleted"])).node == "deleted")
    #expect(try observed(local(on: ["n1", "n2"])).uncovered == "a folder on no particular node")
    #expect(try observed(["csi": ["driver": "driver.longhorn.io"]]).uncovered == "driver.longhorn.io")
    for path in ["/", "/var", "/etc/shop", "/var/lib/kubelet/x", "/srv/../etc", "srv", "//etc"] {
      #expect(try observed(local(.string(path))).uncovered == "a folder of the system", "\(path)")
    }
  }

  @Test func `a claim's own choice comes before its namespace's`() throws {
    let skip: JSON = ["easel.dev/backup": "skip"]
    #expect(try observed(local(), namespace: skip).mode == .skip)
    #expect(try observed(local(), claim: ["easel.dev/backup": " Stopped"], namespace: skip).mode == .stopped)
    #expect(try observed(local(), claim: ["easel.dev/backup-command": "sync"], namespace: skip).mode == .command)
  }

  @Test(
    arguments: [
      ["easel.dev/backup": "stop"], ["easel.dev/backups": "stopped"], ["easel.io/backup": "stopped"],
      ["easel.dev/bakup": "stopped"], ["esael.dev/backup": "stopped"],
      ["easel.dev/backup": "command"], ["easel.dev/backup": "stopped", "easel.dev/backup-command": "sync"],
    ] as [JSON])
  func `a mistake in the annotations is named, and does not leave the volume out`(annotations: JSON) throws {
    let volume = try observed(local(), claim: annotations)
    #expect(volume.problem != nil && volume.isIncluded)
  }

  @Test func `a pod is stopped only if it would wait and come back`() {
    func obstacle(_ owner: JSON, _ spec: JSON = [:], node: JSON = [:]) -> String {
      let metadata: JSON = [
        "name": "db", "namespace": "shop", "ownerReferences": [["kind": owner, "controller": .bool(owner != .null)]],
      ]
      return WorkloadPause.obstacle(toStopping: ["metadata": metadata, "spec": spec], on: ["spec": node]) ?? "none"
    }
    let tainted: JSON = ["taints": [["key": "gpu", "effect": "NoSchedule"]]]
    #expect(obstacle("StatefulSet") == "none")
    #expect(obstacle("StatefulSet", ["tolerations": [["key": "gpu", "operator": "Exists"]]], node: tainted) == "none")
    #expect(obstacle("StatefulSet", node: tainted).contains("the taint gpu"))
    #expect(obstacle("StatefulSet", node: ["unschedulable": true]).contains("is cordoned"))
    #expect(obstacle("ReplicaSet", ["tolerations": [["operator": "Exists"]]]).contains("at once"))
    #expect(obstacle("Job").contains("count as failed"))
    #expect(obstacle(.null).contains("no controller"))
  }

  @Test func `what nothing serves is named, unless it is new or waits for someone`() {
    func object(_ name: JSON, _ spec: JSON, isNew: Bool = false) -> JSON {
      let created = isNew ? Timestamp.wallClock() : .zero
      return [
        "metadata": ["name": name, "namespace": "shop", "creationTimestamp": .string("\(created)")], "spec": spec,
      ]
    }
    var inspection = ServiceInspection()
    inspection.claims = [
      object("a", [:]), object("b", ["storageClassName": "fast"]), object("by-hand", ["storageClassName": ""]),
      object("new", [:], isNew: true),
    ]
    inspection.ingresses = [object("c", ["rules": [["host": "shop.example"]]])]
    inspection.services = [object("d", ["type": "LoadBalancer"]), object("inner", ["type": "ClusterIP"])]
    #expect(inspection.found.unserved.map(\.name) == ["shop/a", "shop/b", "shop/c", "shop/d"])

    let standard: JSON = ["metadata": ["name": "x", "annotations": ["kubernetes.io/is-default-class": "true"]]]
    (inspection.storageClasses, inspection.ingressClasses) = ([standard], [standard])
    inspection.services[0].status.loadBalancer.ingress = [["ip": "192.0.2.240"]]
    #expect(inspection.found.unserved.map(\.reason) == ["there is no storage class fast"])
    #expect(inspection.found.entrances.map { $0.routes + $0.addresses } == [["shop.example/"], ["192.0.2.240"]])
  }
}
