internal import EaselClusterAPI
package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let upgradeProviders = Operation.Verb("upgrade-providers")
}

extension ClusterAPIPlatform {
  static let upgradeProviders = Workflow(
    repair: WorkflowCommand(
      .upgradeProviders, summary: "Upgrade Cluster API and its providers in a cluster in controller mode",
      action: WorkflowAction(
        label: "Upgrade Cluster API's providers", title: "Upgrade the providers of {1}", confirm: "Upgrade")),
    admit: { request in
      guard let controllers = try request.observation().controllers else {
        throw EaselError(
          .refused, .notObserved, "the providers of \(request.name) are unknown",
          advice: "see why: \(easel: "diagnose \(request.name)")")
      }
      let upgrades = Blueprint(of: request.cluster, in: request.rules.site)?.providerUpgrades(from: controllers) ?? []
      guard !upgrades.isEmpty else {
        throw EaselError(
          .refused, .nothingToRepair, "no provider of \(request.name) is older than those of this release of Easel")
      }
      request.repair.consequences =
        upgrades.map {
          $0 == $1.version ? "\($1.title) is installed again" : "\($1.name) goes from \($0) to \($1.version)"
        }
        + ["they get their release's flags and feature gates; their credentials and their registry stay"]
    }, steps: [.task("Upgrade the providers", .task(.upgradeProviders, "upgrading the providers"))])
}
