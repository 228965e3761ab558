internal import CAssets
internal import EaselProcess

extension PackLibrary {
  /// The built-in packs, then those in /etc/easel/packs, in the user's folder, and in the given folders.
  package static func installed(
    adding folders: [String] = [], environment: [String: String] = ProcessEnvironment.current()
  ) throws -> PackLibrary {
    var count = 0
    let files = UnsafeBufferPointer(start: cassets_packs(&count), count: count).map {
      (String(cString: $0.name), Array(UnsafeBufferPointer(start: $0.bytes, count: $0.size)))
    }
    let config =
      environment["XDG_CONFIG_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil } ?? (environment["HOME"] ?? "/root")
      + "/.config"
    return try PackLibrary(
      builtIn: Dictionary(uniqueKeysWithValues: files),
      folders: ["/etc/easel/packs", config + "/easel/packs"] + folders)
  }
}
