/// What `easel apply` makes of a definition.
extension Cluster {
  package func change(in site: SiteSnapshot, generation: Int64?) throws -> Intent? {
    guard let known = site.clusters.first(named: name) else {
      return .createCluster(name: name, spec: spec, labels: metadata.labels)
    }
    let wanted = spec.keepingDefaults(of: known.spec)
    let isApplied = wanted == known.spec && (known.status.operation != nil || site.lackingSettings(known).isEmpty)
    return isApplied ? nil : .changeCluster(name: name, spec: wanted, expecting: generation)
  }

  package func defects(in site: SiteSnapshot) -> [EaselError] {
    let known = site.clusters.first(named: name)?.spec
    var wanted = known.map(spec.keepingDefaults) ?? spec
    if wanted == known { return [] }
    let profile = site.profiles.settle(profilesOf: &wanted)
    return ClusterValidation.check(name: name, spec: wanted, insteadOf: known, profile: profile)
      + site.profiles.compositionProblems(of: wanted)
  }
}
