import CSys
import EaselHostPlan
import EaselModel
import Glibc

/// The part of a poll that asks one API server about the whole cluster. Nodes and pods are printed with the fields of the kubectl
/// templates that a site uses for older agents.
struct APIInspection {
  /// A leader renews its lease every 2 s, and a successor takes over after 15 s.
  private static let leaseSeconds = 20.0

  let api: APIClient
  let cluster: String
  /// False in a cluster that is only watched.
  var hasBaseline = true

  /// Whether the row is of a defect that is normal while the host's control plane starts.
  static func mayLag(_ row: Row) -> Bool {
    [ClusterObservation.Defect.Kind.leaseStalled, .sandboxFails].contains {
      row.fields.starts(with: ["defect", $0.rawValue])
    }
  }

  /// Without the rows that may lag, while this host's kubelet is starting.
  func settledRows(includesPods: Bool) async -> [Row] {
    let rows = rows(includesPods: includesPods)
    guard rows.contains(where: Self.mayLag), await UnitStatus.read(["kubelet"])["kubelet"]?.isStarting == true else {
      return rows
    }
    return rows.filter { !Self.mayLag($0) }
  }

  /// A part that fails does not hide the others. The row `inspected` says that none has failed.
  func rows(includesPods: Bool) -> [Row] {
    // The site ends this process after 12 s, and would lose all rows.
    api.deadline = csys_boot_milliseconds() + 11_000
    var listed: [JSON] = []
    func nodes() throws -> [Row] {
      listed = try api.list("/api/v1/nodes")
      return Self.rows(ofNodes: listed)
    }
    func volumes() throws -> [Row] { listed.isEmpty ? [] : try VolumeInspection.rows(api, nodes: listed) }
    let parts =
      [nodes, definition, volumes]
      + (includesPods
        ? [{ try dns(nodes: listed) }, pendingPods, objects, extensions, leases, writes, secrets, services] : [])
    var (rows, isComplete) = ([Row](), includesPods)
    for part in parts {
      do { rows += try part() } catch {
        isComplete = false
        guard (error as? APIError)?.status == 403, rows.isEmpty, hasBaseline else {
          rows.append(["error", "\(error)"])
          continue
        }
        return [Row(.init(.missing, MemberDeclaration.adminBinding, detail: "or it was changed: \(error)"))]
      }
    }
    return rows + (isComplete ? [["inspected", "all"]] : [])
  }

  private static func rows(ofNodes nodes: [JSON]) -> [Row] {
    nodes.flatMap { node -> [Row] in
      let isCordoned = node.spec.unschedulable == true && node.metadata.annotations[Volume.pauseAnnotation] == .null
      let (name, info) = (node.metadata.name.orEmpty, node.status.nodeInfo)
      let labels = (node.metadata.labels.object ?? [:]).map { "label \($0)=\($1.orEmpty)" }
      let taints = (node.spec.taints.array ?? []).map {
        "taint \($0.key.orEmpty)=\($0.value.orEmpty):\($0.effect.orEmpty)"
      }
      let row: Row = [
        "nodes", name, isCordoned ? "true" : "", info.kubeletVersion.orEmpty,
        node.condition("Ready").status.orEmpty, info.bootID.orEmpty, node.condition("DiskPressure").status.orEmpty,
      ]
      let annotations = (node.metadata.annotations.object ?? [:]).keys.map { "annotation \($0)" }
      return [row] + (labels + taints + annotations).map { ["marks", name, $0] }
    }
  }

  private func definition() throws -> [Row] {
    guard cluster != "-" else { return [] }
    let path = "/apis/\(ClusterResource.apiVersion)/namespaces/\(ClusterResource.namespace)/easelclusters/\(cluster)"
    // A field of a row has a limit, which the resource may exceed.
    return try api.get(path).map { resource in
      let text = resource.text.unicodeScalars.map(String.init)
      return stride(from: 0, to: text.count, by: 400).map { ["agent", text[$0...].prefix(400).joined()] }
    } ?? []
  }

