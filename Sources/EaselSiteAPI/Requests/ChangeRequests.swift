package import EaselModel
package import EaselSimulation
internal import FoundationEssentials

/// Polls the clusters that a repair is about, and runs the engine on a copy of the site. Throws what a submission would.
package struct PlanChanges: SiteRequest {
  package static let kind = RequestKind<PlannedChanges>.read(.viewer)
  package var changes: Changes
  /// Includes the host plan of each task.
  package var detailed: Bool
  /// Nothing will be submitted, so no interrupted operation is continued.
  package var isDryRun: Bool
  package init(_ changes: Changes, detailed: Bool = false, isDryRun: Bool = false) {
    (self.changes, self.detailed, self.isDryRun) = (changes, detailed, isDryRun)
  }
}

package struct PlannedChanges: Codable, Sendable {
  /// With the imports of the built-in profiles that they need in front.
  package var changes: Changes
  package var plans: [PlanPreview]
  package init(changes: Changes, plans: [PlanPreview]) { (self.changes, self.plans) = (changes, plans) }
}

/// Admits intents in one transaction, all or none, and ensures that an engine runs.
package struct SubmitChanges: SiteRequest {
  package static let kind = RequestKind<[Submission]>.change(.operator, audit: "submit")
  package var changes: Changes
  /// By `Intent.sealedObject` and name. They are stored encrypted.
  package var secrets: [String: [String: SentSecret]]
  package init(_ changes: Changes, secrets: [String: [String: SentSecret]] = [:]) {
    (self.changes, self.secrets) = (changes, secrets)
  }
}

/// Sends the Cluster API objects of clusters to their API server, which checks them and changes nothing. The reply has a list for each cluster.
package struct CheckOnServer: SiteRequest {
  package static let kind = RequestKind<[[CheckedObject]]>.read(.administrator)
  package var changes: Changes
  package init(_ changes: Changes) { self.changes = changes }
}

package struct CheckedObject: Codable, Sendable {
  package var title: String
  package var object: JSON
  package init(title: String, object: JSON) { (self.title, self.object) = (title, object) }
}

/// Writes the files of profiles that the site has again, in case they are damaged.
package struct StoreLayers: SiteRequest {
  package static let kind = RequestKind<Done>.read(.administrator)
  package var changes: Changes
  package init(_ changes: Changes) { self.changes = changes }
}

/// Intents, with the archives of the profiles that they import: an encoded profile has only their digests.
package struct Changes: Codable, Sendable {
  private enum CodingKeys: CodingKey { case intents, archives }
  package let intents: [Intent]

  package init(_ intents: [Intent]) { self.intents = intents }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    let archives = try fields.decode([String: String].self, forKey: .archives)
    intents = try fields.decode([Intent].self, forKey: .intents).map { intent in
      guard case .importProfile(let name, var spec) = intent else { return intent }
      for (index, layer) in spec.layers.enumerated() {
        spec.layers[index].content?.bytes = layer.content.flatMap { archives[$0.sha256] }.flatMap {
          Data(base64Encoded: $0)
        }.map(Array.init)
      }
      return .importProfile(name: name, spec: spec)
    }
  }

  package func encode(to encoder: any Encoder) throws {
    var (fields, archives) = (encoder.container(keyedBy: CodingKeys.self), [String: String]())
    for content in profiles.flatMap(\.layers).compactMap(\.content) {
      archives[content.sha256] = content.bytes.map { Data($0).base64EncodedString() }
    }
    try fields.encode(intents, forKey: .intents)
    try fields.encode(archives, forKey: .archives)
  }

  package var profiles: [Profile.Spec] {
    intents.compactMap { if case .importProfile(_, let spec) = $0 { spec } else { nil } }
  }
}

/// Runs a request about intents, and gives the error of one of them its position, for example in a file.
package func locating<T>(_ locate: (Int, EaselError) -> EaselError, _ request: () throws -> T) throws -> T {
  do { return try request() } catch var error as EaselError {
    guard let index = error.intentIndex else { throw error }
    error.intentIndex = nil
    throw locate(index, error)
  }
}
