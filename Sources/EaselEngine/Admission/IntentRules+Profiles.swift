internal import EaselModel

/// Intents about profiles, and what a cluster may choose of one.
extension IntentRules {
  /// - Parameter name: without the version.
  func importProfile(_ name: String, _ spec: Profile.Spec, uid: UID) throws -> Admitted {
    try throwAll(ProfileValidation.check(name: name, spec: spec))
    let reference = Cluster.ProfileReference(name: name, version: spec.version)
    let title = "profile \(reference.text)"
    guard !site.profiles.contains(where: { $0.name == name }) else {
      throw EaselError(
        .refused, .builtInProfile, "\"\(name)\" is the name of a built-in profile", advice: "choose another name",
        field: "metadata.name")
    }
    let known = site.profiles.first(reference)
    var profile =
      known ?? Profile(metadata: Metadata(name: reference.text, uid: uid, createdAt: now), spec: spec)
    let object = ObjectReference(profile)
    if known?.spec.isUnchanged(by: spec) == true { return nothing(object, "import", "\(title) is unchanged") }
    let users = clusters(with: reference)
    // The same files, of which more images are known now, change nothing in a cluster.
    guard users.isEmpty || known?.spec.hasSameDefinition(as: spec) == true else {
      throw EaselError(
        .refused, .profileInUse, "\(title) is in use by \(list(users)) and cannot get another content",
        advice: "raise its version, then change the clusters to that one", field: "spec.version")
    }
    if known != nil { profile.metadata.generation += 1 }
    profile.spec = spec
    let count = count(spec.addOns.count, "add-on")
    var admitted = nothing(object, "import", "\(title) with \(count) was \(known == nil ? "imported" : "replaced")")
    admitted.writes = [Record(profile)]
    return admitted
  }

  func deleteProfile(_ name: String) throws -> Admitted {
    guard let profile = site.profiles.first(named: name) else {
      throw EaselError(
        .notFound, .unknownProfile, "there is no profile \"\(name)\"",
        advice: "there are: \(list(site.profiles.map(\.name)))")
    }
    guard profile.name != profile.stack else {
      throw EaselError(.refused, .builtInProfile, "the built-in profile \(name) cannot be deleted")
    }
    let users = clusters(with: profile.reference)
    guard users.isEmpty else {
      throw EaselError(
        .refused, .profileInUse, "profile \(name) is in use by \(list(users))",
        advice: "change them to another version, or delete them first")
    }
    var admitted = nothing(ObjectReference(profile), "delete", "profile \(name) was deleted")
    admitted.deletes = [(.profile, profile.uid)]
    return admitted
  }

  private func clusters(with profile: Cluster.ProfileReference) -> [String] {
    // An operation that is aborted returns to the profile before.
    let open = site.operations.filter { !$0.status.phase.isFinal && $0.spec.before?.profiles.contains(profile) == true }
    return Set(site.clusters.filter { $0.spec.profiles.contains(profile) }.map(\.name) + open.map(\.spec.target.name))
      .sorted()
  }

  func rollOut(
    _ profile: Cluster.ProfileReference, to name: String, after: String?, wave: RolloutWave?, operationUID: UID
  ) throws
    -> Admitted
  {
    let cluster = try cluster(name)
    try requireIdle(ObjectReference(cluster))
    var spec = cluster.spec
    spec.use(profile)
    if let composed = site.profiles.composed(for: spec) { spec.dropUnknownVariables(of: composed) }
    var admitted: Admitted
    do { admitted = try change(name, to: spec, expecting: nil, operationUID: operationUID) } catch let error
      as EaselError
    {
      throw advisingUpgrade(error, of: name, to: profile, spec: spec).wrapped("cluster \(name)")
    }
    guard wave.map({ (0...1_000_000).contains($0.index) && $0.maxFailures >= 0 }) ?? true else {
      throw EaselError(.usage, .invalidRollout, "a wave and a number of failures cannot be negative")
    }
    let after = try after.map(self.cluster)?.name
    admitted.writes = admitted.writes.map { record in
      if var cluster = record.as(Cluster.self) {
        cluster.status.rollout = wave
        return Record(cluster)
      }
      guard var operation = record.as(Operation.self) else { return record }
      (operation.spec.follows, operation.spec.isInWave) = (after, wave == nil ? nil : true)
      return Record(operation)
    }
    if let wave, wave.labels != nil {
      admitted.submission.message += ", in wave \(wave.index + 1)"
    } else if let after {
      admitted.submission.message += ", after \(after)"
    }
    return admitted
  }

