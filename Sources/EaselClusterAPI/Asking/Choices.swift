internal import EaselModel

/// What a field can be, as the environment itself says. Other values can be typed.
package struct Choices: Sendable {
  package struct Item: Codable, Sendable, Hashable {
    package var value: String
    /// A few words about it; may be empty.
    package var detail: String

    init(_ value: String, _ detail: String = "") { (self.value, self.detail) = (value, detail) }
  }

  /// What they are, in the plural. Fields with the same choices share it.
  package let name: String
  /// The fields that need a value first.
  package let needs: [String]
  /// What a simulated site offers, which asks nobody.
  package let examples: [String]
  let list: @Sendable (Inquiry) throws -> [Item]

  init(
    _ name: String, needs: [String] = [], examples: [String], list: @escaping @Sendable (Inquiry) throws -> [Item]
  ) {
    (self.name, self.needs, self.examples, self.list) = (name, needs, examples, list)
  }
}

extension Choices {
  /// The size of a machine, in a few words.
  static func size(cpus: Int?, memoryMiB: Int?) -> String {
    guard let cpus, let memoryMiB else { return "" }
    return "\(cpus) CPUs, " + (memoryMiB % 1024 == 0 ? "\(memoryMiB / 1024) GiB" : "\(memoryMiB) MiB")
  }
}

extension Choices.Item {
  /// Images that differ only in their Kubernetes version are one choice, with `{version}` in its place.
  ///
  /// - Parameter hasDots: false where names have dashes instead: `v1-35-2`.
  static func images(_ names: [String], hasDots: Bool = true) -> [Self] {
    var versions: [String: Set<KubernetesVersion>] = [:]
    let pattern = hasDots ? /v[0-9]+\.[0-9]+\.[0-9]+/ : /v[0-9]+-[0-9]+-[0-9]+/
    for name in names {
      let version = name.firstMatch(of: pattern).flatMap {
        KubernetesVersion(String($0.output).replacing("-", with: "."))
      }
      let image = name.replacing(pattern, with: "{version}", maxReplacements: version == nil ? 0 : 1)
      versions[image, default: []].formUnion(version.map { [$0] } ?? [])
    }
    return versions.map { Self($0, $1.sorted(by: >).map(\.description).joined(separator: ", ")) }
  }
}

extension Environment {
  /// Asks the environment what a field can be. Blocks.
  ///
  /// - Returns: the choices in natural order.
  /// - Throws: `MissingValue` if another field needs a value first, `NoChoices` if the environment refuses, or what sending throws.
  package func choices(_ choices: Choices, _ inquiry: Inquiry) throws -> [Choices.Item] {
    if let missing = choices.needs.first(where: { inquiry.values[$0, default: ""].isEmpty }) {
      throw EaselError(
        .usage, .missingValue, "the \(choices.name) depend on \(missing)", advice: "use --set \(missing)=VALUE")
    }
    do {
      return Set(try choices.list(inquiry)).sorted { NaturalOrder.precedes($0.value, $1.value) }
    } catch let refusal as Inquiry.Refusal {
      throw EaselError(.refused, .noChoices, "\(title) does not list \(choices.name) (\(refusal.words))")
    }
  }
}
