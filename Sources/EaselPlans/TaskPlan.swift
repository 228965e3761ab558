internal import EaselHostPlan
package import EaselModel

/// The steps of a task on its host as text, for previews.
package struct TaskPlan {
  private let plan: HostPlan

  /// Nil for tasks without a plan, and if the content is incomplete.
  ///
  /// - Parameters:
  ///   - content: nil for one that has Kubernetes: a simulated site, or one that fetches it first.
  ///   - addOnImages: the images of add-ons that such a content has.
  package init?(_ task: DurableTask, inventory: Inventory?, content: ContentIndex?, addOnImages: [String] = []) {
    guard let context = task.spec.context, let distribution = try? Distributions.named(context.distribution),
      let plan = try? distribution.plan(
        for: task.spec.verb, context: context, input: task.spec.input, inventory: inventory,
        content: (content
          ?? .synthetic(versions: [context.version]).including(images: (context.settings?.images() ?? []) + addOnImages))
          .including((task.input as? AgentInput)?.agent).including(osImages: content == nil ? OSImage.demos : []))
    else { return nil }
    self.plan = plan
  }

  /// The titles of its steps, in order.
  package var titles: [String] { plan.steps.map(\.title) }
  /// The files that it overwrites, and in which somebody may have made changes.
  package var overwrittenFiles: [String] { HandEdits.files(overwrittenBy: plan) }
  /// The full plan, as in golden files.
  package var text: String { PlanPrinter.text(plan) }
}
