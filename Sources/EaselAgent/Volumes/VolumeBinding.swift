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

  /// - Returns: a line for the log.
  func bind(_ name: String, to nodeName: String) throws -> String {
    let path = "/api/v1/persistentvolumes/\(name.percentEncoded)"
    guard let node = try api.get("/api/v1/nodes/\(nodeName.percentEncoded)") else {
      throw APIError("the cluster has no node \(nodeName)")
    }
    let present = try api.get(path)
    guard let claim = try api.list("/api/v1/persistentvolumeclaims").first(where: { $0.spec.volumeName.string == name })
    else { return "\(name) has no claim" }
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
