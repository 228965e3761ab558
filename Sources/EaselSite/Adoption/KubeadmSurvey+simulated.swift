import EaselModel
import EaselRuntime
import EaselSiteAPI

/// On a simulated site, the host that is named is the control plane of a kubeadm cluster with two workers. Nothing is contacted.
extension KubeadmSurvey {
  func simulate() throws -> ClusterSurvey {
    let watched = site.clusters.first(named: request.cluster).flatMap { $0.isWatched ? $0 : nil }
    let hosts = try watched.map(hosts(of:)) ?? newHosts()
    var found = FoundCluster()
    found.uid = site.site.uid.derived("kubeadm-\(request.cluster)").text
    found.createdAt = site.site.metadata.createdAt
    found.version = (watched?.spec.kubernetesVersion ?? VersionCatalog.simulatedPatch(of: 33)).description
    found.endpoint = "\(hosts.first?.spec.address ?? ""):6443"
    found.configuration = ["controlPlaneEndpoint": .string(found.endpoint)]
    found.podNetworks = ["10.244.0.0/16"]
    found.serviceNetworks = ["10.96.0.0/12"]
    found.networkDaemonSet = "kube-flannel-ds"
    found.proxyMode = ""
    found.nodes = hosts.enumerated().map { index, host in
      var node = FoundCluster.Node()
      node.name = host.name
      node.address = host.spec.address
      node.isControlPlane = index == 0
      node.isReady = host.status.phase != .notReady
      node.kubeletVersion = found.version
      node.runtime = "containerd://simulated"
      return node
    }
    var survey = try propose(found, on: Dictionary(hosts.map { ($0.name, $0) }) { first, _ in first }, leftOut: [:])
    survey.adoption.sections?.insert(
      PlanSection("Simulated", ["this cluster exists only in the simulated site; no real host was contacted"]), at: 0)
    return survey
  }

  /// The control plane comes first.
  private func hosts(of cluster: Cluster) -> [Host] {
    site.machines.of(cluster.uid).sorted { $0.isControlPlane && !$1.isControlPlane }.compactMap { machine in
      machine.host.flatMap { site.hosts.first($0.uid) }
    }
  }

  private func newHosts() throws -> [Host] {
    guard let via = request.via.first else {
      throw EaselError(
        .usage, .noAddress, "easel adopt cluster needs --via HOST", advice: "on a simulated site, any new name will do")
    }
    if let cluster = site.hosts.first(named: via)?.status.cluster {
      throw EaselError(
        .refused, .hostClaimed, "host \(via) is in use by cluster \(cluster)",
        advice: "on a simulated site, any new name will do")
    }
    let names = [via, "\(request.cluster)-worker1", "\(request.cluster)-worker2"]
    return zip(names, site.newSimulatedHosts(names.count)).map { name, new in
      site.hosts.first(named: name)
        ?? Host(metadata: Metadata(name: name, uid: .fresh(), createdAt: site.now), spec: new.spec)
    }
  }
}

extension FoundHost {
  /// A host without changes, with the kubelet of Kubernetes' packages.
  static var simulated: FoundHost {
    var host = FoundHost()
    host.kubeletProgram = "/usr/bin/kubelet"
    host.isPackaged = true
    return host
  }
}
