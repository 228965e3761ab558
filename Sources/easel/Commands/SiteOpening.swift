import EaselSite
import EaselModel
import EaselRuntime
import EaselStore

/// Opens the site that an invocation names.
enum SiteOpening {
  static func directory(_ invocation: Invocation) -> StateDirectory {
    let directory = StateDirectory(given: invocation.value("state"))
    if invocation.has("state") { Hints.program = program(directory) }
    return directory
  }

  /// How this program is called for a site that is not the usual one.
  static func program(_ directory: StateDirectory) -> String { "easel --state \(directory.path.shellWord)" }

  /// - Parameter startsEngine: whether submitting an intent makes sure that an engine runs; false for whoever only looks.
  /// - Parameter readsHistory: whether operations that have ended are looked at, with their tasks.
  static func open(
    _ invocation: Invocation, startsEngine: Bool = true, readsHistory: Bool = true
  ) throws -> LocalSite {
    let directory = directory(invocation)
    let store = startsEngine ? try directory.openStore() : try directory.openStoreToRead(readsHistory: readsHistory)
    if let refusal = store.refusal {
      Terminal.err("warning: this is a read-only copy:  \(refusal.message)")
    }
    return LocalSite(
      directory: directory, store: store, starter: startsEngine ? EngineStarter(directory: directory) : nil)
  }

  /// The site, which is made where there is none: whoever adds a first host wants one.
  static func openOrMake(_ invocation: Invocation) throws -> LocalSite {
    let directory = directory(invocation)
    if !directory.heldSite, !invocation.has("dry-run") {
      _ = try SiteFounding.found(in: directory, name: "site", simulation: nil, contentDirectory: nil, as: .current())
      Terminal.err("created the site in \(directory.path)")
    }
    return try open(invocation)
  }
}
