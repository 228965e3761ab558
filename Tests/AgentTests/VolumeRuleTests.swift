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

  @Test(arguments: Volume.Annotation.all.filter { $0 != Volume.Annotation.mode }.sorted())
  func `an annotation for claims is called misplaced on a namespace`(name: String) throws {
    let volume = try observed(local(), namespace: .object([name: "x"]))
    #expect(volume.problem == "its namespace has the annotation \(name), which belongs on a claim")
  }

  @Test func `a volume whose folder contains another is not backed up`() {
    let paths: [JSON] = ["/srv/a/", "/srv/a/b/c", "/srv/ab", "/srv/ab"]
    let names = paths.indices.map { JSON.string("v\($0)") }
    let volumes = zip(names, paths).map { name, path -> JSON in
      var spec = local(path)
      spec.claimRef.uid = name
      return ["metadata": ["name": name], "spec": spec]
    }
    let claims = names.map { name -> JSON in ["metadata": ["uid": name, "name": name, "namespace": "shop"]] }
    let found = VolumeInspection(volumes: volumes, claims: claims, namespaces: [], nodes: []).observed
    #expect(found.map { $0.problem?.contains("that of volume shop/v1") } == [true, nil, nil, nil])
    #expect(found.map(\.nested) == ["shop/v1", nil, nil, nil])
  }

  @Test(arguments: [#"["dump","-pSecret",]"#, #" [ 'dump', '-pSecret' ]"#, "[dump, -pSecret]", #"["dump", 1]"#, "[]"])
  func `a list with a mistake does not reach a shell`(command: String) {
    let failure = #expect(throws: StepFailure.self) { try ClaimCommand.arguments(of: command) }
    #expect(failure?.message == "it is not a valid list of strings in JSON")
  }

  @Test(arguments: [(#"[ "a" = "a" ] && [ -d / ]"#, true), ("[[ -d / ]]", true), ("false | cat", false)])
  func `a command fails with any part of its pipeline`(command: String, succeeds: Bool) async throws {
    let arguments = try ["bash"] + ClaimCommand.arguments(of: command).dropFirst()
    #expect(await (Subprocess.output(arguments) != nil) == succeeds)
  }

  @Test func `a backup needs the disk of the last one, or the one that its claim names`() {
    func backup(on mountPoint: String) -> VolumeBackup {
      let spec = VolumeBackup.Spec(
        cluster: ObjectReference(kind: .cluster, name: "edge", uid: UID("1")), claim: "shop/db", volume: "pv",
        node: "n2",
        path: "/mnt/a/db",
        takenAt: .zero, mode: .running)
      var backup = VolumeBackup(metadata: Metadata(name: "b", uid: UID("2"), createdAt: .zero), spec: spec)
      backup.status.mountPoint = mountPoint
      return backup
    }
    func passes(on found: String, last: String, chosen: String? = nil) -> Bool {
      (try? backup(on: found).requireDisk(chosen: chosen, last: backup(on: last))) != nil
    }
    #expect(passes(on: "/mnt/a", last: "/mnt/a") && passes(on: "/mnt/a", last: "/"))
    #expect(!passes(on: "/", last: "/mnt/a") && !passes(on: "/", last: "/", chosen: "/mnt/a"))
    #expect(passes(on: "/", last: "/mnt/a", chosen: "/") && passes(on: "/mnt/a", last: "/", chosen: "/mnt/a/"))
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

    inspection.services[1].spec.ports = [["name": "http", "port": 80]]
    let backends: [JSON] = [
      ["name": "inner", "port": ["number": 80]], ["name": "inner", "port": ["name": "http"]],
      ["name": "inner", "port": ["number": 8080]], ["name": "iner", "port": ["number": 80]],
    ]
    inspection.ingresses = backends.map {
      object("c", ["rules": [["http": ["paths": [["backend": ["service": $0]]]]]]])
    }
    #expect(
      inspection.found.unserved.filter { $0.lacksBackend == true }.map(\.reason).sorted() == [
        "the Service inner has no port 8080", "there is no Service iner",
      ])
  }

  @Test func `a backup that a target lacks is reported once, and can be found again`() {
    let spec = VolumeBackup.Spec(
      cluster: ObjectReference(kind: .cluster, name: "edge", uid: UID("1")), claim: "shop/db", volume: "pv", node: "n2",
      path: "/srv/db", takenAt: .zero, mode: .running)
    var backup = VolumeBackup(metadata: Metadata(name: "b", uid: UID("2"), createdAt: .zero), spec: spec)
    backup.status.targets = ["/nas", "stick:A"]
    #expect(backup.compare(with: ["/nas": ["b"], "/other": []]).isEmpty && backup.status.missingAt == nil)
    #expect(backup.compare(with: ["stick:A": ["a"]]) == ["stick:A"] && !backup.isMissing)
    #expect(backup.targetWords == ["/nas", "stick:A (missing)"])
    #expect(backup.compare(with: ["/nas": []]) == ["/nas"] && backup.isMissing)
    #expect(backup.compare(with: ["/nas": [], "stick:A": ["b"]]).isEmpty && backup.status.missingAt == ["/nas"])
  }
}
