package import EaselModel

extension TaskVerb {
  /// Give a host the images of the add-ons that the site's content has, and a control plane that of the cluster's agent.
  package static let importImages = TaskVerb("import-images")
}

extension TaskDefinition<AgentInput, NoResult> {
  package static let importImages = TaskDefinition(
    .importImages, words: "import the images of add-ons on", impact: .none, timeLimitSeconds: 3600,
    simulation: Simulation((4, 2), parts: ["copy the images", "import the images"]),
    plan: Plan(
      title: { context, _ in "import the images of the add-ons of \(context.clusterName) on \(context.here)" },
      steps: { try $0.importAddOnImages($1) }),
    succeeded: { task, site in site.updateMachine { $0.status.images = task.input?.agent?.images } })
}
