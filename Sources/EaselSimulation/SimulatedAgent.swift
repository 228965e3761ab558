package import EaselModel
internal import EaselPlans

/// The agent in a simulated cluster. It installs the layers of the profile one after another, as the real one does: when each begins and is
/// healthy is settled as soon as it gets a definition, so nothing has to happen in between.
package struct SimulatedAgent: Codable, Sendable, Hashable {
  package struct AddOn: Codable, Sendable, Hashable {
    package var name: String
    package var version: String
    /// What it is made of, to know whether another definition changes it.
    package var content: String
    /// The version that is there until this one is installed; nil for none.
    package var before: String?
    package var beginsAt: Timestamp
    package var healthyAt: Timestamp
    /// It has left the profile, and is gone at `healthyAt`.
    package var leaves = false
    package var waitsForHealth = true
  }

  package var image: String
  package var definition: ClusterResource.Spec
  package private(set) var addOns: [AddOn] = []

  package init(image: String, definition: ClusterResource.Spec) { (self.image, self.definition) = (image, definition) }

  /// Takes a definition and begins to make it true.
  mutating func take(_ agent: ClusterAgentSpec, at now: Timestamp) {
    guard let wanted = agent.definition else { return }
    image = agent.image
    definition = wanted.merged ?? ClusterResource.Spec(wanted.cluster)
    let old = addOns.filter { !($0.leaves && $0.healthyAt <= now) }
    let first = now.adding(seconds: 2)
    var begin = first
    var healthyAt: [String: Timestamp] = [:]
    addOns = wanted.addOns.map { layer in
      let content = Self.content(of: layer, values: wanted.cluster.variables)
      let known = old.first { $0.name == layer.name }
      if let known, known.content == content, !known.leaves { return known }
      let start = layer.dependsOn.map { names in names.compactMap { healthyAt[$0] }.max() ?? first } ?? begin
      let healthy = start.adding(seconds: layer.kind == .addon ? 8 : 12)
      healthyAt[layer.name] = healthy
      if layer.waitsForHealth { begin = max(begin, healthy) }
      return AddOn(
        name: layer.name, version: layer.version, content: content, before: known?.version, beginsAt: start,
        healthyAt: healthy, waitsForHealth: layer.waitsForHealth)
    }
    // What leaves goes when all others are there.
    let last = max(begin, addOns.map(\.healthyAt).max() ?? begin)
    for var gone in old.reversed() where !addOns.contains(where: { $0.name == gone.name }) {
      if !gone.leaves { (gone.leaves, gone.beginsAt, gone.healthyAt) = (true, last, last.adding(seconds: 4)) }
      addOns.append(gone)
    }
  }

  /// Has everything that a definition wants, at once.
  mutating func install(_ wanted: ClusterAgentSpec.Definition) {
    definition = ClusterResource.Spec(wanted.cluster)
    addOns = wanted.addOns.map { layer in
      AddOn(
        name: layer.name, version: layer.version, content: Self.content(of: layer, values: wanted.cluster.variables),
        before: nil, beginsAt: .zero, healthyAt: .zero, waitsForHealth: layer.waitsForHealth)
    }
  }

  /// Everything that is there stands from the beginning, as in a copy of a site.
  mutating func stand(_ seen: [ClusterObservation.AddOn], _ profile: Profile.Spec?) {
    addOns = seen.map { addOn in
      let layer = profile?.addOns.first { $0.name == addOn.name && $0.version == addOn.version }
      return AddOn(
        name: addOn.name, version: addOn.version,
        content: layer.map { Self.content(of: $0, values: definition.variables ?? [:]) } ?? "", before: nil,
        beginsAt: .zero, healthyAt: .zero)
    }
  }

  /// Somebody has deleted an add-on: it is installed again.
  mutating func lose(_ name: String, at now: Timestamp) {
    guard let index = addOns.firstIndex(where: { $0.name == name }) else { return }
    addOns[index].before = nil
    (addOns[index].beginsAt, addOns[index].healthyAt) = (now, now.adding(seconds: 8))
  }

  /// What it reports.
  ///
  /// - Parameter defects: what keeps a version of a layer from becoming healthy, by `NAME@VERSION`.
  func report(at now: Timestamp, defects: [String: String]) -> [ClusterObservation.AddOn] {
    func defect(of addOn: AddOn) -> String? { defects["\(addOn.name)@\(addOn.version)"] }
    var blocker: String?
    return addOns.compactMap { addOn in
      func state(_ phase: EaselModel.AddOn.Phase, _ version: String, _ message: String = "") -> ClusterObservation.AddOn
      {
        ClusterObservation.AddOn(name: addOn.name, version: version, phase: phase, message: message)
      }
      if addOn.leaves {
        if blocker != nil || now < addOn.beginsAt { return state(.removing, addOn.version, "waits for the others") }
        return now < addOn.healthyAt ? state(.removing, addOn.version) : nil
      }
      if let blocker { return state(.pending, addOn.before ?? "", "waits for \(blocker)") }
      defer { if addOn.waitsForHealth, now < addOn.healthyAt || defect(of: addOn) != nil { blocker = addOn.name } }
      if now < addOn.beginsAt { return state(.pending, addOn.before ?? "", "waits for the layers before it") }
      if now < addOn.healthyAt { return state(.installing, addOn.version, "simulated pods are starting") }
      if let defect = defect(of: addOn) { return state(.failed, addOn.version, defect) }
      return state(.healthy, addOn.version)
    }
  }

  /// The layer with the values of its variables, in one short word.
  private static func content(of layer: Profile.Layer, values: [String: String]) -> String {
    let used = values.filter { layer.variableNames.contains($0.key) }
    // Encoding plain values of our own cannot fail.
    let bytes = ((try? JSONWriter.encode(layer)) ?? []) + ((try? JSONWriter.encode(used)) ?? [])
    return UID("").derived(String(decoding: bytes, as: UTF8.self)).text
  }
}

extension SimulatedWorld {
  /// Keeps a version of a layer (`NAME@VERSION`) from becoming healthy, until it is nil again.
  package mutating func setDefect(_ message: String?, ofLayer layer: String, in uid: UID) {
    guard var cluster = clusters[uid] else { return }
    cluster.defects = cluster.defects ?? [:]
    cluster.defects?[layer] = message
    update(cluster)
  }

  /// Somebody deletes an add-on; the cluster's agent brings it back.
  package mutating func deleteAddOn(_ name: String, in uid: UID) {
    guard var cluster = clusters[uid] else { return }
    cluster.agent?.lose(name, at: now)
    update(cluster)
  }

  /// Somebody changes the cluster's definition in the cluster itself.
  package mutating func editDefinition(in uid: UID, _ change: (inout ClusterResource.Spec) -> Void) {
    guard var cluster = clusters[uid], var agent = cluster.agent else { return }
    change(&agent.definition)
    cluster.agent = agent
    update(cluster)
  }
}
