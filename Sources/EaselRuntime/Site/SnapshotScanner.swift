import EaselHostPlan
import EaselModel
import Glibc

/// Reads a snapshot of etcd piece by piece.
struct SnapshotScanner {
  /// kubeadm's ConfigMap is stored as text, with sorted keys.
  private static let marker = Array("\nkind: ClusterConfiguration\nkubernetesVersion: ".utf8)
  /// In the keys of kubeadm's roles. Keys are not encrypted, as the ConfigMap can be.
  private static let roleMarker = Array("bindings/kubeadm:".utf8)
  private static let checksumBytes = 32
  /// More than the marker with a version, and than the checksum.
  private static let overlap = 128

  private var hash = SHA256()
  /// The last bytes, which are not hashed yet.
  private var tail: [UInt8] = []
  /// The highest one: older revisions of the ConfigMap can still be in the file.
  private(set) var kubernetesVersion: KubernetesVersion?
  private var hasRoles = false
  private(set) var hasEncryptedData = false

  /// False for an etcd that has started over empty: an API server creates none of kubeadm's objects.
  var hasClusterData: Bool { hasRoles || kubernetesVersion != nil }

  mutating func add(_ piece: ArraySlice<UInt8>) {
    let bytes = tail + piece
    var start = 0
    while let index = Self.index(of: Self.marker, in: bytes, from: start) {
      start = index + Self.marker.count
      let line = bytes[start...].prefix(40)
      guard let end = line.firstIndex(of: 10),
        let version = KubernetesVersion(String(decoding: line[..<end], as: UTF8.self))
      else { continue }
      kubernetesVersion = max(version, kubernetesVersion ?? version)
    }
    hasRoles = hasRoles || Self.index(of: Self.roleMarker, in: bytes, from: 0) != nil
    hasEncryptedData = hasEncryptedData || Self.index(of: SnapshotDecryption.marker, in: bytes, from: 0) != nil
    hash.update(bytes.dropLast(Self.overlap))
    tail = Array(bytes.suffix(Self.overlap))
  }

  /// `etcdctl snapshot save` appends the SHA-256 of the database.
  var hasValidChecksum: Bool {
    var whole = hash
    whole.update(tail.dropLast(Self.checksumBytes))
    return tail.count > Self.checksumBytes && whole.finish() == Array(tail.suffix(Self.checksumBytes))
  }

  private static func index(of marker: [UInt8], in bytes: [UInt8], from start: Int) -> Int? {
    bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress else { return nil }
      var index = start
      // The "C" of the first marker is rare enough. The others are searched only until they are found.
      let anchor = 7
      while index + marker.count <= buffer.count,
        let found = memchr(base + index + anchor, Int32(marker[anchor]), buffer.count - index - marker.count + 1)
      {
        index = UnsafeRawPointer(found) - base - anchor
        if memcmp(base + index, marker, marker.count) == 0 { return index }
        index += 1
      }
      return nil
    }
  }
}
