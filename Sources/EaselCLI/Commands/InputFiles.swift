import EaselContent
import EaselFiles
import EaselKube
import EaselModel
import EaselSiteAPI
import EaselYAML
import Glibc

/// The objects in the files of `-f`. Prints the warnings.
///
/// - Parameter stores: whether profiles get a lock file, and the site helm.
func readManifests(_ invocation: Invocation, stores: Bool) throws -> [Manifest] {
  let files = invocation.all("filename")
  if files.isEmpty { throw invocation.usage("\(invocation.path) needs -f FILE") }
  var manifests: [Manifest] = []
  var problems: [EaselError] = []
  var found: ProfileSources?
  // Only profiles need the site for this.
  func sources() throws -> ProfileSources {
    let sources = try found ?? invocation.site.connect().client.profileSources(stores: stores)
    (found, sources.log) = (sources, Terminal.err)
    return sources
  }
  defer { warn(found?.warnings ?? []) }
  for file in files {
    do { manifests += try readManifests(file, sources: sources) } catch let error as EaselError {
      problems += error.each
    }
  }
  if let all = EaselError.all(problems) { throw all }
  guard !manifests.isEmpty else {
    let names = files.map { $0 == "-" ? "standard input" : $0 }.joined(separator: ", ")
    throw EaselError(
      .usage, .noObjects, "no objects passed to \(invocation.command.name): \(names) contains none",
      advice: "for an example, see: \(easel: "get clusters -o yaml")")
  }
  return manifests
}

func parseManifests(_ bytes: [UInt8], _ name: String, sources: () throws -> ProfileSources) throws -> [Manifest] {
  do { return try ManifestReader.read(bytes: bytes, file: name) } catch let error as EaselError
    where error.is(.paletteExport)
  {
    return try ProfileFolder.read(paletteExport: bytes, file: name, library: .installed(), sources: sources())
  }
}

private func readManifests(_ file: String, sources: () throws -> ProfileSources) throws -> [Manifest] {
  if file == "-" { return try parseManifests(readFile(file), "standard input", sources: sources) }
  if ProfileFolder.isOne(file) { return try ProfileFolder.read(file, sources: sources()) }
  func failure(_ why: String, _ category: EaselError.Category = .notFound) -> EaselError {
    EaselError(category, .fileUnreadable, "reading \(file): \(why)", advice: "check -f")
  }
  let descriptor = open(file, O_RDONLY | O_CLOEXEC)
  guard descriptor >= 0 else {
    throw failure(errno == ENOENT ? "it does not exist" : String(cString: strerror(errno)))
  }
  defer { close(descriptor) }
  var status = stat()
  guard fstat(descriptor, &status) == 0 else { throw failure(String(cString: strerror(errno))) }
  switch status.st_mode & S_IFMT {
  case S_IFDIR: throw failure("it is a directory without a profile.yaml; name the files in it", .usage)
  // A device may never end; one that ends at once, such as /dev/null, holds nothing either.
  case S_IFCHR where isatty(descriptor) == 0, S_IFBLK: throw failure("it is a device", .usage)
  default:
    do { return try parseManifests(readAll(descriptor, file), file, sources: sources) } catch let error as EaselError
      where error.is(.profileFolder) && file.hasSuffix("profile.yaml")
    {
      // The files that it names are beside it.
      return try ProfileFolder.read(
        file.contains("/") ? String(file.dropLast("/profile.yaml".count)) : ".", sources: sources())
    }
  }
}

/// A file that an option names; `-` is standard input.
func readFile(_ file: String) throws -> [UInt8] {
  if file == "-" {
    guard Terminal.embedded == nil else {
      throw EaselError(.usage, .fileUnreadable, "the console has no standard input", advice: "name a file")
    }
    return try readAll(0, "standard input")
  }
  let descriptor = open(file, O_RDONLY | O_CLOEXEC)
  guard descriptor >= 0 else {
    throw EaselError(.notFound, .fileUnreadable, "reading \(file): \(String(cString: strerror(errno)))")
  }
  defer { close(descriptor) }
  return try readAll(descriptor, file)
}

/// The same as text, without a byte order mark.
func readText(_ file: String) throws -> String {
  guard let text = TextEncoding.text(try readFile(file)) else {
    throw EaselError(
      .usage, .notText, "\(file) is not UTF-8 text", advice: "save it as UTF-8; encode binary data with base64")
  }
  return text
}

func readAll(_ descriptor: Int32, _ name: String, limit: Int = InputFile.maxBytes) throws -> [UInt8] {
  guard let bytes = try InputFile.read(descriptor: descriptor, named: name, limit: limit) else {
    throw EaselError(.failed, .fileUnreadable, "reading \(name): \(String(cString: strerror(errno)))")
  }
  return bytes
}

func warn(_ warnings: [EaselError]) {
  for warning in warnings { Terminal.err("warning: \(warning)") }
}

/// A context of a kubeconfig, as a text that refers to no other files.
///
/// - Parameter file: nil for kubectl's.
func readKubeconfig(_ file: String?, context: String?) throws -> SentSecret {
  SentSecret(Secret(try (file.map { try Kubeconfig(files: [$0]) } ?? Kubeconfig()).standalone(context: context)))
}
