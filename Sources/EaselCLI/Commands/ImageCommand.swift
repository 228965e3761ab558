import EaselAgentProtocol
import EaselContent
import EaselModel

let imageCommand = CommandDefinition(
  name: "image", summary: "Pack this program as the container image of the agent in clusters",
  discussion:
    "The archive is for `ctr images import`; `easel content push` uploads the image to a registry. No Docker is needed.\n"
    + "See docs/reference/cluster-agent.md.",
  options: [
    .value(
      "output", "FILE", "The archive to write", completes: .newFiles,
      field: FormField("Save as", example: "easel-image.tar", isRequired: true)),
    .value(
      "helm", "PATH", "The helm program to include; profiles with charts need it", completes: .files,
      field: FormField("Helm program", example: "/usr/local/bin/helm")),
    .value(
      "name", "IMAGE", "The image's name (default: easel.dev/easel, with a tag of its own for each build)",
      field: FormField("Name of the image", example: "harbor.example/k8s/easel:1")),
  ]
) { invocation in
  guard let file = invocation.value("output") else { throw invocation.usage("--output is missing") }
  let name = invocation.value("name") ?? AgentImage.name(withHelm: false)
  let (size, _) = try ProgramImage.write(to: file, name: name, helm: invocation.value("helm"))
  Terminal.out("\(file): \(name), \(size / 1_000_000) MB")
}
