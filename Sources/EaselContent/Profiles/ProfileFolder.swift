internal import EaselFiles
internal import EaselModel
package import EaselYAML
internal import FoundationEssentials

/// Reads profiles from a folder: `profile.yaml` with the files that it names, or a folder for each version.
package enum ProfileFolder {
  static let definition = "profile.yaml"

  /// Whether a folder contains a profile, or versions of one.
  package static func isOne(_ path: String) -> Bool { !versions(in: path).isEmpty }

  /// The profiles in a folder, oldest version first.
  ///
  /// - Parameter sources: also collects the warnings.
  /// - Throws: all that is wrong in any of their files, with its places.
  package static func read(_ path: String, sources: ProfileSources = ProfileSources()) throws -> [Manifest] {
    var found: [(name: String, manifest: Manifest)] = []
    var problems: [EaselError] = []
    for folder in versions(in: path) {
      do {
        let files = try ProfileFiles(folder)
        let file = "\(folder)/\(definition)"
        let read = try ProfileDefinition(bytes: Array(files.text(definition).utf8), file: file)
        let manifest = try ProfileReading(read, files, sources).manifest()
        if let other = found.first(where: { $0.name == manifest.record.name }) {
          throw read.error(
            "spec.version", .duplicateProfile,
            "\(manifest.record.name) is defined a second time, first in \(other.manifest.file)",
            advice: "give each folder another version")
        }
        found.append((manifest.record.name, manifest))
      } catch let error as EaselError {
        problems += error.each.map { problem in
          var problem = problem
          problem.file = problem.file ?? "\(folder)/\(definition)"
          return problem
        }
      }
    }
    if let error = EaselError.all(problems) { throw error }
    return found.map(\.manifest)
  }

  /// The profile that Palette has exported. What could not be carried over becomes warnings.
  package static func read(paletteExport bytes: [UInt8], file: String, library: PackLibrary, sources: ProfileSources)
    throws -> [Manifest]
  {
    let draft = try ProfileDraft(paletteExport: bytes, file: file, library: library)
    let folder = try TemporaryFolder()
    try draft.write(to: folder.path)
    sources.warnings += draft.warnings.map { EaselError(.usage, .notCarriedOver, $0) }
    do {
      return try withExtendedLifetime(folder) { try read(folder.path, sources: sources) }
    } catch let error as EaselError {
      var failure = EaselError(
        error.category, reported: error.code,
        "importing Palette's export: \(error.description.replacing(folder.path + "/", with: ""))",
        advice: "convert it to a folder that you can edit: \(easel: "create profile NAME --from FILE")")
      failure.file = file
      throw failure
    }
  }

  /// The folder itself, or those in it that contain a `profile.yaml`.
  private static func versions(in path: String) -> [String] {
    var path = path
    while path.count > 1, path.hasSuffix("/") { path.removeLast() }
    func hasDefinition(_ folder: String) -> Bool {
      FileManager.default.fileExists(atPath: "\(folder)/\(definition)")
    }
    if hasDefinition(path) { return [path] }
    let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    return names.filter { !$0.hasPrefix(".") }.sorted(by: NaturalOrder.precedes).map { "\(path)/\($0)" }
      .filter(hasDefinition)
  }
}
