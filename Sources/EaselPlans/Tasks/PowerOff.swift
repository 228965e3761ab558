package import EaselModel

extension TaskVerb {
  /// Power the host off, unless it is in another boot already.
  package static let powerOff = TaskVerb("power-off")
}

extension TaskDefinition<PowerInput, NoResult> {
  package static let powerOff = TaskDefinition(
    .powerOff, words: "power off", impact: .shutsDown, timeLimitSeconds: 720,
    simulation: Simulation((3, 2), parts: ["stop the units"]),
    plan: Plan(title: { context, _ in "power off \(context.here)" }, steps: { try $0.powerOff($1) }),
    risk: { task, _ in
      "it stays off until it is powered on" + (task.spec.scope == nil ? "" : "; its node stays cordoned")
    },
    pause: { item, planes in
      switch planes {
      case 1:
        (0, "the API is unavailable until \(item), the only control plane, is powered on again")
      // etcd goes on with more than half of its members, and these are just that.
      case 2...4: (0, "no other control plane may fail until \(item) is powered on again")
      default: nil
      }
    })
}
