import EaselContent
import EaselFiles
import EaselModel
import EaselRuntime
import EaselSiteAPI

struct LocalProfileService: ProfileService {
  let directory: StateDirectory

  func packs() throws -> [Pack] { try PackLibrary.installed().packs }

  func createFolder(_ folder: String, from origin: ProfileOrigin, version: String) throws -> CreatedProfileFolder {
    let draft =
      switch origin {
      case .packs(let packs, let name): try ProfileDraft(name: name, version: version, packs: packs, from: .installed())
      case .profile(let profile):
        try ProfileDraft(profile, version: version, store: directory.layers, sources: ProfileSources())
      }
    let path = OperatorFile.absolute(folder)
    try draft.write(to: path)
    return CreatedProfileFolder(path: path, files: draft.editableFiles, notes: draft.warnings + draft.needs)
  }
}
