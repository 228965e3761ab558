import EaselConsole
import EaselContent
import EaselFiles
import EaselModel
import EaselSiteAPI
import EaselYAML

extension LocalFiles {
  func manifest(of record: Record) -> String {
    let text = (try? ManifestWriter.yaml(record)) ?? ""
    return text.hasSuffix("\n") ? String(text.dropLast()) : text
  }

  func definition(of cluster: Cluster) -> String { (try? ManifestWriter.definition(cluster)) ?? "" }

  func parse(_ text: String, file: String) -> DefinitionReading {
    var found: ProfileSources?
    func sources() throws -> ProfileSources {
      found = try site?.profileSources(stores: true)
      return found ?? ProfileSources()
    }
    do {
      let manifests =
        try ProfileFolder.isOne(absolute(file))
        ? ProfileFolder.read(absolute(file), sources: sources())
        : parseManifests(Array(text.utf8), file, sources: sources)
      let objects = manifests.map {
        DefinitionReading.Object(record: $0.record, statedGeneration: $0.statedGeneration, placed: $0.placed)
      }
      return DefinitionReading(objects: objects, warnings: found?.warnings ?? [])
    } catch { return DefinitionReading(problems: EaselError(wrapping: error).each) }
  }

  func packs() throws -> [Pack] { try PackLibrary.installed().packs }

  func createFolder(_ folder: String, from origin: ProfileOrigin, version: String) throws -> CreatedProfileFolder {
    let draft =
      switch origin {
      case .packs(let packs, let name): try ProfileDraft(name: name, version: version, packs: packs, from: .installed())
      case .profile(let profile):
        try ProfileDraft(withLayers(profile), version: version, sources: ProfileSources())
      }
    let path = OperatorFile.absolute(folder)
    try draft.write(to: path)
    return CreatedProfileFolder(path: path, files: draft.editableFiles, notes: draft.warnings + draft.needs)
  }

  private func withLayers(_ profile: Profile) throws -> Profile {
    Profile(
      metadata: profile.metadata, spec: try site?.send(GetProfile(name: profile.name)).profiles.first ?? profile.spec)
  }
}
