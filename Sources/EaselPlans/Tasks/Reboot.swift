package import EaselModel

extension TaskVerb {
  /// Reboot the host, unless it is in another boot than the input's already; done once it is up again.
  package static let reboot = TaskVerb("reboot")
}

extension TaskDefinition<PowerInput, NoResult> {
  package static let reboot = TaskDefinition(
    .reboot, words: "reboot", impact: .reboots, timeLimitSeconds: 720,
    simulation: Simulation((3, 2), parts: ["stop the units"]),
    plan: Plan(title: { context, _ in "reboot \(context.here)" }, steps: { try $0.reboot($1) }),
    risk: { _, _ in "if it does not come back up, you need access to its console" },
    pause: { item, planes in
      switch planes {
      case 1: (120, "the API is unavailable for about 2 min while \(item), the only control plane, reboots")
      case 2: (120, "etcd has no quorum for about 2 min while \(item), one of two, reboots")
      default: nil
      }
    })
}
