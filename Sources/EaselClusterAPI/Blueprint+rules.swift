package import EaselModel

/// What a definition must satisfy, as far as that is known without asking the environment.
extension Blueprint {
  /// Cluster API v1.14.3 runs on these (its book, "Version support"), and after the pivot it runs in the cluster itself. kube-vip needs v1.32.
  package static let supportedMinors = KubernetesMinors(33...37)

  /// - Parameter old: the definition that it replaces; nil for a new cluster.
  package func problems(replacing old: Cluster.Spec?) -> [EaselError] {
    versionProblems(replacing: old) + patchProblems + labelProblems(replacing: old) + endpointProblems(replacing: old)
      + networkProblems(replacing: old) + emptyPoolProblems(replacing: old) + environment.rules(self)
  }

  private func versionProblems(replacing old: Cluster.Spec?) -> [EaselError] {
    let (version, minors) = (spec.kubernetesVersion, Self.supportedMinors)
    guard version != old?.kubernetesVersion else { return [] }
    // An older cluster must be able to reach them.
    guard version.minor <= minors.last, old != nil || version.minor >= minors.first else {
      return [
        EaselError(
          .refused, .versionNotSupported,
          "Cluster API \(ProviderRelease.clusterAPIVersion) runs in the cluster, and does not support Kubernetes \(version)",
          advice: "use a version of \(minors.words)", field: "spec.kubernetesVersion"
        )
      ]
    }
    guard let old, old.kubernetesVersion < version, let field = environment.fields.first(where: \.isImage) else {
      return []
    }
    return Set(groups.map { $0.key(of: field.name) }).sorted().compactMap { key in
      let image = text(key)
      guard !image.isEmpty, !image.contains("{version}"), image == old.infrastructure?.values[key] else { return nil }
      return problem(
        key, "\(image) contains Kubernetes \(old.kubernetesVersion), and the new machines need \(version)",
        advice: "name their image: \(easel: "upgrade cluster \(name) --version \(version) --set \(key)=IMAGE")",
        code: .imageUnchanged)
    }
  }

  private var patchProblems: [EaselError] {
    guard !patches.isEmpty else { return [] }
    let targets = patchTargets
    return patches.enumerated().compactMap { index, patch in
      let field = "spec.infrastructure.patches[\(index)]"
      guard let target = targets.first(where: patch.matches) else {
        let names = targets.map { "\($0.kind.string ?? "") \($0.metadata.name.string ?? "")" }
        return EaselError(
          .refused, .invalidPatch, "the patch for \(patch) matches no object",
          advice: "there are: \(names.joined(separator: ", "))", field: field)
      }
      func reserved(_ object: JSON) -> [JSON] {
        let (spec, metadata) = (object.spec, object.metadata)
        return [
          object.apiVersion, metadata.name, metadata.namespace, spec.replicas, spec.version, spec.template.spec.version,
          spec.paused,
        ]
      }
      guard reserved(patch.applied(to: target)) != reserved(target) else { return nil }
      return EaselError(
        .refused, .invalidPatch,
        "the patch for \(patch) deletes it, or changes its apiVersion, namespace, size, version or pause",
        advice: "leave that out: Easel sets it", field: field)
    }
  }

  /// An error about the value of a field.
  func problem(_ field: String, _ message: String, advice: Advice, code: ErrorCode = .invalidValue) -> EaselError {
    EaselError(.refused, code, message, advice: advice, field: "spec.infrastructure.values.\(key(of: field))")
  }

  /// The errors for a field that is set without those that it needs.
  func require(_ others: String..., with field: String) -> [EaselError] {
    others.filter { has(field) && !has($0) }.map {
      problem($0, "\(field) needs \($0)", advice: "use --set \($0)=VALUE", code: .missingValue)
    }
  }
}
