import EaselModel
import EaselSimulation

/// Plans changes by running the engine on a copy of the site.
package protocol PlanService: Sendable {
  /// Plans each intent on the result of the previous ones. Blocks.
  ///
  /// - Parameters:
  ///   - detailed: includes the host plan of each task.
  ///   - locate: adds a source location to the error of the intent at an index.
  /// - Throws: the error that submitting the intents would throw.
  func plans(
    for intents: [Intent], in site: SiteSnapshot, as actor: Actor, detailed: Bool,
    locate: (Int, EaselError) -> EaselError
  ) throws -> [PlanPreview]

  /// Gives new clusters in controller mode that name no other profile the built-in one of their environment. Blocks.
  ///
  /// - Returns: the intents, after the imports of those profiles that the site lacks.
  func withBuiltInProfiles(_ intents: [Intent], in site: SiteSnapshot) throws -> [Intent]
}

extension PlanService {
  package func withBuiltInProfiles(_ intents: [Intent], in site: SiteSnapshot) throws -> [Intent] { intents }
}