  private func dns(nodes: [JSON]) throws -> [Row] {
    let objects = try ["Service", "Pod"].flatMap { kind in
      try api.list("/api/v1/namespaces/kube-system/\(kind.lowercased())s?labelSelector=k8s-app%3Dkube-dns").map {
        (kind, $0)
      }
    }
    let pods = objects.filter { $0.0 == "Pod" }.map(\.1)
    let corefile = CorefileInspection(api: api, pods: pods).defect
    let placement = DNSPlacement(pods: pods) { nodes }
    let rows: [Row] = objects.map { kind, object in
      let container = object.status.containerStatuses.array?.first ?? .null
      return [
        "dns", kind, object.metadata.name.orEmpty, object.condition("Ready").status.orEmpty,
        "\(container.restartCount.int ?? 0)",
        container.state.waiting.reason.orEmpty, object.condition("PodScheduled").message.orEmpty,
      ]
    }
    return rows + [corefile, placement?.defect].compactMap(\.self).flatMap(Row.all)
  }

  private func pendingPods() throws -> [Row] {
    let pods = try api.list("/api/v1/pods?fieldSelector=status.phase%3DPending&resourceVersion=0")
      .filter { $0.metadata.labels[CheckRun.label] == .null }
    let rows = pods.flatMap { pod -> [Row] in
      let containers = (pod.status.initContainerStatuses.array ?? []) + (pod.status.containerStatuses.array ?? [])
      return [["pending", "pod", pod.qualifiedName, pod.spec.nodeName.orEmpty, ""]]
        + containers.map {
          ["pending", "container", $0.image.orEmpty, $0.state.waiting.reason.orEmpty, $0.state.waiting.message.orEmpty]
        }
    }
    let waiting = pods.filter { pod in
      pod.status.podIP == .null && pod.metadata.deletionTimestamp == .null && Self.age(pod.status.startTime) ?? 0 > 20
    }
    guard !waiting.isEmpty else { return rows }
    let events = try api.list("/api/v1/events?fieldSelector=reason%3DFailedCreatePodSandBox")
    var nodes: Set<String> = []
    return rows
      + waiting.compactMap { pod in
        guard let event = events.last(where: { $0.involvedObject.uid == pod.metadata.uid }),
          nodes.insert(pod.spec.nodeName.orEmpty).inserted
        else { return nil }
        return Row(.init(.sandboxFails, pod.qualifiedName, on: pod.spec.nodeName.string, detail: event.message.string))
      }
  }

  private func services() throws -> [Row] { try ServiceInspection.rows(api) }

  private func objects() throws -> [Row] { hasBaseline ? try ObjectBaseline(api).defects().flatMap(Row.all) : [] }

