package import EaselModel
package import EaselPlans

/// Releases of Easel in a content directory. Their programs have the role `binary`, which every released build accepts.
extension ContentIndex {
  package var easelReleases: [ReleaseNumber] {
    Set(items.filter { $0.role == "binary" && $0.name == "easel" }.compactMap { ReleaseNumber($0.version) }).sorted()
  }

  /// Its program, and the agents for all architectures; empty if there is no program for this one.
  package func files(ofEasel release: ReleaseNumber, arch: String) -> [Item] {
    let own = items.filter { $0.role == "binary" && ReleaseNumber($0.version) == release }
    let program = own.filter { $0.name == "easel" && $0.arch == arch }
    return program.isEmpty ? [] : program + own.filter { $0.name == "easel-agent" }
  }
}
