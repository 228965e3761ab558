internal import EaselHostPlan
internal import EaselModel

/// What the plans of all settings share.
extension KubeadmPlan {
  var settings: NodeSettings { context.settings ?? NodeSettings() }

  /// Before a host is prepared.
  func checkSettings() -> [PlanStep] {
    guard isControlPlane else { return [] }
    // A host of an adopted cluster gets its volumes from a member.
    return (isAdopted ? [] : checkVolumes()) + checkVirtualIP(isFirst: false)
  }

  /// In a reset, once the containers are gone.
  func removeSettings() -> [PlanStep] {
    [
      releaseVirtualIP(), removeRegistries(), keepFiles([]),
      PlanStep("remove-settings", "Remove the cluster's settings", .remove([Paths.containerdProxy, Paths.settings])),
    ] + (isAdopted ? removeInheritance : [])
  }
}

extension PlanStep {
  /// For a task that turns out to have nothing to do on its host.
  static func nothing(_ title: String) -> PlanStep {
    PlanStep("nothing", title, .wait(.reading(["true"]), everySeconds: 1))
  }

  /// Writes a file; without a text, makes sure that it does not exist.
  static func file(_ name: String, _ what: String, at path: String, text: String?) -> PlanStep {
    guard let text else { return PlanStep("remove-\(name)", "Remove \(what), if any", .remove([path])) }
    return PlanStep("write-\(name)", "Write \(what)", .write(FileSpec(path: path, text: text)), undo: .remove([path]))
  }
}
