extension Cluster.Spec {
  /// Its profile, then its add-on profiles.
  package var profiles: [Cluster.ProfileReference] { [profile] + addOnProfiles }

  /// Replaces the version of the add-on profile of that name; any other name replaces the cluster's profile.
  package mutating func use(_ reference: Cluster.ProfileReference) {
    if let index = addOnProfiles.firstIndex(where: { $0.name == reference.name }) {
      addOnProfiles[index] = reference
    } else {
      profile = reference
    }
  }

  /// Removes the values of variables that its profiles no longer have.
  package mutating func dropUnknownVariables(of profile: Profile) {
    variables = variables.filter { name, _ in profile.spec.variables.contains { $0.name == name } }
  }
}

extension [Cluster.ProfileReference] {
  /// Replaces another version of the profile, or appends it.
  package mutating func include(_ reference: Element) {
    if let index = firstIndex(where: { $0.name == reference.name }) {
      self[index] = reference
    } else {
      append(reference)
    }
  }
}

extension Profile.Spec {
  /// The same with the layers of add-on profiles on top. Variables of the same name are one.
  package func adding(_ others: [Profile.Spec]) -> Profile.Spec {
    var spec = self
    for other in others {
      spec.layers += other.addOns
      spec.variables += other.variables.filter { new in !spec.variables.contains { $0.name == new.name } }
    }
    return spec
  }

  /// Without the layers whose `onlyIf` names a variable that is empty or false.
  package func applying(_ values: [String: String]) -> Profile.Spec {
    var spec = self
    spec.layers.removeAll { layer in
      guard let name = layer.onlyIf else { return false }
      return ["", "false"].contains(values[name] ?? variables.first { $0.name == name }?.default ?? "")
    }
    return spec
  }

  /// The values of its variables that are ranges of addresses.
  package func addressRanges(in values: [String: String]) -> [(name: String, range: AddressRange)] {
    variables.filter { $0.format == .addressRange }.compactMap { variable in
      (values[variable.name] ?? variable.default).flatMap(AddressRange.init).map { (variable.name, $0) }
    }
  }
}

extension Objects<Profile> {
  /// A cluster's profile with the layers and variables of its add-on profiles, and without the layers that its values leave
  /// out; nil if the site does not have the first.
  package func composed(for spec: Cluster.Spec) -> Profile? {
    guard var profile = composed(spec.profile, spec.addOnProfiles) else { return nil }
    if profile.spec.layers.contains(where: { $0.onlyIf != nil }) {
      profile.spec = profile.spec.applying(spec.variables)
    }
    return profile
  }

  package func composed(_ base: Cluster.ProfileReference, _ addOns: [Cluster.ProfileReference]) -> Profile? {
    guard var profile = first(base) else { return nil }
    if !addOns.isEmpty { profile.spec = profile.spec.adding(addOns.compactMap { first($0)?.spec }) }
    return profile
  }

  /// The minors of Kubernetes that all of these profiles allow; nil for any. One that has none in common with those before it is ignored.
  package func minors(allowedBy references: [Cluster.ProfileReference], within limit: KubernetesMinors? = nil)
    -> KubernetesMinors?
  {
    references.compactMap { first($0)?.spec.minors }.reduce(limit) { common, next in
      common.map { $0.intersection(next) ?? $0 } ?? next
    }
  }

  /// Fills in the newest versions where none are given, and composes the profiles. See `settle(_:)` for a missing version.
  package func settle(profilesOf spec: inout Cluster.Spec) -> Profile? {
    for index in spec.addOnProfiles.indices { _ = settle(&spec.addOnProfiles[index]) }
    let base = settle(&spec.profile)
    return composed(for: spec) ?? base
  }

  /// Why a cluster's add-on profiles do not fit its profile, or each other.
  package func compositionProblems(of spec: Cluster.Spec) -> [EaselError] {
    guard var whole = first(spec.profile)?.spec else { return [] }
    var findings = Findings()
    for (index, reference) in spec.addOnProfiles.enumerated() {
      func add(_ code: ErrorCode, _ message: String, _ advice: Advice) {
        findings.add("spec.addOnProfiles[\(index)]", code, message, advice: advice)
      }
      guard let profile = first(reference)?.spec else {
        add(.unknownProfile, "there is no profile \(reference.text)", "add it first: \(easel: "apply -f DIR")")
        continue
      }
      guard !spec.profiles[...index].contains(where: { $0.name == reference.name }) else {
        add(.duplicateProfile, "the profile \(reference.name) is listed twice", "list it once")
        continue
      }
      for layer in profile.layers where layer.kind == .os || layer.kind == .network {
        add(
          .notAnAddOnProfile, "\(reference.text) has the \(layer.kind.rawValue) layer \(layer.name)",
          "only the cluster's first profile can have such a layer")
      }
      for layer in profile.addOns where whole.layers.contains(where: { $0.name == layer.name }) {
        add(
          .duplicateLayer, "\(reference.text) and a profile before it have a layer \(layer.name)", "keep one of them")
      }
      for var variable in profile.variables {
        guard let other = whole.variables.first(where: { $0.name == variable.name }) else { continue }
        variable.description = other.description
        guard variable != other else { continue }
        add(
          .duplicateVariable, "\(reference.text) and a profile before it define \(variable.name) differently",
          "rename one of the variables, or make them equal")
      }
      if let minors = profile.minors, !minors.contains(spec.kubernetesVersion) {
        add(
          .versionNotAllowed, "the profile \(reference.text) does not allow \(spec.kubernetesVersion)",
          "use a version of \(minors.words), or another version of the profile")
      }
      whole = whole.adding([profile])
    }
    return findings.errors
  }
}

extension Profile.Variable {
  /// The variables that every profile has, with a cluster's values as their defaults.
  package static func builtIn(cluster name: String = "cluster", network: Cluster.Network = .init()) -> [Self] {
    [("name", name), ("podCIDR", network.podCIDR), ("serviceCIDR", network.serviceCIDR)].map {
      Self(name: "cluster.\($0)", default: $1)
    }
  }
}
