import EaselEngine
import EaselModel
import EaselSimulation
import Testing

/// What a site repairs unasked, and when.
@Suite struct RepairScheduleTests {
  private func site(_ options: [String: String] = ["repair": "all"], planes: Int = 3) throws -> UnattendedSite {
    let site = try UnattendedSite(Scene.running(planes, 1), options)
    site.site.checksStatus = false
    try site.run(seconds: 300)
    return site
  }

  private func forecast(_ site: UnattendedSite) throws -> String {
    try site.scene.diagnosis().findings.flatMap { $0.automation ?? [] }.joined(separator: "\n")
  }

  private func tasks(_ site: UnattendedSite) throws -> [String] {
    try site.site.snapshot().operations.filter { $0.spec.actor == Actor.automation.name }.flatMap(site.scene.tasks)
  }

  @Test(arguments: HandEdit.Kind.allCases, ["drift", "all"])
  func `no edit is undone, and a mismatch stops the automation for its host alone`(kind: HandEdit.Kind, repair: String)
    throws
  {
    let site = try site(["repair": repair])
    site.site.world.editByHand(kind, on: "host-1")
    for host: UID in ["host-1", "host-4"] { site.site.world.setDefect(.fileMissing, on: host) }
    try site.run(days: 1)
    let hosts = site.site.world.hosts
    #expect(hosts["host-1"]?.edits?.map(\.kind) == [kind] && hosts["host-4"]?.defects == [])
    #expect(hosts["host-1"]?.defects.isEmpty == (kind == .runtimeSetting))
    #expect(site.firing.map(\.cause) == [kind == .runtimeSetting ? "Changed" : "Mismatch"])
  }

  @Test func `each fault has its own hour, and the finding names its end`() throws {
    let site = try site([:])
    site.site.world.setDefect(.fileMissing, on: "host-1")
    try site.run(seconds: 1800)
    let announced = try forecast(site)
    site.site.world.setDefect(.kubeletStopped, on: "host-1")
    site.site.world.edit(cluster: try site.scene.cluster().uid) {
      $0.objectDefects = [.init(.missing, "DaemonSet kube-system/kube-proxy")]
    }
    try site.run(seconds: 1790)
    #expect(site.submitted.isEmpty)
    try site.run(seconds: 600)
    #expect(announced.contains("at \(try #require(site.submitted.first).at.description.prefix(19))Z"))
    #expect(announced.contains("easel host maintenance h1 on"))
    #expect(try tasks(site) == ["backup h1", "restore-host h1", "check-cluster h2"])
    #expect(site.site.world.hosts["host-1"]?.defects == [.kubeletStopped])
    try site.run(seconds: 1500)
    #expect(try site.scene.diagnosis().healthy)
  }

  @Test(arguments: [SimulatedHost.Defect.kubeletStopped, .runtimeStopped])
  func `a repair does not wait for the only node, whose own repair is due next`(later: SimulatedHost.Defect) throws {
    let site = try UnattendedSite(Scene.running(1))
    site.site.checksStatus = false
    try site.run(seconds: 300)
    site.site.world.setDefect(.fileMissing, on: "host-1")
    try site.run(seconds: 3540)
    site.site.world.setDefect(later, on: "host-1")
    try site.run(seconds: 3600)
    let repairs = try site.site.snapshot().operations.filter { $0.spec.verb == .repairCluster }
    #expect(repairs.map(\.status.phase) == [.succeeded, .succeeded], "\(repairs.map(\.status.message))")
    #expect(try site.scene.diagnosis().healthy)
  }

  @Test(arguments: [false, true])
  func `an outage shortens the wait only for its cause, and not beside an edit`(isEdited: Bool) throws {
    let site = try site(planes: 1)
    if isEdited { site.site.world.editByHand(.runtimeSetting, on: "host-1") }
    for defect in [SimulatedHost.Defect.kubeletStopped, .controlPlaneStopped] {
      site.site.world.setDefect(defect, on: "host-1")
    }
    site.site.world.setDefect(.fileMissing, on: "host-2")
    try site.run(seconds: 300)
    #expect(site.site.world.hosts["host-1"]?.defects.isEmpty != isEdited)
    #expect(site.site.world.hosts["host-2"]?.defects == [.fileMissing])
  }

