import EaselContent
import EaselFiles
import EaselModel
import EaselRuntime
import EaselSiteAPI
import EaselStore
import EaselYAML

/// Reads and writes manifests as YAML.
struct YAMLManifestService: ManifestService {
  /// Of the site whose content has the charts that profiles name by address.
  var directory: StateDirectory?

  func manifest(of record: Record) -> String {
    let text = (try? ManifestWriter.yaml(record)) ?? ""
    return text.hasSuffix("\n") ? String(text.dropLast()) : text
  }

  func definition(of cluster: Cluster) -> String { (try? ManifestWriter.definition(cluster)) ?? "" }

  func parse(_ text: String, file: String) -> DefinitionReading {
    do {
      let (manifests, warnings) = try read(text, file: file)
      return DefinitionReading(
        objects: manifests.map { manifest in
          DefinitionReading.Object(
            record: manifest.record, statedGeneration: manifest.statedGeneration, placed: manifest.placed)
        }, warnings: warnings)
    } catch let error as EaselError {
      return DefinitionReading(problems: error.each)
    } catch {
      return DefinitionReading(problems: [EaselError(.failed, .unreadable, "\(error)", file: file)])
    }
  }

  private func read(_ text: String, file: String) throws -> (manifests: [Manifest], warnings: [EaselError]) {
    if case let folder = OperatorFile.absolute(file), ProfileFolder.isOne(folder) {
      let sources = try sources()
      return (try ProfileFolder.read(folder, sources: sources), sources.warnings)
    }
    do { return (try ManifestReader.read(text: text, file: file), []) } catch let error as EaselError
      where error.is(.paletteExport)
    {
      let sources = try sources()
      let manifests = try ProfileFolder.read(
        paletteExport: Array(text.utf8), file: file, library: .installed(), sources: sources)
      return (manifests, sources.warnings)
    }
  }

  private func sources() throws -> ProfileSources {
    guard let directory else { return ProfileSources() }
    let site = try directory.openStoreToRead(readsHistory: false).read { try $0.objects(Site.self) }.first
    return try site.map { try directory.profileSources(of: $0, stores: true) } ?? ProfileSources()
  }
}
