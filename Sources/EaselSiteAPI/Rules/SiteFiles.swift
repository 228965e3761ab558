internal import EaselModel
internal import Glibc

/// The files in a state directory that a site cannot do without.
package enum SiteFiles {
  private static let folders = ["backups", "content", "gateway", "releases", "volumes"]

  /// Refuses an output that would replace such a file, of any site and through any link.
  package static func protect(from output: String) throws {
    var status = stat()
    guard stat(output, &status) == 0, status.st_mode & S_IFMT == S_IFREG, let resolved = realpath(output, nil) else {
      return
    }
    defer { free(resolved) }
    var folder = ""
    for name in String(cString: resolved).split(separator: "/").map(String.init) {
      if isOwn(name), access(folder + "/state.db", F_OK) == 0 {
        throw EaselError(
          .refused, .invalidPath, "\(output) is a file of the site in \(folder); nothing was written",
          advice: "choose a file outside that directory")
      }
      folder += "/" + name
    }
  }

  private static func isOwn(_ name: String) -> Bool {
    folders.contains(name) || ["state.db", "known_hosts", "site_key"].contains(where: name.hasPrefix)
      || [".key", ".head", ".lock"].contains(where: name.hasSuffix)
  }
}
