import CSys
import EaselHostPlan
import EaselProcess

/// The kubelet mounts a volume of the type `local` once for each pod. If someone then moves, deletes or replaces the volume's folder, the pod
/// keeps the former one, even when its containers restart.
struct StaleMounts {
  private let path: String
  private let points: [String]

  /// - Parameter volume: the PersistentVolume.
  init(volume: String, path: String) {
    let folder = Files.status(path, followLinks: true)
    self.path = path
    points = MountTable.points().filter { point in
      guard point.hasSuffix("/kubernetes.io~local-volume/\(volume)") else { return false }
      let mounted = Files.status(point)
      return mounted?.device != folder?.device || mounted?.inode != folder?.inode
    }
  }

  /// A copy of the folder would lack what the pod writes.
  func requireNone() throws {
    guard !points.isEmpty else { return }
    throw StepFailure(
      "VolumeInUse",
      "a pod still uses the folder that was at \(path) when it started; put that folder back, or delete the pod so that it gets the present one",
      retryable: false)
  }

  /// The kubelet must not run. When it starts, it mounts the present folder, as after a reboot.
  func unmount() throws {
    for point in points {
      guard csys_unmount(point, true) == 0 else { throw SystemError("unmount \(point)") }
    }
  }
}
