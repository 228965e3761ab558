/// A difference that data can depend on, so that undoing it would lose something.
package struct Mismatch: Codable, Sendable, Hashable {
  package enum Kind: String, Codable, Sendable, CaseIterable {
    case otherCluster = "OtherCluster"
    case higherVersion = "HigherVersion"
    case lowerVersion = "LowerVersion"
    /// A key for encryption at rest that Easel's version of the item lacks.
    case newEncryptionKey = "NewEncryptionKey"
    /// Another key under the name of a known one.
    case replacedEncryptionKey = "ReplacedEncryptionKey"
    case removedEncryptionKey = "RemovedEncryptionKey"
    /// Of a certificate authority, or for the tokens of service accounts.
    case otherSigningKey = "OtherSigningKey"
    case otherData = "OtherData"
    case lowerRevision = "LowerRevision"
    /// The host could not tell.
    case unknown = "Unknown"
  }

  package var kind: Kind
  /// What differs, as a clause: `kubelet is v1.34.3, not v1.33.4`.
  package var message: String
  /// The version that was found, if that is what differs.
  package var version: KubernetesVersion?

  package init(_ kind: Kind, _ message: String, version: KubernetesVersion? = nil) {
    self.kind = kind
    self.message = message
    self.version = version
  }

  /// Of a program or an image; nil if the versions are the same.
  package init?(_ name: String, version: KubernetesVersion, expected: KubernetesVersion) {
    guard version != expected else { return nil }
    self.init(
      version > expected ? .higherVersion : .lowerVersion, "\(name) is \(version), not \(expected)", version: version)
  }

  /// Whether a person may have it undone.
  package var isReversible: Bool {
    ![.higherVersion, .newEncryptionKey, .replacedEncryptionKey, .lowerRevision].contains(kind)
  }

  /// What undoing it loses, or why no repair undoes it.
  package var loss: String {
    switch kind {
    case .otherCluster: "undoing that cuts the host off from the other cluster, or from the new certificate authority"
    case .higherVersion: "no repair lowers a version"
    case .lowerVersion: "undoing that raises the version again"
    case .newEncryptionKey: "no repair removes a key that data may need"
    case .replacedEncryptionKey: "data may need either key, so put the old one back yourself"
    case .removedEncryptionKey: "undoing that puts the earlier key in use again"
    case .otherSigningKey: "undoing that invalidates all certificates and tokens that the new key has signed"
    case .otherData: "undoing that returns to the old data, and loses all that was written since the change"
    case .lowerRevision: "what was written in between is lost, unless a backup has it"
    case .unknown: "undoing that may lower a version, remove a key or return to old data"
    }
  }
}

extension ClusterObservation {
  package var mismatches: [Defect] { defects?.filter { $0.mismatch != nil } ?? [] }

  /// Nil unless a majority of healthy members with their leader has reported it, as others can lag.
  package var revision: Int64? {
    let current = etcd.filter { $0.voting && $0.healthy && $0.revision != nil }
    guard hasQuorum == true, current.count * 2 > etcd.count(where: \.voting), current.contains(where: \.leader) else {
      return nil
    }
    return current.compactMap(\.revision).max()
  }
}
