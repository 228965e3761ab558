import EaselContent
import EaselModel
import EaselServices
import EaselYAML

/// Reads and writes manifests as YAML.
struct YAMLManifestService: ManifestService {
  func manifest(of record: Record) -> String {
    let text = (try? ManifestWriter.yaml(record)) ?? ""
    return text.hasSuffix("\n") ? String(text.dropLast()) : text
  }

  func definition(of cluster: Cluster) -> String { (try? ManifestWriter.definition(cluster)) ?? "" }

  func parse(_ text: String, file: String) -> DefinitionReading {
    do {
      let folder = OperatorFile.absolute(file)
      let manifests =
        ProfileFolder.isOne(folder) ? try ProfileFolder.read(folder) : try ManifestReader.read(text: text, file: file)
      return DefinitionReading(
        objects: manifests.map { manifest in
          DefinitionReading.Object(
            record: manifest.record, statedGeneration: manifest.statedGeneration, placed: manifest.placed)
        })
    } catch let error as EaselError {
      return DefinitionReading(problems: error.each)
    } catch {
      return DefinitionReading(problems: [EaselError(.failed, "Unreadable", "\(error)", file: file)])
    }
  }
}
