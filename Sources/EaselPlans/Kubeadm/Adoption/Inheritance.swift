internal import EaselHostPlan
internal import EaselModel

/// A new host of an adopted cluster gets the files of a member: containerd's configuration, the patches, further static pods, and
/// what their flags name. They pass through the site as a secret, so a cluster that has lost all its hosts can be restored.
extension KubeadmPlan {
  /// - Parameter isRequired: false keeps the site's earlier copy if this fails.
  func packMemberFiles(for role: Machine.Role, isRequired: Bool) -> PlanStep {
    var command = Command.reading(
      MemberVerb.packFiles.command([role.rawValue, member.nodeName] + (context.origin?.unsharedPatches ?? [])))
    if !isRequired { command.successStatuses = [0, 1] }
    return PlanStep(
      "pack-\(role.rawValue)", "Read the files that a new \(role.words) node needs",
      .capture(command, output: SecretName.memberFiles(role), secret: true))
  }

  func inheritHostFiles() -> [PlanStep] {
    [
      markAdopted, unpackMemberFiles("inherit-host-files", "Write the members' configuration of containerd", []),
      PlanStep("reload-inherited", "Reload systemd units", .reloadUnits),
    ]
  }

  /// After the reset that may precede a join.
  var inheritClusterFiles: PlanStep {
    var step = unpackMemberFiles("inherit-files", "Write the members' files for Kubernetes", ["all"])
    step.check = .exists(Paths.complete)
    return step
  }

  private func unpackMemberFiles(_ name: String, _ title: String, _ arguments: [String]) -> PlanStep {
    PlanStep(
      name, title,
      .run(Command(MemberVerb.unpackFiles.command(arguments), inputSecret: SecretName.memberFiles(member.role))),
      check: .idempotent(because: "it writes the same files again"))
  }

  var removeInheritance: [PlanStep] {
    [
      PlanStep(
        "remove-inherited", "Remove the files that came from a member", .run(Command(MemberVerb.removeFiles.command())),
        check: .absent(MemberDeclaration.inherited)),
      PlanStep("remove-adopted", "Remove the mark of an adopted cluster", .remove([MemberDeclaration.adoptedMark])),
    ]
  }

  /// - Parameter pods: those whose settings the file has; none for the file of `kubeadm init`.
  func completeConfiguration(_ path: String, of pods: [StaticPod]) -> PlanStep {
    PlanStep(
      "complete-config", "Add the rest of the cluster's own configuration",
      .run(Command(MemberVerb.completeConfig.command([path] + pods.map(\.part.rawValue))).writing([path])),
      check: .idempotent(because: "the same settings give the same file"), timeLimitSeconds: 120)
  }

  /// The members' containerd may name another pause image than the content has, and the host may have no registry to pull it from.
  func nameSandboxImage() -> [PlanStep] {
    guard let image = content.pause(for: context.version, arch: architecture)?.images.first else { return [] }
    return [
      PlanStep(
        "name-sandbox-image", "Give the pause image the name that containerd expects",
        .run(Self.tagSandboxImage.command([image])), check: .idempotent(because: "an image that exists stays"))
    ]
  }

  private static let tagSandboxImage = Script(
    #"""
    wanted=$(PATH=\#(Paths.runtime):$PATH containerd config dump 2>/dev/null | sed -nE "s/^ *sandbox(_image)? = [\"'](.+)[\"']\$/\2/p" | head -n 1)
    case $wanted in "" | *@*) exit 0 ;; esac
    test -z "$(ctr -n k8s.io images ls -q "name==\"$wanted\"")" || exit 0
    ctr -n k8s.io images tag "$1" "$wanted" && ctr -n k8s.io images label "$wanted" easel.internal/content= >/dev/null
    """#)
}

extension TaskOutput {
  mutating func keepMemberFiles() {
    for name in Machine.Role.allCases.map(SecretName.memberFiles) {
      guard let files = secretOutputs[name], files.withBytes({ $0.first == UInt8(ascii: "[") }) else { continue }
      secrets[name] = files
      outcome.secrets[name] = .never
    }
  }
}