  // MARK: A cluster's choice

  /// Notes which masked variables get a value with the intent.
  ///
  /// - Throws: for a variable that the profile does not have, or does not mask.
  func seal(_ cluster: inout Cluster, _ profile: Profile?) throws {
    for name in (sealed ?? []).sorted() {
      guard profile?.spec.variables.contains(where: { $0.name == name && $0.masked }) == true else {
        throw EaselError(
          .refused, .unknownVariable, "the profile \(cluster.spec.profile.name) has no masked variable \"\(name)\"",
          field: "spec.variables[\(name)]")
      }
      cluster.status.secrets[Cluster.variableSecret + name] = .never
    }
  }

  /// Pods cannot move from one network to another while they run.
  func requireSameNetwork(_ old: Cluster.ProfileReference, _ new: Profile?) throws {
    func names(_ profile: Profile?) -> [String] {
      profile?.spec.layers.filter { $0.kind == .network }.map(\.name) ?? []
    }
    func words(_ names: [String]) -> String {
      names.isEmpty ? "the built-in network" : names.joined(separator: " and ")
    }
    let (before, after) = (names(site.profiles.first(old)), names(new))
    // A further layer can be added, such as a cloud's controller.
    guard let new, before.isEmpty != after.isEmpty || !Set(before).isSubset(of: after) else { return }
    throw EaselError(
      .refused, .networkFixed,
      "the pods are connected by \(words(before)), with \(new.reference.text) by \(words(after))",
      advice: "create a new cluster: the pod network of an existing one cannot be replaced", field: "spec.profile")
  }

  /// The names of layers whose data may be deleted: only what leaves the profile with this change.
  func checkReleased(_ names: [String], from old: Cluster.Spec, to new: Profile?) throws {
    let leaving = LayerChange.leaving(site.profiles.composed(for: old), new)
    for name in names where !leaving.contains(name) {
      throw EaselError(
        .refused, .notLeaving, "the layer \"\(name)\" does not leave the profile with this change, so its data stays",
        advice: leaving.isEmpty ? "no layer leaves it" : "these leave it: \(leaving.joined(separator: ", "))")
    }
  }

  /// A rollout takes no values, so a cluster that needs some is upgraded on its own.
  private func advisingUpgrade(
    _ error: EaselError, of name: String, to profile: Cluster.ProfileReference, spec: Cluster.Spec
  ) -> EaselError {
    let fields = error.each.compactMap(\.field)
    let variables = site.profiles.composed(for: spec)?.spec.variables ?? []
    let values = variables.filter { fields.contains("spec.variables[\($0.name)]") }.map {
      $0.masked ? "--set-file \($0.name)=FILE" : "--set \($0.name)=VALUE"
    }
    guard !values.isEmpty else { return error }
    let option = spec.profile == profile ? "--profile" : "--addon-profile"
    let command = "upgrade cluster \(name) \(option) \(profile.text) \(values.joined(separator: " "))"
    var problems = error.each
    for index in problems.indices where problems[index].field?.hasPrefix("spec.variables[") == true {
      problems[index].remedy = ""
    }
    problems[0].remedy = "a rollout takes no values; upgrade this cluster on its own first: \(easel: command)"
    return EaselError.all(problems) ?? error
  }
}
