import CSys
import EaselModel
import Glibc

/// Ties a PersistentVolume to the node that has its data now. The affinity of a volume cannot be changed, so the object is deleted and
/// created again. Meanwhile its claim carries it in an annotation, so that an interrupted run can be repeated from any control plane.
struct VolumeBinding {
  private static let savedAnnotation = "easel.internal/moving-volume"
  /// Those of the scheduler and of local-path-provisioner, which deletes a volume's folder on that node.
  private static let nodeAnnotations = ["volume.kubernetes.io/selected-node", "local.path.provisioner/selected-node"]

  let api: APIClient

  /// - Returns: lines for the log.
  func bind(_ volumes: [(name: String, node: String)]) throws -> [String] {
    let claims = try api.list("/api/v1/persistentvolumeclaims")
    var lines: [String] = []
    var bound: [String: [(claim: String, node: String)]] = [:]
    for (name, node) in volumes {
      guard let claim = claims.first(where: { $0.spec.volumeName.string == name }) else {
        lines.append("\(name) has no claim")
        continue
      }
      lines.append(try bind(name, of: claim, to: node))
      bound[claim.metadata.namespace.orEmpty, default: []].append((claim.qualifiedName, node))
    }
    let strays = try bound.flatMap { namespace, claims in
      try api.list("/api/v1/namespaces/\(namespace)/pods").filter { pod in
        claims.contains { Self.isStray(pod, of: $0.claim, on: $0.node) }
      }
    }
    return lines + (try remove(strays))
  }

  /// Whether a pod of a claim is on another node than its volume. A backup of etcd has each pod on the node of its time, which can still have an
  /// old folder, and no kubelet gives up a volume that it has mounted.
  private static func isStray(_ pod: JSON, of claim: String, on node: String) -> Bool {
    (pod.spec.nodeName.string ?? node) != node && pod.uses(claim)
  }

  /// Their controllers create them again, beside the data.
  private func remove(_ strays: [JSON]) throws -> [String] {
    func path(_ pod: JSON) -> String { "/api/v1/namespaces/\(pod.qualifiedName.replacing("/", with: "/pods/"))" }
    for pod in strays {
      let options: JSON = ["gracePeriodSeconds": 30, "preconditions": ["uid": pod.metadata.uid]]
      let response = try api.request("DELETE", path(pod), body: options)
      if ![404, 409].contains(response.status) { try response.value() }
    }
    for pod in strays {
      let node = try api.get("/api/v1/nodes/\(pod.spec.nodeName.orEmpty.percentEncoded)")
      guard node?.condition("Ready").status == "True" else { continue }
      try wait("pod \(pod.qualifiedName) still runs on \(pod.spec.nodeName.orEmpty), with old data") {
        try api.get(path(pod))?.metadata.uid != pod.metadata.uid
      }
    }
    return strays.map { "deleted pod \($0.qualifiedName), which was on \($0.spec.nodeName.orEmpty)" }
  }

  private func bind(_ name: String, of claim: JSON, to nodeName: String) throws -> String {
    let path = "/api/v1/persistentvolumes/\(name.percentEncoded)"
    // A node that is newer than the restored backup, and down, has not registered again.
    let node =
      try api.get("/api/v1/nodes/\(nodeName.percentEncoded)")
      ?? ["metadata": ["name": .string(nodeName), "labels": ["kubernetes.io/hostname": .string(nodeName)]]]
    let present = try api.get(path)
    let claimPath = "/api/v1/namespaces/\(claim.qualifiedName.replacing("/", with: "/persistentvolumeclaims/"))"
    let saved = claim.metadata.annotations[Self.savedAnnotation].string.flatMap { try? JSON(parsing: Array($0.utf8)) }
    guard let original = saved ?? present else { throw APIError("the cluster has no volume \(name)") }
    let desired = Self.moved(original, to: node)
    func isInPlace(_ volume: JSON) -> Bool {
      VolumeInspection(volumes: [volume], claims: [], namespaces: [], nodes: [node]).observed[0].node == nodeName
    }
    if present.map({ !isInPlace($0) || $0.metadata.deletionTimestamp != .null }) ?? true {
      try patch(claimPath, ["metadata": ["annotations": [Self.savedAnnotation: .string(desired.text)]]])
      if present != nil { try delete(path) }
      try api.request("POST", "/api/v1/persistentvolumes", body: desired).value()
    } else if saved == nil {
      return "\(name) is on \(nodeName)"
    }
    var annotations: JSON = [Self.savedAnnotation: .null]
    for key in Self.nodeAnnotations where claim.metadata.annotations[key] != .null {
      annotations[key] = .string(nodeName)
    }
    try patch(claimPath, ["metadata": ["annotations": annotations]])
    try wait("its claim is not bound again") { try api.get(claimPath)?.status.phase == "Bound" }
    return "\(name) is now on \(nodeName)"
  }

  /// The same volume as a new object for another node.
  static func moved(_ volume: JSON, to node: JSON) -> JSON {
    var moved: JSON = ["apiVersion": "v1", "kind": "PersistentVolume", "spec": volume.spec]
    moved.metadata = ["name": volume.metadata.name, "labels": volume.metadata.labels]
    moved.metadata.annotations = volume.metadata.annotations
    for key in nodeAnnotations where volume.metadata.annotations[key] != .null {
      moved.metadata.annotations[key] = node.metadata.name
    }
    let key = "kubernetes.io/hostname"
    let requirement: JSON = ["key": .string(key), "operator": "In", "values": [node.metadata.labels[key]]]
    moved.spec.nodeAffinity = ["required": ["nodeSelectorTerms": [["matchExpressions": [requirement]]]]]
    return moved
  }

  /// Its provisioner must not take that for the end of the data.
  private func delete(_ path: String) throws {
    try patch(path, ["spec": ["persistentVolumeReclaimPolicy": "Retain"]])
    _ = try api.request("DELETE", path)
    _ = try? patch(path, ["metadata": ["finalizers": .null]])
    try wait("it cannot be deleted") { try api.get(path) == nil }
  }

  private func patch(_ path: String, _ patch: JSON) throws { try api.request("PATCH", path, body: patch).value() }

  private func wait(_ failure: String, until isDone: () throws -> Bool) throws {
    let deadline = csys_boot_milliseconds() + 120_000
    while try !isDone() {
      guard csys_boot_milliseconds() < deadline else { throw APIError(failure) }
      usleep(200_000)
    }
  }
}
