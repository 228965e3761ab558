import CSys
import EaselHostPlan
import EaselModel
import Glibc

/// Checks a cluster from a control plane: starts a pod on each node and a Service for them, lets the pods use both, and deletes them.
///
/// The pods have the pause image, which every node has, and run the node's own agent from a mount.
struct CheckRun {
  static let label = "easel.internal/check"
  /// Each pod connects to the pods of this many other nodes, in a ring.
  static let peers = 8
  /// How many pods connect at the same time.
  private static let concurrency = 16
  private static let container = "check"
  static let namespace = "/api/v1/namespaces/kube-system"
  private static let startSeconds: Int64 = 90

  private static let ownConfiguration = "/etc/easel/settings/containerd.toml"

  /// As this host's runtime or kubelet names it.
  static var pauseImage: String {
    let files =
      [ownConfiguration, "/etc/containerd/config.toml", "/etc/crio/crio.conf"]
      + HostReader().paths(matching: "/etc/crio/crio.conf.d/*") + ["/var/lib/kubelet/kubeadm-flags.env"]
    let lines: [Substring] = files.compactMap(Files.text).flatMap { $0.split(separator: "\n") }.map {
      $0.prefix { $0 != "#" }
    }
    let separators: Set<Character> = [" ", "\t", "\"", "'", "="]
    let words: [Substring] = lines.flatMap { line in line.split(whereSeparator: separators.contains) }
    let keys: [Substring] = ["sandbox_image", "sandbox", "pause_image", "--pod-infra-container-image"]
    return zip(words, words.dropFirst()).first { keys.contains($0) && $1.contains(":") }.map { String($1) }
      ?? "registry.k8s.io/pause:3.10"
  }

  /// The nodes of an adopted cluster can each have another one. A node lists only its largest images, so the others may pull it.
  private func image(on node: String) -> (name: String, pullPolicy: String) {
    guard Files.status(Self.ownConfiguration) == nil else { return (Self.pauseImage, "Never") }
    let listed = (try? api.get("/api/v1/nodes/\(node.percentEncoded)?resourceVersion=0"))?.status.images.array ?? []
    let names = listed.flatMap { $0.names.array ?? [] }.map(\.orEmpty).filter { $0.contains("/pause:") }
    return (names.first { $0 == Self.pauseImage } ?? names.first ?? Self.pauseImage, "IfNotPresent")
  }

  let api: APIClient
  let nodes: [String]
  let name: String
  /// False in a cluster that is only watched.
  var recordsBaseline = true

  init(api: APIClient, nodes: [String], name: String = ClusterCheck.namePrefix + Files.randomName().prefix(6)) {
    self.api = api
    self.nodes = nodes
    self.name = name
  }

  func run() -> ClusterCheck {
    var result = ClusterCheck(checkedAt: .wallClock(), nodes: nodes.count, passed: [])
    defer { remove(name) }
    do {
      try removeLeftovers()
      let baseline = try ObjectBaseline(api)
      // The check does not depend on it, and the next one tries again.
      if recordsBaseline { try? baseline.record() }
      let hasDNS = try baseline.hasDNS || api.get("/apis/apps/v1/namespaces/kube-system/deployments/coredns") != nil
      let service = try create("services", service)
      for (index, node) in nodes.enumerated() { try create("pods", pod(index, on: node)) }
      let pods = try waitForPods(&result.failures)
      result.nodes = pods.count
      guard result.failures.isEmpty, !pods.isEmpty else { return result }
      result.failures = reach(from: pods, service: service.spec.clusterIP.orEmpty, resolves: hasDNS)
      if let part = result.failures.first?.part, let system = try? api.list("\(Self.namespace)/pods") {
        result.failures += Self.stuckPods(system).map { .init(part, $0) }
      }
      let parts: [ClusterCheck.Part] =
        [.pods] + (pods.count > 1 ? [.network, .largePackets] : []) + [.service] + (hasDNS ? [.dns] : [])
      result.passed = Array(parts.prefix { part in !result.failures.contains { $0.part == part } })
      if let failure = result.failures.first, ![.pods, .largePackets].contains(failure.part), let policy = networkPolicy
      {
        result.refusal = "the NetworkPolicy \(policy) applies to the test pods, and \(failure.message)"
        result.failures = []
      }
    } catch {
      result.failures.append(.init(.pods, "the test pods could not be created: \(error)"))
    }
    return result
  }