  @Test(arguments: [false, true])
  func `a login holds the repair, also one that begins during its backup`(isLate: Bool) throws {
    let site = try site()
    site.site.world.setDefect(.kubeletStopped, on: "host-2")
    try site.run(seconds: 3590)
    while isLate, site.submitted.isEmpty { try site.run(seconds: 1) }
    site.site.world.setLogin(true, on: "host-2")
    try site.run(seconds: 120)
    #expect(try site.scene.cluster().status.operation == nil)
    try site.run(days: 1)
    #expect(try forecast(site).contains("while someone is logged in on h2"))
    site.site.world.setLogin(false, on: "host-2")
    try site.run(seconds: 300)
    #expect(try site.scene.clusterWorks())
  }

  @Test(arguments: [1, 3], [false, true])
  func `a new address does not return etcd to its old directory`(planes: Int, isAccepted: Bool) throws {
    let site = try site(["follow-addresses": "on"], planes: planes)
    site.site.world.editByHand(.dataDirectory, on: "host-1")
    if isAccepted {
      try site.run(seconds: 60)
      try site.scene.run(.run(.acceptChanges, cluster: "edge"))
    }
    site.site.world.lease("192.168.77.99", to: "host-1")
    try site.run(days: 1)
    #expect(site.site.world.hosts["host-1"]?.edits?.map(\.kind) == [.dataDirectory])
  }

  @Test func `a control plane is not touched if its backup fails`() throws {
    let site = try site(planes: 1)
    for defect in [SimulatedHost.Defect.keysMissing, .fileMissing] { site.site.world.setDefect(defect, on: "host-1") }
    try site.run(seconds: 4000)
    #expect(try tasks(site) == ["backup h1"] && site.firing.contains { $0.cause == "OperationStopped" })
  }

  @Test func `the backups before repairs do not displace the others`() {
    let backups = (0..<30).map { number in
      var spec = Backup.Spec(cluster: "edge", takenAt: Scene.start.adding(seconds: Double(number)))
      spec.isPrecaution = number >= 10
      return Backup(metadata: Metadata(name: "\(number)", uid: UID("\(number)"), createdAt: spec.takenAt), spec: spec)
    }
    #expect(
      Backup.outdated(backups, Site.History(), at: Scene.start).compactMap { Int($0.name) }.sorted() == Array(10..<27))
  }

  @Test func `a fallen revision stops all automation in the cluster`() throws {
    let site = try site()
    site.site.world.edit(cluster: try site.scene.cluster().uid) {
      ($0.revision, $0.certificatesEnd) = (5, Scene.start.adding(seconds: 999_999))
    }
    site.site.world.setDefect(.fileMissing, on: "host-4")
    try site.run(days: 1)
    #expect(
      site.submitted.isEmpty && site.firing.count { $0.automation?.first?.contains("revision fell") == true } == 2)
  }

  @Test func `only an enforced item is overwritten, and none that data depends on can be enforced`() throws {
    let site = try site(["enforce": HandEdit.Kind.runtimeSetting.path])
    site.site.world.editByHand(.runtimeSetting, on: "host-4")
    site.site.world.edit(cluster: try site.scene.cluster().uid) {
      $0.objectDefects = [.init(.changed, "ConfigMap kube-system/coredns")]
    }
    try site.run(days: 1)
    #expect(try site.scene.diagnosis().findings.map(\.items) == [["ConfigMap/kube-system/coredns"]])
    for kind in HandEdit.Kind.allCases.dropFirst() {
      #expect(throws: EaselError.self) { try site.scene.configure(["enforce": kind.path]) }
    }
  }

  @Test func `a host that was reset with kubeadm is not brought back`() throws {
    let site = try site()
    let files = ["/etc/kubernetes/pki/ca.crt", "/etc/kubernetes/kubelet.conf", "/var/lib/kubelet/config.yaml"]
    site.site.world.edit(cluster: try site.scene.cluster().uid) {
      $0.objectDefects = files.map { .init(.missing, $0, on: "h4") }
    }
    try site.run(days: 1)
    #expect(try site.submitted.isEmpty && forecast(site).contains("easel remove machine edge-workers-1"))
  }

  @Test func `a second manifest and a label with another value stay`() throws {
    let site = try site()
    var label = ClusterObservation.Defect(.nodeMark, "label rack=r1", on: "h4")
    label.difference = ["+ label rack=r2"]
    site.site.world.edit(cluster: try site.scene.cluster().uid) {
      $0.objectDefects = [label, .init(.duplicateManifest, "/etc/kubernetes/manifests/etcd.bak", on: "h1")]
    }
    try site.run(days: 1)
    #expect(site.submitted.isEmpty && site.firing.count == 2)
  }
}
