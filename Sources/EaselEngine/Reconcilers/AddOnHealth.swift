internal import EaselModel

/// What the cluster's agent says of the add-ons, and whether somebody has changed the definition in the cluster.
extension ClusterHealth {
  func addOns(_ conditions: inout [Condition], _ seen: ClusterObservation?) {
    guard let cluster = state.cluster, cluster.status.agent != nil, let seen else { return }
    if !seen.apiHealthy, seen.addOns?.allSatisfy({ $0.phase == .healthy }) == true {
      // The observation keeps what the agent reported last.
      conditions.set("AddOnsReady", .unknown, reason: "APINotServing", at: state.now)
    } else if let addOns = seen.addOns {
      let wrong = addOns.filter { $0.phase != .healthy }
      let words = wrong.map { "\($0.name) is \($0.phase.words)\($0.message.isEmpty ? "" : ": \($0.message)")" }
      conditions.set(
        "AddOnsReady", wrong.isEmpty ? .yes : .no, reason: wrong.first.map { $0.phase.rawValue } ?? "AllHealthy",
        message: words.joined(separator: "; "), at: state.now)
    }
    // While an operation runs, the two differ until the agent has got its definition.
    guard let found = state.changedDefinition, state.operation?.status.phase.isFinal ?? true,
      state.operation?.spec.interrupts == nil
    else { return }
    follow(found)
    guard let cluster = state.cluster, let known = cluster.status.agent?.definition else { return }
    if found == ClusterResource.Spec(cluster.spec) {
      state.updateCluster { $0.status.agent?.definition = found }
      if conditions["DefinitionChanged"] != nil {
        conditions.set("DefinitionChanged", .no, reason: "SameAsHere", at: state.now)
      }
    } else if found != known, state.site.restoredFrom == nil, conditions[Host.owned]?.status != .no {
      state.decision.definitionChange = DefinitionChange(
        cluster: cluster.uid, generation: cluster.metadata.generation, found: found, known: known)
    }
  }

  /// Takes over another version of the profile, or other values, that somebody has set in the cluster: the agent already installs them.
  private func follow(_ found: ClusterResource.Spec) {
    guard let cluster = state.cluster, let known = cluster.status.agent?.definition,
      found.profile != known.profile || found.addOnProfiles != known.addOnProfiles
        || found.variables != known.variables,
      let profile = state.before.profiles.composed(found.profile, found.addOnProfiles ?? [])
    else { return }
    var spec = cluster.spec
    (spec.profile, spec.variables) = (found.profile, found.variables ?? [:])
    spec.addOnProfiles = found.addOnProfiles ?? []
    guard ClusterValidation.check(name: cluster.name, spec: spec, insteadOf: cluster.spec, profile: profile).isEmpty,
      state.before.profiles.compositionProblems(of: spec).isEmpty
    else { return }
    let isNew = spec != cluster.spec
    state.updateCluster {
      $0.status.agent?.definition?.profile = found.profile
      $0.status.agent?.definition?.addOnProfiles = found.addOnProfiles
      $0.status.agent?.definition?.variables = found.variables
      $0.status.agent?.profile = spec.profile
      guard isNew else { return }
      $0.spec = spec
      $0.metadata.generation += 1
      $0.status.observedGeneration = $0.metadata.generation
    }
    guard isNew else { return }
    let changes = Self.differences(found, from: known).joined(separator: ", ")
    state.event(
      .normal, "DefinitionFollowed", "\(cluster.name) was changed in the cluster itself: \(changes)",
      about: ObjectReference(cluster))
  }

  private static func differences(_ found: ClusterResource.Spec, from own: ClusterResource.Spec) -> [String] {
    var words: [String] = []
    if found.profile != own.profile { words.append("profile \(found.profile.text) instead of \(own.profile.text)") }
    if found.addOnProfiles != own.addOnProfiles { words.append("add-on profiles") }
    let values = (found.variables ?? [:]).changes(since: own.variables ?? [:])
    if !values.isEmpty { words.append("values of \(values.sorted().joined(separator: ", "))") }
    return words
  }
}

extension DecisionState {
  /// How long a look at a cluster may be on its way: it can show the definition as it was before the site wrote it.
  private static let longestLook = 60.0

  /// The definition in the cluster if it was seen after the site has written it last.
  var changedDefinition: ClusterResource.Spec? {
    guard let cluster, let agent = cluster.status.agent, let at = cluster.status.observedAt,
      // While the API is down, the observation keeps an older one.
      cluster.status.observed?.apiHealthy == true, var found = cluster.status.observed?.definition,
      at > agent.installedAt.adding(seconds: watcher == nil ? 0 : Self.longestLook)
    else { return nil }
    // What may be deleted or ignored is for the cluster's agent alone, and an empty list says the same as none.
    (found.deleteData, found.ignoreFields) = (nil, nil)
    if found.addOnProfiles?.isEmpty == true { found.addOnProfiles = nil }
    if found.pools?.isEmpty == true { found.pools = nil }
    if found.variables?.isEmpty == true { found.variables = nil }
    return found
  }

  /// The cluster's definition with what was changed in the cluster while the operation ran: that is done after it. Where both have changed
  /// the same, the operation's stays. Nil if nothing was changed there.
  var mergedDefinition: ClusterResource.Spec? {
    guard let cluster, let found = changedDefinition, let known = cluster.status.agent?.definition, found != known,
      // A backup has the definition of its time, which is nobody's change.
      repair?.rebuildsEtcd != true
    else { return nil }
    let own = ClusterResource.Spec(cluster.spec)
    var merged = own
    func take<Value: Equatable>(_ field: WritableKeyPath<ClusterResource.Spec, Value>) {
      if own[keyPath: field] == known[keyPath: field] { merged[keyPath: field] = found[keyPath: field] }
    }
    take(\.kubernetesVersion)
    take(\.controlPlane)
    take(\.pools)
    take(\.profile)
    take(\.addOnProfiles)
    take(\.variables)
    take(\.paused)
    return merged == own ? nil : merged
  }
}
