package import EaselHostPlan
internal import EaselModel

/// The plans of a box. They call the scripts of its image, which are in assets/appliance/box.
extension KubeadmPlan {
  private static let update = "/usr/lib/easel/update"

  /// The files are read where the agent has stored them: a `place` step would copy a gigabyte once more.
  func stageImage(_ image: OSImage.Reference) throws -> [PlanStep] {
    guard let files = content.files(of: image) else {
      throw EaselError.missingImage(image.description, among: content.osImages)
    }
    let paths = files.map { "/var/lib/easel-agent/content/\($0.sha256)" }
    return [
      PlanStep(
        "stage-image", "Verify \(image) and write it to the other slot",
        .run(Command([Self.update, "stage", "\(image.version)"] + paths)),
        check: .command([Self.update, "is-staged", "\(image.version)", files[0].sha256]), timeLimitSeconds: 1800)
    ]
  }

  /// The agent continues the plan after each boot, in whichever image runs then.
  func bootImage(_ input: BootImageInput) -> [PlanStep] {
    let version = "\(input.image.version)"
    let isActivated = StepCheck.command([Self.update, "is-activated", version, input.trial])
    let hasRebooted = [Self.update, "has-rebooted"]
    return quorumCheck(unless: isActivated) + [
      PlanStep(
        "activate", "Let the next boot try \(input.image)",
        .run(Command([Self.update, "activate", version, input.trial])), check: isActivated, timeLimitSeconds: 300),
      PlanStep(
        "reboot", "Reboot the box", .run(Command(["systemctl", "reboot"])), check: .command(hasRebooted),
        timeLimitSeconds: 60),
      PlanStep(
        "wait-for-boot", "Wait for the new boot", .wait(.reading(hasRebooted), everySeconds: 2), timeLimitSeconds: 600),
      PlanStep(
        "wait-for-health", "Wait until the box has blessed the image or fallen back",
        .wait(.reading([Self.update, "is-settled"]), everySeconds: 3), timeLimitSeconds: 4000),
      PlanStep(
        "check-image", "Check that \(input.image) runs",
        .require(
          .reading([Self.update, "result", version]), code: BootImageInput.fellBack,
          message: "the box fell back from \(input.image); the operation's log has that boot's messages"),
        timeLimitSeconds: 60),
    ]
  }

  func factoryReset() -> [PlanStep] {
    [.delayed("factory-reset", "Erase the data partition and reboot", ["/usr/lib/easel/factory-reset"])]
  }
}

extension PlanStep {
  /// For a command that cuts the host off from the site: it starts when the result of the plan has been sent.
  package static func delayed(_ name: String, _ title: String, _ command: [String]) -> PlanStep {
    let start = ["systemd-run", "--collect", "--unit=easel-\(name)", "/bin/sh", "-c", #"sleep 10; exec "$@""#, "easel"]
    return PlanStep(
      name, title, .run(Command(start + command)),
      check: .command(["systemctl", "is-active", "--quiet", "easel-\(name)"]),
      timeLimitSeconds: 60)
  }
}
