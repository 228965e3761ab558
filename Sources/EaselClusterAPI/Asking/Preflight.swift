package import EaselModel

/// Collects what an environment lacks for the machines of a cluster.
package struct Preflight {
  let cluster: Blueprint
  let api: Inquiry
  /// The pools whose machines are about to be replaced; nil stands for the control plane.
  let replacedGroups: [String?]
  package private(set) var problems: [EaselError] = []
  /// What the account may not ask about, with the environment's answer.
  package private(set) var unchecked: [String] = []

  /// Asks the environment. Blocks.
  ///
  /// - Parameter old: the definition that the cluster's machines have; nil for a new cluster.
  /// - Throws: as `Environment.check`.
  package init(_ cluster: Blueprint, _ api: Inquiry, replacing old: Cluster.Spec? = nil) throws {
    (self.cluster, self.api) = (cluster, api)
    replacedGroups = old.map(cluster.replacedGroups) ?? []
    let environment = cluster.environment
    switch try environment.check(api) {
    case .missing(let names) where !names.isEmpty:
      add(
        EaselError(
          .refused, .permissionsMissing, "the account lacks permissions: \(names.joined(separator: ", "))",
          advice: "add them to its policies"))
    case .unchecked: unchecked.append("the account's permissions")
    default: break
    }
    if let problem = try environment.expiry(api) { add(problem) }
    try environment.preflight(&self)
  }

  mutating func add(_ problem: EaselError) { if !problems.contains(problem) { problems.append(problem) } }

  /// A refusal is no problem: the provider may need fewer permissions than the question does.
  mutating func ask<Answer>(about subject: String, _ request: (Inquiry) throws -> Answer) throws -> Answer? {
    do { return try request(api) } catch let refusal as Inquiry.Refusal {
      unchecked.append("\(subject) (\(refusal.words))")
      return nil
    }
  }

  /// Checks that the values of fields, in every pool, are among some names.
  ///
  /// - Parameter dot: how images write the dots of a version.
  mutating func require(
    _ fields: String..., dot: String = ".", among subject: String, _ list: (Inquiry) throws -> [String]
  ) throws {
    let given = cluster.groups.flatMap { group in fields.filter(group.has).map { (group, $0) } }
    guard !given.isEmpty, let names = try ask(about: "the \(subject)", list) else { return }
    for (group, field) in given {
      let isList = cluster.environment.fields.first { $0.name == field }?.form == .list
      for value in isList ? group.list(field) : [group.image(field, dot: dot)] where !names.contains(value) {
        missing(value, field, of: group, among: subject, names)
      }
    }
  }

  /// Checks that the provider publishes an image for the cluster's version, unless the cluster has its own.
  mutating func requirePublishedImage() throws {
    let version = cluster.spec.kubernetesVersion
    guard let (field, region) = cluster.publishedImage,
      let versions = try ask(about: "the provider's images", cluster.publishedVersions), !versions.contains(version)
    else { return }
    let others = Set(versions).sorted(by: >).prefix(6).map(\.description).joined(separator: ", ")
    add(
      cluster.problem(
        field, "the provider publishes no image with Kubernetes \(version) in \(region)",
        advice:
          "use \(others.isEmpty ? "another region" : "one of " + others), or your own image: --set \(field)=IMAGE",
        code: .notInEnvironment))
  }

  mutating func missing(_ value: String, _ field: String, of group: Blueprint, among subject: String, _ names: [String])
  {
    func closeness(_ name: String) -> Int { zip(name, value).prefix { $0 == $1 }.count }
    let sorted = Set(names).sorted { (closeness($1), $0) < (closeness($0), $1) }
    let some = sorted.prefix(5).joined(separator: ", ") + (sorted.count > 5 ? " and \(sorted.count - 5) more" : "")
    add(
      group.problem(
        field, "\"\(value)\" is not among the \(subject) of \(cluster.environment.title)",
        advice: names.isEmpty ? "the account sees none" : "there are: \(some)", code: .notInEnvironment))
  }
}

extension Choices {
  func values(_ api: Inquiry) throws -> [String] { try list(api).map(\.value) }
}

extension Inquiry {
  /// Nil if the environment has nothing at that address.
  func ifFound<Value>(_ request: () throws -> Value) throws -> Value? {
    do { return try request() } catch let refusal as Refusal where refusal.status == 404 { return nil }
  }
}
