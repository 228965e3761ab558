package import EaselModel

extension TaskVerb {
  /// Bring what a Kubernetes version needs into the site's content store, or a program. Its item is a `FetchItem`.
  package static let fetchContent = TaskVerb("fetch-content")
}

/// What is fetched for an architecture: `v1.35.6-amd64`, or `helm-amd64` for a profile with charts.
package struct FetchItem: Sendable, Hashable, CustomStringConvertible {
  /// A Kubernetes version, `helm` or `restic`.
  package var name: String
  package var arch: String

  package init(_ name: String, arch: String) { (self.name, self.arch) = (name, arch) }

  package init(_ text: String) {
    let parts = text.split(separator: "-")
    self.init(parts.dropLast().joined(separator: "-"), arch: String(parts.last ?? ""))
  }

  package var isProgram: Bool { ["helm", "restic"].contains(name) }
  package var description: String { "\(name)-\(arch)" }
}

package struct FetchResult: TaskData {
  /// Nil if the site had everything.
  package var fetchedBytes: Quoted<Int64>?

  package init(fetchedBytes: Quoted<Int64>?) { self.fetchedBytes = fetchedBytes }
}

extension TaskDefinition<NoInput, FetchResult> {
  package static let fetchContent = TaskDefinition(
    .fetchContent, words: "fetch the content of", impact: .none, timeLimitSeconds: 86_400,
    simulation: Simulation((40, 20), parts: ["list the files", "download", "verify the digests"]))
}
