import EaselClusterAPI
import EaselKube
import EaselModel

/// How the controllers of a cluster's objects take a pause.
extension ClusterObjects {
  /// What the environment declares; nil for a provider that Easel does not know.
  private var behavior: Environment.MoveBehavior? {
    Environment.all.first { cluster.spec.infrastructureRef.kind == .string($0.infrastructureKind.name) }?.provider.moves
  }

  /// Those whose controllers acknowledge a pause, as another object of the same kind shows, and those that ask a move to wait.
  var pausing: [KubeObject] {
    let declared = behavior?.acknowledgingKinds
    let kinds = Set(own.filter { $0.pausedCondition != nil }.map(\.kind)).filter { kind in
      // No controller changes anything in the environment for a template.
      if kind.name.hasSuffix("Template") { return false }
      return !kind.apiVersion.hasPrefix("infrastructure.") || declared?.contains(kind.name) ?? true
    }
    return own.filter {
      $0.metadata.annotations[MoveLabel.paused] == .null
        && (kinds.contains($0.kind) || $0.metadata.annotations[MoveLabel.blocked] != .null)
    }
  }

  /// The waves, split off those that are reconciled in spite of the pause, with what they own. Their controllers must never see only a
  /// part of the others. Of an unknown provider, that is the infrastructure cluster unless it reports a pause.
  var wavesByPause: (paused: [[KubeObject]], active: [[KubeObject]]) {
    let declared = behavior?.pauseIgnoringKinds
    var active: Set<String> = []
    for object in own.dropFirst() {
      let ignoresPause =
        declared?.contains(object.kind.name)
        ?? (object.json.kind == cluster.spec.infrastructureRef.kind && object.pausedCondition == nil)
      if ignoresPause || object.owners.contains(where: { active.contains($0.uid.string ?? "") }) {
        active.insert(object.uid)
      }
    }
    func waves(active isActive: Bool) -> [[KubeObject]] {
      self.waves.map { $0.filter { active.contains($0.uid) == isActive } }.filter { !$0.isEmpty }
    }
    return (waves(active: false), waves(active: true))
  }
}
