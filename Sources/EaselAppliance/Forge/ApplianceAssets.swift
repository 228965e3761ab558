import CAssets

/// The files of assets/appliance, which are built into the program.
package enum ApplianceAssets {
  package static let all: [String: String] = {
    var count = 0
    let files = UnsafeBufferPointer(start: cassets_appliance(&count), count: count)
    return Dictionary(
      uniqueKeysWithValues: files.map {
        (
          String(cString: $0.name),
          String(decoding: UnsafeBufferPointer(start: $0.bytes, count: $0.size), as: UTF8.self)
        )
      })
  }()

  package static func text(_ name: String) -> String { all[name] ?? "" }

  /// The files in files.txt, by their paths below mkosi's directory.
  static var configuration: [String: String] {
    var files: [String: String] = [:]
    var path: String?
    for line in text("files.txt").split(separator: "\n", omittingEmptySubsequences: false) {
      if line.hasPrefix("-- "), line.hasSuffix(" --") {
        path = String(line.dropFirst(3).dropLast(3))
      } else if let path {
        files[path, default: ""] += line + "\n"
      }
    }
    return files
  }
}
