package import EaselModel

extension TaskVerb {
  /// End an interrupted pivot, so that the cluster is active on one side.
  package static let settleMove = TaskVerb("settle-move")
}

package struct MoveResult: TaskData {
  /// Whether the cluster has its own objects now.
  package var isPivoted: Bool?

  package init(isPivoted: Bool) { self.isPivoted = isPivoted }
}

extension TaskDefinition<NoInput, MoveResult> {
  package static let settleMove = TaskDefinition(
    .settleMove, words: "end the interrupted move of", impact: .none, timeLimitSeconds: 300,
    succeeded: { task, site in
      guard let isPivoted = task.result?.isPivoted else { return }
      site.updateCluster { $0.status.pivotedAt = isPivoted ? $0.status.pivotedAt ?? task.endedAt : nil }
    })
}
