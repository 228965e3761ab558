package import EaselModel
package import EaselPlans

/// Releases of Easel in a content directory. Their programs have the role `binary`, which every released build accepts.
extension ContentIndex {
  package static let filesForOtherHosts = ["easel-agent", ProgramImage.OtherProgram.fileName]

  package var easelReleases: [ReleaseNumber] {
    Set(items.filter { $0.role == "binary" && $0.name == "easel" }.compactMap { ReleaseNumber($0.version) }).sorted()
  }

  /// Its program, and then its agent; empty unless there are both. What there is for hosts of the other architecture follows.
  package func files(ofEasel release: ReleaseNumber, arch: String) -> [Item] {
    let files = ["easel", "easel-agent"].compactMap { name in
      items.first { $0.role == "binary" && $0.name == name && $0.arch == arch && ReleaseNumber($0.version) == release }
    }
    let others = items.filter {
      $0.role == "binary" && Self.filesForOtherHosts.contains($0.name) && $0.arch != arch
        && ReleaseNumber($0.version) == release
    }
    return files.count == 2 ? files + others : []
  }
}
