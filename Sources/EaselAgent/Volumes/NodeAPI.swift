import EaselHostPlan
import EaselModel

/// What a node may ask of its cluster with the kubelet's credentials: its own object, its pods, and their claims.
struct NodeAPI {
  static let kubeconfig = "/etc/kubernetes/kubelet.conf"

  @discardableResult
  func kubectl(_ arguments: [String], seconds: Int64 = 30) async throws -> JSON {
    let options = ["--kubeconfig=\(Self.kubeconfig)", "--cache-dir=/run/easel-agent/kubectl", "--request-timeout=20s"]
    let output = try await Subprocess.require(["kubectl"] + options + arguments, seconds: seconds)
    return (try? JSON(parsing: output)) ?? .null
  }

  func get(_ path: String) async throws -> JSON { try await kubectl(["get", "--raw", path]) }

  /// The name in the kubelet's certificate.
  func nodeName() async throws -> String {
    let review = try await kubectl(["auth", "whoami", "-o", "json"])
    return String(review.status.userInfo.username.orEmpty.trimmingPrefix("system:node:"))
  }

  func pods(of claim: String, on node: String) async throws -> [JSON] {
    let list = try await get("/api/v1/pods?fieldSelector=spec.nodeName%3D\(node.percentEncoded)")
    return (list.items.array ?? []).filter { $0.uses(claim) }
  }
}

extension JSON {
  /// Whether a pod mounts a claim, and has not ended.
  func uses(_ claim: String) -> Bool {
    !["Succeeded", "Failed"].contains(self.status.phase.orEmpty) && !volumeNames(of: claim).isEmpty
  }

  /// What a pod calls the volumes of a claim.
  func volumeNames(of claim: String) -> [JSON] {
    (self.spec.volumes.array ?? []).filter { volume in
      let ephemeral = volume.ephemeral == .null ? nil : "\(self.metadata.name.orEmpty)-\(volume.name.orEmpty)"
      return "\(self.metadata.namespace.orEmpty)/\(ephemeral ?? volume.persistentVolumeClaim.claimName.orEmpty)"
        == claim
    }.map(\.name)
  }
}
