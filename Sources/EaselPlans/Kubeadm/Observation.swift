internal import EaselHostPlan
internal import EaselModel

/// The queries of a poll. Each is a plan of its own: they run side by side, and one that fails or hangs does not hide the others.
enum KubeadmObservation {
  static func plans(_ part: PollPart, _ plan: KubeadmPlan) throws -> [HostPlan] {
    func query(_ name: String, _ title: String, _ arguments: [String]) throws -> HostPlan {
      // What a probe has not printed before its timeout would seem to be missing.
      let statuses: [Int32] = (0...127).filter { $0 != 124 || name != "probe" }
      let command = Command(["timeout", "12"] + arguments, successStatuses: statuses, changesHost: false)
      return try HostPlan(
        title: "observe \(plan.context.clusterName) from \(plan.member.nodeName)", readOnly: true,
        steps: [PlanStep("read-\(name)", title, .capture(command, output: name, secret: false), timeLimitSeconds: 15)])
    }
    func kubectl(_ arguments: [String]) -> [String] { plan.kubectl(arguments, timeoutSeconds: 8) }
    func etcdctl(_ arguments: [String]) -> [String] {
      plan.layout.etcdctl(arguments + ["-w", "json"], commandTimeoutSeconds: 4)
    }
    func probe() throws -> HostPlan {
      let command = plan.isWatched ? WatchVerb.probe.command() : HostProbe.command
      return try query("probe", "Check services, disks, routes and certificates", command)
    }
    func etcd(_ verb: WatchVerb, _ arguments: [String]) -> [String] {
      plan.isWatched ? verb.command() : etcdctl(arguments)
    }
    switch part {
    case .member:
      guard plan.isControlPlane else { return [try probe()] }
      return try [probe(), query("api", "Check that the API server is ready", kubectl(["get", "--raw", "/readyz"]))]
        + plans(.etcdStatus, plan)
    case .etcdStatus:
      return [
        try query(
          "etcd-status", "Read the status of the host's etcd member", etcd(.etcdStatus, ["endpoint", "status"]))
      ]
    case .inspectedMember:
      let inspect = (plan.isWatched ? WatchVerb.inspect.command : MemberVerb.inspect.command)([plan.member.address])
      return try [probe(), query("inspect", "Compare the host with its baseline, and check its API server", inspect)]
    case .inspectedAPI(let hasAgent, let includesPods):
      let arguments = [plan.member.address, includesPods ? "all" : "nodes", hasAgent ? plan.context.clusterName : "-"]
      let observe = (plan.isWatched ? WatchVerb.observe.command : MemberVerb.observe.command)(arguments)
      return [try query("observe", "Read the nodes, and search the cluster for defects", observe)]
    case .volumes(let paths): return [try query("sizes", "Measure the volumes", MemberVerb.measure.command(paths))]
    case .etcd:
      return [
        try query("etcd-members", "List the etcd members", etcd(.etcdMembers, ["member", "list"])),
        try query(
          "etcd-health", "Check the health of each etcd member", etcd(.etcdHealth, ["endpoint", "health", "--cluster"])),
      ]
    case .api(let hasAgent, let includesPods):
      var plans = [try query("nodes", "List the nodes", kubectl(["get", "nodes", "-o", KubectlOutput.nodesTemplate]))]
      if hasAgent {
        let words = ["-n", ClusterResource.namespace, "get", "easelclusters", plan.context.clusterName, "-o", "json"]
        plans.append(try query("agent", "Read what the cluster's agent reports", kubectl(words)))
      }
      guard includesPods else { return plans }
      let dns = [
        "-n", "kube-system", "get", "services,pods", "-l", "k8s-app=kube-dns", "-o", KubectlOutput.dnsTemplate,
      ]
      let pending = ["get", "pods", "-A", "--field-selector=status.phase=Pending", "-o", KubectlOutput.pendingTemplate]
      return plans + [
        try query("dns", "List the pods of CoreDNS", kubectl(dns)),
        try query("pending", "List the pods that have not started", kubectl(pending)),
      ]
    }
  }

  static func report(_ outputs: [String: String], of member: TaskContext.Member, now: Timestamp) -> MemberReport {
    var report = MemberReport(member)
    ProbeOutput.read(outputs["probe"] ?? "", into: &report, now: now)
    let inspection = outputs["inspect"].map(InspectionOutput.init)
    let outputs = outputs.merging(inspection?.outputs ?? [:]) { $1 }
    report.defects = inspection?.defects(of: member.nodeName) ?? []
    report.isInspected = inspection?.isComplete == true
    report.sharedKeys = inspection?.sharedKeys ?? [:]
    report.probe.unreadFile = inspection?.value("unread")
    report.probe.unjudged = inspection?.value("unjudged")
    report.probe.silentService = inspection?.value("silent")
    report.probe.login = inspection?.value("login")
    report.probe.dataDirectory = inspection?.value("data-directory")
    report.probe.peerURLs = inspection?.value("peer-urls")
    report.probe.encryptionFile = inspection?.value("encryption-file")
    report.probe.version = inspection?.value("version").flatMap(KubernetesVersion.init(release:))
    report.probe.runtimeName = inspection?.value("runtime").flatMap { $0 == "containerd" ? nil : $0 }
    if let error = inspection?.kubeletError {
      report.probe.kubelet = "restarting again and again"
      if !error.isEmpty {
        report.probe.logs = (report.probe.logs ?? [:]).merging(["kubelet": ProbeOutput.gist(of: error)]) { $1 }
      }
    }
    guard member.role == .controlPlane else { return report }
    report.probe.apiReady = outputs["api"].map { Substring($0).trimmed() == "ok" }
    report.status = inspection?.etcdStatus ?? EtcdOutput.status(outputs["etcd-status"])
    // Only a watched host reports its runtime. Its API server would not be ready without etcd.
    if inspection?.value("runtime") != nil, outputs["etcd-status"] != nil, report.status == nil,
      report.probe.apiReady == true
    {
      report.probe.etcd = nil
      report.probe.isEtcdHidden = true
    }
    return report
  }

  static func observation(_ outputs: [String: String], completing poll: ClusterPoll) -> ClusterObservation {
    let inspection = outputs["observe"].map(InspectionOutput.init)
    let outputs = outputs.merging(inspection?.outputs ?? [:]) { $1 }
    var api: ClusterObservation?
    if poll.apiSource != nil {
      let resource = EtcdOutput.decode(ClusterResource.Reading.self, outputs["agent"])
      api = ClusterObservation(apiHealthy: true, nodes: KubectlOutput.nodes(outputs["nodes"]), addOns: resource?.addOns)
      api?.definition = resource?.spec
      api?.dns = KubectlOutput.dns(outputs["dns"])
      api?.failedPulls = KubectlOutput.failedPulls(outputs["pending"])
      api?.defects = inspection.map { $0.defects(of: nil) + $0.missingMarks(of: poll.marks) }
      api?.volumes = inspection?.volumes
      api?.services = inspection?.services
      api?.inspectionError = inspection?.value("error")
      if inspection?.isComplete == true { api?.isInspected = true }
    }
    return poll.observation(
      api: api,
      members: poll.healthyMembers ?? EtcdOutput.members(list: outputs["etcd-members"], health: outputs["etcd-health"]))
  }
}