  /// The pods that cannot start, such as kube-proxy or a network's agent: the likely cause of a failed connection.
  static func stuckPods(_ pods: [JSON]) -> [String] {
    let lines = pods.compactMap { pod -> String? in
      let containers = (pod.status.initContainerStatuses.array ?? []) + (pod.status.containerStatuses.array ?? [])
      let waiting = containers.map(\.state.waiting).first {
        !["", "ContainerCreating", "PodInitializing"].contains($0.reason.orEmpty)
      }
      return waiting.map {
        let reason = [$0.reason.orEmpty, String($0.message.orEmpty.prefix(300))].filter { !$0.isEmpty }
        return "the pod \(pod.qualifiedName) on \(pod.spec.nodeName.orEmpty) does not run: "
          + reason.joined(separator: ": ")
      }
    }
    return Array(lines.prefix(5))
  }

  private var networkPolicy: String? {
    Self.restrictingPolicy(
      among: (try? api.list("/apis/networking.k8s.io/v1/namespaces/kube-system/networkpolicies")) ?? [])
  }

  /// One that restricts all pods of the namespace, unless another one is meant for the test pods.
  static func restrictingPolicy(among policies: [JSON]) -> String? {
    guard !policies.contains(where: { $0.spec.podSelector.text.contains(Self.label) }) else { return nil }
    let general = policies.filter { $0.spec.podSelector.object?.isEmpty != false }
    // An empty rule admits everything.
    let closed = ["Ingress", "Egress"].filter { direction in
      !general.contains { $0.spec[direction.lowercased()].array?.contains([:]) == true }
    }
    return general.first { ($0.spec.policyTypes.array ?? []).contains { closed.contains($0.orEmpty) } }?.qualifiedName
  }

  // MARK: Objects

  var labels: JSON { [Self.label: .string(name), "app.kubernetes.io/managed-by": "easel"] }

  var service: JSON {
    [
      "metadata": ["name": .string(name), "labels": labels],
      "spec": ["selector": labels, "ports": [["port": .int(Int(CheckPod.port))]]],
    ]
  }

  /// The scheduler places it, so that is checked too. If this process is killed, it ends with its deadline.
  func pod(_ index: Int, on node: String) -> JSON {
    let field: JSON = ["key": "metadata.name", "operator": "In", "values": [.string(node)]]
    let security: JSON = [
      "runAsUser": 65535, "runAsNonRoot": true, "allowPrivilegeEscalation": false, "readOnlyRootFilesystem": true,
      "capabilities": ["drop": ["ALL"]], "seLinuxOptions": ["type": "spc_t"],
    ]
    let image = image(on: node)
    let container: JSON = [
      "name": .string(Self.container), "image": .string(image.name), "imagePullPolicy": .string(image.pullPolicy),
      "securityContext": security,
      "command": ["/easel-agent", "member", .string(MemberVerb.echo.rawValue)],
      "volumeMounts": [["name": "agent", "mountPath": "/easel-agent", "readOnly": true]],
    ]
    var spec: JSON = [
      "restartPolicy": "Never", "activeDeadlineSeconds": .int(CheckPod.lifeSeconds), "terminationGracePeriodSeconds": 0,
      "automountServiceAccountToken": false, "enableServiceLinks": false, "tolerations": [["operator": "Exists"]],
      "containers": [container],
    ]
    spec.volumes = [["name": "agent", "hostPath": ["path": .string(MemberDeclaration.agentLink), "type": "File"]]]
    spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms = [
      ["matchFields": [field]]
    ]
    return ["metadata": ["name": "\(name)-\(index)", "labels": labels], "spec": spec]
  }

  @discardableResult func create(_ collection: String, _ object: JSON) throws -> JSON {
    try api.request("POST", "\(Self.namespace)/\(collection)", body: object).value()
  }

  func remove(_ name: String) {
    _ = try? api.request("DELETE", "\(Self.namespace)/pods?gracePeriodSeconds=0&labelSelector=\(Self.label)%3D\(name)")
    _ = try? api.request("DELETE", "\(Self.namespace)/services/\(name)")
  }

