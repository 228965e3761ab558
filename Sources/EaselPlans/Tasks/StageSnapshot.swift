package import EaselModel

extension TaskVerb {
  /// Copy a backup to a host and build a data directory from it. The cluster is not changed.
  package static let stageSnapshot = TaskVerb("stage-snapshot")
}

package struct SnapshotInput: TaskInput {
  package struct File: Codable, Sendable {
    package var name: String
    package var sha256: String
    package var size: Int64

    package init(name: String, sha256: String, size: Int64) {
      (self.name, self.sha256, self.size) = (name, sha256, size)
    }
  }

  package var backup: String
  package var etcd: EtcdInput
  /// The executor fills them in when it has decrypted the backup.
  package var files: [File]

  package init(backup: String, etcd: EtcdInput, files: [File] = []) {
    (self.backup, self.etcd, self.files) = (backup, etcd, files)
  }

  package func validate() throws {
    try etcd.validate()
    for name in [backup] + files.map(\.name) {
      try ContextCheck.check(Argument.isFileName(name), name, "a file name", "backup")
    }
  }
}

extension TaskDefinition<SnapshotInput, NoResult> {
  package static let stageSnapshot = TaskDefinition(
    .stageSnapshot, words: "unpack the backup on", impact: .none, timeLimitSeconds: 2400,
    simulation: Simulation((4, 2), parts: ["copy the backup", "build a data directory"]),
    plan: Plan(title: { "unpack backup \($1.backup) on \($0.here)" }, steps: { $0.stageSnapshot($1) }))
}
