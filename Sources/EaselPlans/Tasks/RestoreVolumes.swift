package import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// Restore a backup of a volume into a folder beside it. Nothing that runs notices it.
  package static let fetchVolume = TaskVerb("fetch-volume")
  /// Exchange the content of volumes for what was fetched.
  package static let placeVolumes = TaskVerb("place-volumes")
  /// Delete what was fetched and not placed.
  package static let discardVolumes = TaskVerb("discard-volumes")
  /// Tie PersistentVolumes to the nodes that have their data. Runs on a control-plane host.
  package static let bindVolumes = TaskVerb("bind-volumes")
}

package struct TransferInput: TaskInput {
  /// What becomes of the host's kubelet while volumes are placed.
  package enum Kubelet: String, Codable, Sendable {
    /// The host is no member yet, or a later step starts it.
    case notRunning
    case restarted
  }

  package var volumes: [Operation.VolumeTransfer]
  package var kubelet: Kubelet?
  /// Names the folder with what is replaced.
  package var stamp: String?

  package init(_ volumes: [Operation.VolumeTransfer]) { self.volumes = volumes }

  package func validate() throws {
    try ContextCheck.check(nodes: volumes.map(\.host), "volumes")
    for name in volumes.flatMap(\.names) {
      try ContextCheck.check(Argument.isFileName(name), name, "a volume", "volumes")
    }
  }

  /// It needs no context, as the host may not be a member yet. The agent continues a plan after a kill or a power cut, and no step
  /// before the start of the kubelet can fail. Until then the kubelet is disabled, so no pod starts with half of its data.
  package func placePlan() throws -> HostPlan {
    try validate()
    let report = "\(Paths.run)/placed-volumes"
    let pairs = volumes.flatMap { volume in volume.names.flatMap { [$0, volume.path] } }
    let place = MemberVerb.placeVolumes.command([stamp ?? ""] + pairs)
    let exchange = PlanStep(
      "place", "Stop the containers that use the volumes, and exchange the data",
      .run(
        Script(#"report=$1; shift; timeout 1500 "$@" >"$report" 2>&1 || echo failed >"$report.failed""#).command(
          [report] + place)),
      check: .idempotent(because: "the agent continues an exchange, and repeats none"), timeLimitSeconds: 1800)
    func kubeletStep(_ name: String, _ title: String, _ state: UnitState) -> [PlanStep] {
      kubelet == .restarted
        ? [PlanStep(name, title, .unit(name: "kubelet.service", state: state), timeLimitSeconds: 120)] : []
    }
    let steps =
      [
        PlanStep("make-run-directory", "Create the directory for the report", .directory(path: Paths.run, mode: 0o700)),
        PlanStep("remove-report", "Remove an earlier report", .remove([report + ".failed"])),
      ] + kubeletStep("stop-kubelet", "Stop the kubelet", .stoppedAndDisabled) + [exchange]
      + kubeletStep("start-kubelet", "Start the kubelet", .enabledAndStarted) + [
        PlanStep(
          "check-placed", "Check that the data is in place",
          .require(
            Script(#"test ! -e "$1.failed" || { tail -n 1 "$1" >&2; exit 1; }"#).reading([report]),
            code: "VolumeNotRestored", message: "the restored data was not put in place")),
        PlanStep(
          "read-report", "Read where the former data is",
          .capture(.reading(["cat", report]), output: "kept", secret: false)),
      ]
    return try HostPlan(title: "place restored volumes", steps: steps)
  }
}

package struct PlacedResult: TaskData {
  /// The folder with the former content, by the name of the PersistentVolume.
  package var kept: [String: String] = [:]

  /// - Parameter report: what `easel-agent member place-volumes` has printed.
  package init(report: String = "") {
    for case let fields in report.split(separator: "\n").map({ $0.split(separator: "\t") })
    where fields.count == 3 && fields[0] == "kept" {
      kept[ProbeOutput.plain(fields[1])] = ProbeOutput.plain(fields[2])
    }
  }
}

extension TaskDefinition<TransferInput, NoResult> {
  package static let fetchVolume = TaskDefinition(
    .fetchVolume, words: "fetch the data of", impact: .none, isCancellable: true, timeLimitSeconds: 7 * 86_400,
    simulation: Simulation((10, 5)))

  package static let discardVolumes = TaskDefinition(
    .discardVolumes, words: "delete the fetched volumes on", impact: .none, timeLimitSeconds: 3600)

  package static let bindVolumes = TaskDefinition(
    .bindVolumes, words: "tie the volumes to their nodes in", impact: .none, timeLimitSeconds: 3600,
    simulation: Simulation((5, 10)),
    plan: Plan(
      title: { context, _ in "tie the volumes of \(context.clusterName) to their nodes" },
      steps: { plan, input in
        let arguments = [plan.member.address] + input.volumes.flatMap { [$0.volume, $0.host] }
        return [
          PlanStep(
            "bind", "Tie each volume to its node, and delete its pods on other nodes",
            .run(Command(MemberVerb.bindVolumes.command(arguments))),
            check: .idempotent(because: "a volume that is on its node stays as it is"), timeLimitSeconds: 3600)
        ]
      }))
}

extension TaskDefinition<TransferInput, PlacedResult> {
  package static let placeVolumes = TaskDefinition(
    .placeVolumes, words: "put the volumes in place on", impact: .servicesRestart, timeLimitSeconds: 2100,
    simulation: Simulation((5, 5)),
    risk: { task, _ in
      (task.input as? TransferInput)?.kubelet == .restarted ? "the containers that use them restart" : ""
    },
    succeeded: { task, status in
      for volume in task.input?.volumes ?? [] {
        let kept = task.result?.kept[volume.volume].map { "; its former content is in \($0)" } ?? ""
        status.clusterEvent("VolumeRestored", "volume \(volume.claim) is restored on \(volume.host)\(kept)")
      }
    })
}
