internal import CSys
internal import EaselFiles
internal import EaselHostPlan
package import EaselModel
internal import FoundationEssentials
internal import Glibc

/// The archives of the layers of a site's profiles, by digest.
package struct LayerStore: Sendable {
  /// In the state directory.
  package static let folderName = "layers"

  private let folder: String

  package init(state: String) { folder = "\(state)/\(Self.folderName)" }

  package func path(of content: Profile.Layer.Content) -> String { "\(folder)/\(content.sha256).tgz" }

  /// Stores the archives of a profile that was just read. Call it before the profile is committed.
  package func add(_ profile: Profile.Spec) throws {
    for content in profile.layers.compactMap(\.content) {
      guard let bytes = content.bytes else { continue }
      try makeFolder(folder)
      try writeDurably(bytes, to: path(of: content), mode: 0o600)
    }
  }

  /// - Throws: `LayerMissing` if the file is gone or damaged.
  package func bytes(of content: Profile.Layer.Content) throws -> [UInt8] {
    guard let bytes = try content.bytes ?? InputFile.read(path(of: content), limit: TarReader.maxBytes),
      SHA256.hex(bytes) == content.sha256
    else {
      throw EaselError(
        .failed, .layerMissing, "\(path(of: content)), with the files of a layer, is missing or damaged",
        advice: "apply the profile's folder again: \(easel: "apply -f DIR")")
    }
    return bytes
  }

  /// Deletes the archives that no profile has. New ones stay for an hour: another process may be about to commit their profile.
  package func prune(keeping profiles: some Sequence<Profile>, at now: Timestamp) {
    let kept = Set(profiles.flatMap { $0.spec.layers.compactMap(\.content).map(path) })
    for name in (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] {
      var status = csys_status()
      guard case let path = "\(folder)/\(name)", !kept.contains(path), csys_status_of(path, false, &status) == 0,
        now.milliseconds - status.modified_ms > 3_600_000
      else { continue }
      _ = unlink(path)
    }
  }
}