  /// Of checks that were killed. Younger objects may belong to one that is running.
  func removeLeftovers(olderThan seconds: Double = Double(CheckPod.lifeSeconds)) throws {
    let objects = try ["services", "pods"].flatMap {
      try api.list("\(Self.namespace)/\($0)?labelSelector=\(Self.label)")
    }
    let old = objects.filter { object in
      Timestamp(object.metadata.creationTimestamp.orEmpty).map(Timestamp.wallClock().seconds) ?? 0
        > seconds
    }
    for name in Set(old.map(\.metadata.labels[Self.label].orEmpty)) {
      PromiseCheck(api: api, name: name, nodes: []).remove()
    }
  }

  // MARK: Starting

  /// A node that has no room for another pod is left out.
  ///
  /// - Returns: the pods that run.
  private func waitForPods(_ failures: inout [ClusterCheck.Failure]) throws -> [JSON] {
    let start = csys_boot_milliseconds()
    while true {
      let pods = try api.list("\(Self.namespace)/pods?labelSelector=\(Self.label)%3D\(name)").filter {
        !$0.condition("PodScheduled").message.orEmpty.contains("Too many pods") && $0.status.reason != "OutOfpods"
      }
      let waiting = pods.filter { $0.status.phase != "Running" || $0.status.podIP == .null }
      if waiting.isEmpty { return pods }
      let seconds = (csys_boot_milliseconds() - start) / 1000
      // A kubelet tries again after about 15 s, so one failure is not waited out for longer.
      let events = seconds < 20 ? [] : try api.list("\(Self.namespace)/events?fieldSelector=type%3DWarning")
      let reasons = waiting.map { pod in
        pod.status.message.string ?? events.last { $0.involvedObject.uid == pod.metadata.uid }?.message.string
          ?? (pod.status.phase == "Failed" ? "it has exited" : nil)
      }
      if seconds >= Self.startSeconds || !reasons.contains(nil) {
        failures += zip(waiting, reasons).map { pod, reason in
          let fallback =
            pod.spec.nodeName == .null ? "no scheduler has placed it" : "it is still pending after \(seconds) s"
          let index = Int(pod.metadata.name.orEmpty.dropFirst(name.count + 1)) ?? 0
          return .init(.pods, "a pod does not start on \(nodes.dropFirst(index).first ?? ""): \(reason ?? fallback)")
        }
        return pods
      }
      usleep(seconds < 10 ? 200_000 : 1_000_000)
    }
  }

  // MARK: Connecting

  private func reach(from pods: [JSON], service: String, resolves: Bool) -> [ClusterCheck.Failure] {
    func start(in index: Int) throws -> PodCommand {
      let peers = (1..<min(pods.count, Self.peers + 1)).map { pods[(index + $0) % pods.count] }
      let arguments =
        ["/easel-agent", "member", MemberVerb.reach.rawValue, service, resolves ? name : "-"]
        + peers.map { "\($0.spec.nodeName.orEmpty)=\($0.status.podIP.orEmpty)" }
      let pod = "\(Self.namespace)/pods/\(pods[index].metadata.name.orEmpty)"
      return try PodCommand(arguments, in: Self.container, of: pod, api, seconds: 60)
    }
    var failures: [ClusterCheck.Failure] = []
    for first in stride(from: 0, to: pods.count, by: Self.concurrency) where failures.count < 20 {
      let commands = pods.indices.dropFirst(first).prefix(Self.concurrency).map { index in
        (node: pods[index].spec.nodeName.orEmpty, command: Result { try start(in: index) })
      }
      failures += commands.flatMap { Self.failures(of: $0.command, on: $0.node) }
    }
    return ClusterCheck.Part.allCases.flatMap { part in
      failures.filter { $0.part == part }.sorted { $0.message < $1.message }
    }
  }

  private static func failures(of command: Result<PodCommand, any Error>, on node: String) -> [ClusterCheck.Failure] {
    do {
      let output = try command.get().output()
      guard let found = try? JSON(parsing: output).array else { throw APIError("its output is malformed") }
      return found.map {
        .init(ClusterCheck.Part(rawValue: $0.part.orEmpty) ?? .pods, "a pod on \(node) \($0.message.orEmpty)")
      }
    } catch {
      return [.init(.pods, "no command can be run in a pod on \(node): \(error)")]
    }
  }
}
