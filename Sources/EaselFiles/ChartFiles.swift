/// The files of a Helm chart, by their paths below its folder.
package struct ChartFiles {
  package var files: [(path: String, bytes: [UInt8])]

  package init(_ files: [(path: String, bytes: [UInt8])]) { self.files = files }

  /// - Parameter isNeeded: other files are listed without their bytes.
  package init(archive: [UInt8], named name: String, isNeeded: (String) -> Bool = { _ in true }) throws {
    files = []
    try TarReader.read(archive, named: name) { entry in
      // Helm ignores the name of the top folder, also if it is a dot.
      let path = entry.path.split(separator: "/").dropFirst().filter { $0 != "." }.joined(separator: "/")
      files.append((path, isNeeded(path) ? try entry.bytes() : []))
    }
  }

  package subscript(path: String) -> [UInt8]? { files.first { $0.path == path }?.bytes }

  package func archive(named name: String = "chart") throws -> [UInt8] {
    let builder = try TarBuilder()
    for file in files { try builder.add("\(name)/\(file.path)", file.bytes) }
    return try builder.finish()
  }

  /// Whether Helm installs the file as a custom resource definition of this chart.
  package static func isDefinition(_ path: String) -> Bool {
    path.hasPrefix("crds/") && [".yaml", ".yml", ".json"].contains(where: path.lowercased().hasSuffix)
  }

  package static func isPackedSubchart(_ path: String) -> Bool { path.hasPrefix("charts/") && path.hasSuffix(".tgz") }
}
