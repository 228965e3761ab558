package import EaselModel

extension TaskVerb {
  /// Reboot a box into its staged image. Done when the box has blessed it; fails with `FellBack` when it has not.
  package static let bootImage = TaskVerb("boot-image")
}

package struct BootImageInput: TaskInput {
  package var image: OSImage.Reference
  /// A box tries the image once for each value, however often the task is repeated.
  package var trial: String
  /// The boot before the task.
  package var bootID: String

  package static let fellBack = "FellBack"

  package init(image: OSImage.Reference, trial: String, bootID: String) {
    (self.image, self.trial, self.bootID) = (image, trial, bootID)
  }

  package func validate() throws {
    try ContextCheck.check(Argument.isIdentity(trial), trial, "the name of a trial", "trial")
  }
}

extension TaskDefinition<BootImageInput, NoResult> {
  package static let bootImage = TaskDefinition(
    .bootImage, words: "boot the new image on", impact: .reboots, timeLimitSeconds: 14_400,
    simulation: Simulation((3, 2), parts: ["activate the image"]),
    plan: Plan(title: { "boot \($1.image) on \($0.here)" }, steps: { $0.bootImage($1) }),
    risk: { _, _ in "if the image does not boot or its node is not Ready, the box falls back and the rollout stops" },
    pause: TaskDefinition<PowerInput, NoResult>.reboot.type.pause,
    succeeded: { task, site in
      guard let image = task.input?.image, let version = task.context?.version else { return }
      // The next poll says the same, but may come after the operation has ended.
      site.updateHost {
        $0.status.inventory?.appliance?.image = image
        $0.status.inventory?.appliance?.kubernetesVersion = version
        $0.status.inventory?.appliance?.blessed = true
      }
      site.hostEvent("ImageBlessed") { "\($0) now runs \(image)" }
    })
}
