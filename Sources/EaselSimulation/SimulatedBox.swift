package import EaselModel
internal import EaselPlans

/// The two slots of a simulated box.
package struct SimulatedBox: Codable, Sendable, Hashable {
  package var status: ApplianceStatus
  package var staged: OSImage.Reference?
  /// The versions that fail their trial on this box.
  package var brokenVersions: Set<Int> = []
  /// The trials that it has begun, oldest first.
  package var trials: [String] = []
  /// The task whose trial the next boot is.
  var rebootsFor: String?

  package init(_ status: ApplianceStatus) { self.status = status }
}

extension SimulatedWorld {
  /// Makes a version fail its trial on a box, or pass it again.
  package mutating func breakImage(_ version: Int, on uid: UID, _ isBroken: Bool = true) {
    edit(host: uid) { host in
      if isBroken { host.box?.brokenVersions.insert(version) } else { host.box?.brokenVersions.remove(version) }
    }
  }

  mutating func stageImage(_ task: SimulatedHost.Running, on host: SimulatedHost) -> TaskFailure? {
    if host.diskFull { return TaskFailure("DiskFull", "no space left on /var of \(host.name)", retryable: false) }
    edit(host: host.uid) { $0.box?.staged = task.image }
    return nil
  }

  /// Decides the trial at once; `goesDown` lets the reboots pass before anybody hears of it.
  mutating func bootImage(_ task: SimulatedHost.Running, on host: SimulatedHost) -> TaskFailure? {
    guard var box = host.box, let image = task.image, let trial = task.trial, let version = task.version else {
      return TaskFailure("CommandFailed", "\(host.name) is not a box", retryable: false)
    }
    if box.status.image != image, !box.trials.contains(trial) {
      if let failure = quorumIsLost(without: host) { return failure }
      guard box.staged == image else {
        return TaskFailure("CommandFailed", "version \(image.version) is not staged", retryable: false)
      }
      box.trials.append(trial)
      box.rebootsFor = task.key
      box.status.failedVersions.removeAll { $0 == image.version }
      if box.brokenVersions.contains(image.version) {
        box.status.failedVersions.append(image.version)
      } else {
        (box.status.image, box.status.kubernetesVersion, box.staged) = (image, version, nil)
      }
      edit(host: host.uid) { $0.box = box }
    }
    guard box.status.image == image else {
      return TaskFailure(
        BootImageInput.fellBack, "the box fell back from \(image): the simulated kubelet did not start",
        retryable: false)
    }
    if host.kubelet != nil {
      edit(host: host.uid) { $0.kubelet = version }
      editNode(task) { $0.kubelet = version }
    }
    return nil
  }
}
