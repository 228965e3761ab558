import CSys
import EaselHostPlan
import EaselModel
import Glibc

/// Checks from a control plane what the cluster's profile promises: a volume is written, a page is served through the ingress, and
/// the nodes have metrics. Its pods are like those of `CheckRun`.
struct PromiseCheck {
  private static let timeoutMilliseconds: Int64 = 90_000
  private static let ingresses = "/apis/networking.k8s.io/v1/namespaces/kube-system/ingresses"

  private let api: APIClient
  private let objects: CheckRun
  private var name: String { objects.name }
  private var claimPath: String { "\(CheckRun.namespace)/persistentvolumeclaims/\(name)" }

  init(api: APIClient, name: String, nodes: [String]) {
    self.api = api
    objects = CheckRun(api: api, nodes: nodes, name: name)
  }

  /// All objects are created first, so that the parts wait at the same time.
  func run(_ promises: [ClusterCheck.Promise]) -> ClusterCheck.Promises {
    var result = ClusterCheck.Promises(checkedAt: .wallClock())
    defer { remove() }
    var open: [ClusterCheck.Promise: String] = [:]
    for promise in promises {
      do {
        try create(for: promise)
        open[promise] = ""
      } catch { result.failures.append("the objects that test \(promise.rawValue) could not be created: \(error)") }
    }
    let deadline = csys_boot_milliseconds() + Self.timeoutMilliseconds
    while !open.isEmpty, csys_boot_milliseconds() < deadline {
      usleep(500_000)
      for promise in open.keys {
        do { open[promise] = try obstacle(to: promise) } catch { open[promise] = "\(promise.rawValue): \(error)" }
        if open[promise] == nil { result.passed.append(promise) }
      }
    }
    result.failures += promises.compactMap { open[$0] }
    // The site asks for the page five times a second.
    if result.passed.last == .ingress { usleep(1_000_000) }
    return result
  }

  private func create(for promise: ClusterCheck.Promise) throws {
    let metadata: JSON = ["name": .string(name), "labels": objects.labels]
    switch promise {
    case .volumes:
      let spec: JSON = ["accessModes": ["ReadWriteOnce"], "resources": ["requests": ["storage": "1Mi"]]]
      try objects.create("persistentvolumeclaims", ["metadata": metadata, "spec": spec])
      try objects.create("pods", pod(0, [MemberVerb.write.rawValue, "/volume/file"], claim: name))
    case .ingress:
      try objects.create("services", objects.service)
      try objects.create("pods", pod(1, [MemberVerb.page.rawValue, name]))
      let backend: JSON = ["service": ["name": .string(name), "port": ["number": .int(Int(CheckPod.port))]]]
      let rule: JSON = ["http": ["paths": [["path": "/\(name)", "pathType": "Prefix", "backend": backend]]]]
      try api.request("POST", Self.ingresses, body: ["metadata": metadata, "spec": ["rules": [rule]]]).value()
    case .metrics: break
    }
  }

  /// It runs on any of the nodes.
  private func pod(_ index: Int, _ arguments: [String], claim: String? = nil) -> JSON {
    var pod = objects.pod(index, on: "")
    let terms = objects.nodes.map { node -> JSON in
      ["matchFields": [["key": "metadata.name", "operator": "In", "values": [.string(node)]]]]
    }
    pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms = .array(terms)
    var container = pod.spec.containers.array?.first ?? .null
    container.command = .array((["/easel-agent", "member"] + arguments).map(JSON.string))
    if let claim {
      container.volumeMounts = .array(
        (container.volumeMounts.array ?? []) + [["name": "volume", "mountPath": "/volume"]])
      let volume: JSON = ["name": "volume", "persistentVolumeClaim": ["claimName": .string(claim)]]
      pod.spec.volumes = .array((pod.spec.volumes.array ?? []) + [volume])
      pod.spec.securityContext = ["fsGroup": 65535]
      // The Service must not choose it.
      pod.metadata.labels["app.kubernetes.io/managed-by"] = .null
    }
    pod.spec.containers = [container]
    return pod
  }

  /// Nil once the promise is kept.
  private func obstacle(to promise: ClusterCheck.Promise) throws -> String? {
    switch promise {
    case .volumes:
      let phase = try api.get("\(CheckRun.namespace)/pods/\(name)-0")?.status.phase.orEmpty ?? ""
      if phase == "Succeeded" { return nil }
      if phase == "Failed" { return "a pod cannot write to a new volume" }
      let isBound = try api.get(claimPath)?.status.phase == "Bound"
      let events = try api.list(
        "\(CheckRun.namespace)/events?fieldSelector=involvedObject.name%3D\(name)\(isBound ? "-0" : "")")
      return (isBound ? "a pod with a new volume does not start" : "a new claim gets no volume")
        + (events.last?.message.string.map { ": \($0)" } ?? "")
    case .ingress:
      // Pods do not stay on a node with such a taint.
      let nodes = try api.list("/api/v1/nodes?resourceVersion=0").filter { node in
        objects.nodes.contains(node.metadata.name.orEmpty)
          && node.spec.taints.array?.contains { $0.effect == "NoExecute" } != true
      }
      return nodes.prefix(CheckRun.peers).lazy.compactMap(pageFailure).first
    case .metrics:
      let response = try api.request("GET", "/apis/metrics.k8s.io/v1beta1/nodes")
      return response.json.items.array?.isEmpty == false
        ? nil : "the metrics API has no figures (status \(response.status))"
    }
  }

  private func pageFailure(at node: JSON) -> String? {
    let address = node.status.addresses.array?.first { $0.type == "InternalIP" }?.address.orEmpty ?? ""
    let failure = "the ingress does not serve a new page at \(address), port 80, on \(node.metadata.name.orEmpty)"
    do {
      let socket = try Socket(to: address, port: 80, timeoutMilliseconds: 2000)
      try socket.send(Array("GET /\(name) HTTP/1.1\r\nHost: \(address)\r\n\r\n".utf8))
      var reader = HTTPReader {
        let bytes = try socket.receive()
        guard !bytes.isEmpty else { throw APIError("it closed the connection") }
        return bytes
      }
      let (status, body) = try reader.response()
      return body.elementsEqual(name.utf8) ? nil : "\(failure): it responds with the status \(status)"
    } catch { return "\(failure): \(error)" }
  }

  /// Also the volume of a class that retains them.
  func remove() {
    if let volume = try? api.get(claimPath)?.spec.volumeName.string {
      _ = try? api.request(
        "PATCH", "/api/v1/persistentvolumes/\(volume)", body: ["spec": ["persistentVolumeReclaimPolicy": "Delete"]])
    }
    for path in [claimPath, "\(Self.ingresses)/\(name)"] { _ = try? api.request("DELETE", path) }
    objects.remove(name)
  }

  /// In the pod behind the ingress.
  static func serve(page: String) throws {
    let listener = try Socket(listeningOn: CheckPod.port, timeoutMilliseconds: CheckPod.lifeSeconds * 1000)
    while case let fd = accept(listener.fd, nil, nil), fd >= 0 || errno == ECONNABORTED || errno == EINTR {
      guard fd >= 0 else { continue }
      let peer = Socket(taking: fd, timeoutMilliseconds: 2000)
      _ = try? peer.receive()
      try? peer.send(
        Array("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: \(page.utf8.count)\r\n\r\n\(page)".utf8))
    }
  }
}
