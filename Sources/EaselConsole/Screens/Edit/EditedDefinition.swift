internal import EaselModel
internal import EaselTerminal

/// All errors in a text.
struct DefinitionProblems: Error {
  var errors: [EaselError]
}

/// The change in an edited text, or all its errors by line and column.
enum EditedDefinition {
  static func spec(
    _ reading: DefinitionReading, of cluster: Cluster, site: SiteView?
  ) -> Result<Cluster.Spec, DefinitionProblems> {
    if !reading.problems.isEmpty { return .failure(DefinitionProblems(errors: reading.problems)) }
    guard reading.objects.count == 1, let object = reading.objects.first,
      let edited = object.record.as(Cluster.self)
    else {
      return .failure(
        DefinitionProblems(errors: [
          EaselError(
            .usage, .notOneCluster, tr("the text must contain cluster \(cluster.name) and nothing else"),
            advice: Advice(tr("restore it, or start over")))
        ]))
    }
    var problems: [EaselError] = []
    if edited.name != cluster.name {
      problems.append(
        EaselError(
          .refused, .permanent, tr("a cluster's name cannot be changed"), advice: Advice(tr("restore \(cluster.name)")),
          field: "metadata.name"))
    }
    let spec = edited.spec.keepingDefaults(of: cluster.spec)
    problems += ClusterValidation.check(
      name: cluster.name, spec: spec, insteadOf: cluster.spec, profile: site?.profile(of: spec))
    if problems.isEmpty { return .success(spec) }
    return .failure(DefinitionProblems(errors: problems.map(object.placed)))
  }
}
