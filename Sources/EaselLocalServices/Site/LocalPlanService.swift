import EaselModel
import EaselRuntime
import EaselServices
import EaselSimulation

/// Plans changes against the site's content, with an estimate of the downloads that they need and the hand edits that they overwrite.
package struct LocalPlanService: PlanService {
  private let directory: StateDirectory
  private let log: @Sendable (String) -> Void

  /// - Parameter log: receives a line before each request to upstream.
  package init(_ directory: StateDirectory, log: @escaping @Sendable (String) -> Void = { _ in }) {
    (self.directory, self.log) = (directory, log)
  }

  package func plans(
    for intents: [Intent], in snapshot: SiteSnapshot, as actor: Actor, detailed: Bool,
    locate: (Int, EaselError) -> EaselError
  ) throws -> [PlanPreview] {
    var plans = try Preview.of(
      intents, as: actor, in: snapshot, content: { try directory.content(for: $0, in: snapshot) },
      tellsPlans: detailed, placing: locate)
    for intent in intents { try directory.verifyBackup(of: intent, in: snapshot, store: directory.openStoreToRead()) }
    let upstream = Upstream(directory: directory, site: snapshot.site, tell: log)
    for index in plans.indices {
      do {
        plans[index].downloads = try upstream.downloads(plans[index].fetches, images: intents[index].images)
        let edits = try HandEditCheck.warnings(for: plans[index], in: snapshot, directory: directory)
        plans[index].handEdits = edits.isEmpty ? nil : edits
      } catch let error as EaselError {
        throw locate(index, error)
      }
    }
    return plans
  }
}

extension Intent {
  fileprivate var images: [String] {
    switch self {
    case .createCluster(_, let spec, _), .changeCluster(_, let spec, _, _): NodeSettings(spec).images()
    default: []
    }
  }
}
