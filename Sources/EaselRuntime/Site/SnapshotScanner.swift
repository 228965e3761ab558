import EaselHostPlan
import EaselModel
import Glibc

/// Reads a snapshot of etcd piece by piece.
struct SnapshotScanner {
  /// kubeadm's ConfigMap is stored as text, with sorted keys.
  private static let marker = Array("\nkind: ClusterConfiguration\nkubernetesVersion: ".utf8)
  private static let checksumBytes = 32
  /// More than the marker with a version, and than the checksum.
  private static let overlap = 128

  private var hash = SHA256()
  /// The last bytes, which are not hashed yet.
  private var tail: [UInt8] = []
  /// The highest one: older revisions of the ConfigMap can still be in the file.
  private(set) var kubernetesVersion: KubernetesVersion?

  mutating func add(_ piece: ArraySlice<UInt8>) {
    let bytes = tail + piece
    var start = 0
    while let index = Self.indexOfMarker(in: bytes, from: start) {
      start = index + Self.marker.count
      let line = bytes[start...].prefix(40)
      guard let end = line.firstIndex(of: 10),
        let version = KubernetesVersion(String(decoding: line[..<end], as: UTF8.self))
      else { continue }
      kubernetesVersion = max(version, kubernetesVersion ?? version)
    }
    hash.update(bytes.dropLast(Self.overlap))
    tail = Array(bytes.suffix(Self.overlap))
  }

  /// `etcdctl snapshot save` appends the SHA-256 of the database.
  var hasValidChecksum: Bool {
    var whole = hash
    whole.update(tail.dropLast(Self.checksumBytes))
    return tail.count > Self.checksumBytes && whole.finish() == Array(tail.suffix(Self.checksumBytes))
  }

  private static func indexOfMarker(in bytes: [UInt8], from start: Int) -> Int? {
    bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress else { return nil }
      var index = start
      // The marker's "C" is rare enough.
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
