import CSys
import EaselModel
import Glibc

/// The running containers that have a volume mounted, as containerd's bundles on the node say. It needs no API.
struct VolumeUsers {
  private static let graceSeconds: Int64 = 20

  /// The PersistentVolume.
  let volume: String
  let path: String
  var bundles = "/run/containerd/io.containerd.runtime.v2.task/k8s.io"

  /// Their IDs.
  var containers: [String] {
    let folders = [path, (try? VolumeFolder(path))?.path ?? path].map { $0.split(separator: "/") }
    return (Files.names(in: bundles) ?? []).filter { id in
      guard let pid = Files.text("\(bundles)/\(id)/init.pid").flatMap({ Int32($0) }), kill(pid, 0) == 0,
        let spec = try? JSON(parsing: Files.read("\(bundles)/\(id)/config.json"))
      else { return false }
      return (spec.mounts.array ?? []).contains { mount in
        let parts = mount.source.orEmpty.split(separator: "/")
        // The kubelet mounts a volume of the type `local`, and each subPath, below the pod's folder.
        let isOfKubelet = zip(parts, parts.dropFirst()).contains {
          ["kubernetes.io~local-volume", "volume-subpaths"].contains($0) && $1 == volume
        }
        return isOfKubelet || folders.contains { parts.starts(with: $0) }
      }
    }
  }

  /// - Returns: whether none is left.
  func waitUntilGone(seconds: Int64) async -> Bool {
    let deadline = csys_boot_milliseconds() + seconds * 1000
    while !containers.isEmpty {
      guard csys_boot_milliseconds() < deadline else { return false }
      try? await Task.sleep(for: .milliseconds(100))
    }
    return true
  }

  /// The kubelet must not run.
  func stop() async throws {
    for signal in ["SIGTERM", "SIGKILL"] {
      for id in containers {
        _ = await Subprocess.run(["ctr", "-n", "k8s.io", "tasks", "kill", "--signal", signal, id], seconds: 10)
      }
      if await waitUntilGone(seconds: Self.graceSeconds) { return }
    }
    throw StepFailure("VolumeInUse", "a container that uses \(path) does not stop")
  }
}
