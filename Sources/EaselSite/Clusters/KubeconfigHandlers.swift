import EaselModel
import EaselProcess
import EaselRuntime
import EaselSimulation
import EaselSiteAPI
import FoundationEssentials

extension GetKubeconfig: HandledRequest {
  func handle(_ call: Call) throws -> SentSecret {
    let cluster = try call.snapshot.require(Cluster.self, cluster)
    let text = try call.kubeconfig(of: cluster)
    try call.audit("read-kubeconfig", of: ObjectReference(cluster), detail: "administrator's kubeconfig")
    return SentSecret(Secret(text))
  }
}

extension ImportKubeconfig: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let (cluster, store) = (try call.snapshot.require(Cluster.self, cluster), try call.store)
    let intent = Intent.setKubeconfig(cluster: cluster.name)
    // A refusal comes before any request is sent.
    _ = try Preview.of(intent, as: call.actor, in: call.snapshot)
    try blocking {
      try await ControllerCluster.verify(kubeconfig: kubeconfig.secret, named: file, for: cluster, in: store)
    }
    return try SubmitChanges(Changes([intent]), secrets: [cluster.name: ["kubeconfig": kubeconfig]]).handle(call)[0]
      .message
  }
}

extension MatchesLogin: HandledRequest {
  func handle(_ call: Call) throws -> Bool {
    let secret = try ObjectReference(call.snapshot.require(Cluster.self, cluster)).secret(name)
    return try call.store.read { try $0.secret(secret) }?.text
      == login.secret.withBytes { Data($0).base64EncodedString() }
  }
}

extension Call {
  /// The administrator's kubeconfig, with an address that responds from here.
  func kubeconfig(of cluster: Cluster) throws -> String {
    let snapshot = try snapshot
    if snapshot.site.spec.simulation != nil {
      throw EaselError(
        .notFound, .noKubeconfig, "cluster \(cluster.name) is simulated: it has no API and no kubeconfig",
        advice: "see its state with: \(easel: "describe cluster \(cluster.name)")")
    }
    guard let secret = try site.storedKubeconfig(of: cluster) else {
      throw EaselError(
        .notFound, .noKubeconfig, "cluster \(cluster.name) has no kubeconfig yet",
        advice: "it is created with the first control-plane machine:  \(easel: "describe cluster \(cluster.name)")")
    }
    var text = secret.text
    let planes = snapshot.machines.filter {
      $0.spec.cluster.uid == cluster.uid && $0.isControlPlane && $0.status.joinedAt != nil && $0.host != nil
    }
    let isServed = planes.contains { !$0.missingParts(of: NodeSettings(cluster.spec)).contains(.virtualIP) }
    if cluster.endpointIsMembersOwn, let address = cluster.spec.controlPlane.virtualIP, isServed {
      text = KubeconfigText.text(text, through: address)
    } else if cluster.endpointIsMembersOwn, cluster.endpointOrDefault.hasSuffix(":6443") {
      let (serving, others) = KubeconfigText.servers(
        among: planes.map { ($0.spec.nodeName, $0.address) }, observed: cluster.status.observed)
      let addresses = serving + others
      let open = OpenPort.first(of: serving, port: 6443) ?? OpenPort.first(of: others, port: 6443)
      if let address = open ?? addresses.first { text = KubeconfigText.text(text, through: address) }
      if open == nil {
        say(
          "no control plane of \(cluster.name) answers from here at port 6443 (\(addresses.joined(separator: ", "))): open the way, "
            + "or make one, for example ssh -L 6443:127.0.0.1:6443 HOST, and put https://127.0.0.1:6443 in as the server"
        )
      }
    }
    if !planes.isEmpty {
      text = try KubeconfigText.text(
        text, addingContextsFor: planes.map { ($0.name, $0.address) }, port: cluster.apiPort)
    }
    return text
  }
}

extension LocalSite {
  func storedKubeconfig(of cluster: Cluster) throws -> Secret? {
    try cluster.spec.has(.clusterAPI)
      ? ControllerCluster.kubeconfig(of: cluster, in: store)
      : store.read { try $0.secret("cluster/\(cluster.uid)/kubeconfig") }
  }
}