  /// Webhooks and APIServices whose Service has no ready endpoint.
  private func extensions() throws -> [Row] {
    var (found, ready) = ([ClusterObservation.Defect](), [String: Bool]())
    for kind in ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"] {
      for configuration in try api.list("/apis/admissionregistration.k8s.io/v1/\(kind.lowercased())s?resourceVersion=0")
      {
        let dead = try (configuration.webhooks.array ?? []).filter { webhook in
          let service = webhook.clientConfig.service
          guard let namespace = service.namespace.string, let name = service.name.string else { return false }
          let isReady = try ready["\(namespace)/\(name)"] ?? hasEndpoint(name, in: namespace)
          ready["\(namespace)/\(name)"] = isReady
          return !isReady
        }
        guard let worst = dead.first(where: { $0.failurePolicy != "Ignore" }) ?? dead.first else { continue }
        let service = "\(worst.clientConfig.service.namespace.orEmpty)/\(worst.clientConfig.service.name.orEmpty)"
        found.append(
          .init(
            worst.failurePolicy == "Ignore" ? .deadExtension : .deadWebhook, "\(kind) \(configuration.qualifiedName)",
            detail: "the Service \(service) of its webhook \(worst.name.orEmpty) has no ready endpoint"))
      }
    }
    let aggregated =
      "/apis/apiregistration.k8s.io/v1/apiservices?labelSelector=%21kube-aggregator.kubernetes.io%2Fautomanaged"
    for service in try api.list(aggregated + "&resourceVersion=0")
    where service.condition("Available").status == "False" {
      found.append(
        .init(
          .deadExtension, "APIService \(service.qualifiedName)", detail: service.condition("Available").message.string))
    }
    return found.map(Row.init)
  }

  private func hasEndpoint(_ service: String, in namespace: String) throws -> Bool {
    let (service, namespace) = (service.percentEncoded, namespace.percentEncoded)
    let slices = try api.request(
      "GET",
      "/apis/discovery.k8s.io/v1/namespaces/\(namespace)/endpointslices?labelSelector=kubernetes.io%2Fservice-name%3D\(service)"
    )
    // Kubernetes 1.20 has no such API.
    guard slices.status != 404 else { return true }
    let endpoints = (slices.json.items.array ?? []).flatMap { $0.endpoints.array ?? [] }
    return try endpoints.contains { $0.conditions.ready != false }
      || api.get("/api/v1/namespaces/\(namespace)/services/\(service)")?.spec.type == "ExternalName"
  }

  /// A lease that seems old is read again, because its holder's clock may differ from this one.
  private func leases() throws -> [Row] {
    func renewal(_ name: String) throws -> JSON {
      try api.get("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/\(name)")?.spec.renewTime ?? .null
    }
    let suspects = try ["kube-scheduler", "kube-controller-manager"].map { ($0, try renewal($0)) }
      .filter { _, time in Self.age(time).map { abs($0) > Self.leaseSeconds } ?? true }
    if !suspects.isEmpty { usleep(1000 * UInt32(clamping: min(3000, api.deadline - csys_boot_milliseconds()))) }
    return try suspects.filter { try renewal($0) == $1 }.map { name, time in
      Row(.init(.leaseStalled, name, detail: time.string.map { "it was last renewed at \($0.prefix(19))Z" }))
    }
  }

  /// A refusal by a policy shows that admission works. Only a server's error or its timeout counts.
  private func writes() throws -> [Row] {
    let metadata: JSON = ["generateName": "easel-dry-run-"]
    let objects: [(String, JSON)] = [
      ("ConfigMap", ["metadata": metadata]),
      (
        "Pod",
        ["metadata": metadata, "spec": ["containers": [["name": "pause", "image": .string(CheckRun.pauseImage)]]]]
      ),
    ]
    for (kind, object) in objects {
      let timeout = csys_boot_milliseconds() + 6000
      do {
        let response = try api.request(
          "POST", "/api/v1/namespaces/default/\(kind.lowercased())s?dryRun=All&timeout=6s", body: object)
        if response.status >= 500 { return [Row(.init(.writeRefused, kind, detail: response.json.message.string))] }
      } catch  where csys_boot_milliseconds() >= timeout {
        // At its timeout the server sometimes closes the connection without a response.
        return [Row(.init(.writeRefused, kind, detail: "it did not respond within 6 s"))]
      }
    }
    return []
  }

  /// One Secret that cannot be decrypted or decoded empties the API server's cache of them, and keeps it from starting again.
  private func secrets() throws -> [Row] {
    let nothing = "/api/v1/secrets?resourceVersion=0&fieldSelector=metadata.name%3Deasel-no-such-secret"
    guard try api.request("GET", nothing, isMetadata: true).status != 200 else { return [] }
    // Only a list in pages is read from etcd then.
    var next = ""
    repeat {
      let page = try api.request("GET", "/api/v1/secrets?limit=500&continue=\(next.percentEncoded)", isMetadata: true)
      if let defect = Self.unreadableSecret(in: page.json.message.orEmpty) { return [Row(defect)] }
      next = try page.value().metadata["continue"].orEmpty
    } while !next.isEmpty
    return []
  }

  /// Nil if the API server's error is not about stored data.
  static func unreadableSecret(in error: String) -> Defect? {
    guard ["unable to transform key", "not deserializable", "corrupt"].contains(where: { error.contains($0) }) else {
      return nil
    }
    let key = error.firstRange(of: "/secrets/").map { error[$0.upperBound...].prefix { !"\": ".contains($0) } }
    return Defect(.unusable, "Secret \(key ?? "of an unknown name")", detail: "the API server cannot read it from etcd")
  }

  private static func age(_ time: JSON) -> Double? { Timestamp(time.orEmpty).map(Timestamp.wallClock().seconds) }
}
