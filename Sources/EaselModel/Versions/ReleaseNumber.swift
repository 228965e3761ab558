/// A release of Easel, such as 1.0.0. A later one has a higher number.
package struct ReleaseNumber: TextCodable, Sendable, Hashable, Comparable {
  package static let expectedText = "a release of Easel, such as 1.0.0"

  private let version: KubernetesVersion

  package init?(_ text: String) {
    guard let version = KubernetesVersion(text.hasPrefix("v") ? text : "v" + text) else { return nil }
    self.version = version
  }

  /// Of a build as a site or an agent states it: `1.0.0 (build 1a2b3c4d)` or `1.0.0+1a2b3c4d`.
  package init?(ofBuild build: String) { self.init(String(build.prefix { $0 != " " && $0 != "+" })) }

  package var description: String { String(version.description.dropFirst()) }

  package static func < (a: Self, b: Self) -> Bool { a.version < b.version }
}
