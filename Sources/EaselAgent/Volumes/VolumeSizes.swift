import CSys
import EaselModel

/// The part of a poll that measures the volumes of a node. Measuring takes at most a hundredth of the time; between two
/// measurements, the last one is reported.
struct VolumeSizes {
  private struct Measurement: Codable {
    var bytes: Int64?
    /// In milliseconds of the boot clock.
    var dueAt: Int64
  }

  var cache = "/run/easel-agent/volume-sizes.json"

  func rows(of paths: [String]) async -> [Row] {
    var known = (try? [String: Measurement](json: Files.read(cache))) ?? [:]
    // The site ends this process after 12 s.
    let deadline = csys_boot_milliseconds() + 4000
    var rows: [Row] = []
    for path in paths.sorted(by: { known[$0]?.dueAt ?? 0 < known[$1]?.dueAt ?? 0 }) {
      guard Files.status(path, followLinks: true) != nil else {
        rows.append(["size", path, "missing"])
        continue
      }
      let start = csys_boot_milliseconds()
      if start >= known[path]?.dueAt ?? 0, start < deadline {
        let bytes = try? await VolumeFolder(path).usedBytes(seconds: 5)
        let milliseconds = csys_boot_milliseconds() - start
        known[path] = Measurement(bytes: bytes, dueAt: start + 100 * milliseconds * Int64(paths.count))
      }
      if let bytes = known[path]?.bytes { rows.append(["size", path, "\(bytes)"]) }
    }
    try? Files.replace(cache, mode: 0o600, bytes: JSONWriter.encode(known.filter { paths.contains($0.key) }))
    return rows
  }
}
