internal import EaselFiles
internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// A chart as Helm gets it.
struct PackedChart {
  var archive: [UInt8]
  /// For `Profile.Chart`.
  var files: [Profile.File]
  /// Its folder or archive, for errors.
  var shown: String
}

/// Reads a chart's folder or archive as Helm does, and adds the dependencies that a folder lacks.
struct ChartReader {
  private struct Dependency {
    var name: String
    var version: String
    var repository: String
    var file: String
    var line: Int
  }

  let files: ProfileFiles
  let fetch: (RemoteSource) throws -> [UInt8]

  func chart(at path: String) throws -> PackedChart {
    let shown = "\(files.folder)/\(path)"
    guard try files.isFolder(path) else { return try chart(archive: try files.bytes(path), path: path, shown: shown) }
    let chart = try folder(path, depth: 0)
    return PackedChart(
      archive: try chart.archive(), files: chart.files.map { Self.file($0.path, $0.bytes) }, shown: shown)
  }

  func chart(archive: [UInt8], path: String, shown: String) throws -> PackedChart {
    guard archive.starts(with: [0x1f, 0x8b]) else {
      throw EaselError(
        .usage, .invalidChart, "\(path) is neither a chart's folder nor its archive (.tgz)",
        advice: path.contains("://")
          ? "for a repository write: repository: URL, chart: NAME" : "pack the chart with: helm package DIR")
    }
    let chart = try ChartFiles(archive: archive, named: path) { Self.isMetadata($0) || ChartFiles.isPackedSubchart($0) }
    if let missing = try missingDependencies(of: chart, path: path, shown: shown).first {
      throw Self.error(missing, "the archive lacks it")
    }
    return PackedChart(archive: archive, files: [Self.file(path, archive)], shown: shown)
  }

  private static func file(_ path: String, _ bytes: [UInt8]) -> Profile.File {
    Profile.File(
      path: path, fingerprintOf: String(validating: bytes, as: UTF8.self) ?? Data(bytes).base64EncodedString())
  }

  private static func isMetadata(_ path: String) -> Bool {
    ["Chart.yaml", "Chart.lock", "requirements.yaml", "requirements.lock"].contains(path.split(separator: "/").last)
  }

  private func folder(_ given: String, depth: Int) throws -> ChartFiles {
    let path = given.hasSuffix("/") ? String(given.dropLast()) : given
    let ignoreFile = "\(path)/.helmignore"
    let ignore = try HelmIgnore(
      files.exists(ignoreFile) ? try files.text(ignoreFile) : "", file: "\(files.folder)/\(ignoreFile)")
    func relative(_ name: String) -> String { String(name.dropFirst(path.count + 1)) }
    let names = try files.files(below: path) { ignore.ignores(relative($0), isFolder: $1) }
    var chart = ChartFiles(try names.map { (relative($0), try files.bytes($0)) })
    for dependency in try missingDependencies(of: chart, path: path, shown: "\(files.folder)/\(path)") {
      do {
        chart.files.append(("charts/\(dependency.name).tgz", try archive(of: dependency, for: path, depth: depth)))
      } catch let error as EaselError where error.file == nil { throw Self.error(dependency, error.message) }
    }
    return chart
  }

  private func archive(of dependency: Dependency, for path: String, depth: Int) throws -> [UInt8] {
    if dependency.repository.hasPrefix("file://"), depth < 8 {
      var parts = path.split(separator: "/").filter { $0 != "." }
      for part in dependency.repository.dropFirst("file://".count).split(separator: "/") where part != "." {
        if part == "..", parts.last.map({ $0 != ".." }) == true { parts.removeLast() } else { parts.append(part) }
      }
      return try folder(parts.joined(separator: "/"), depth: depth + 1).archive(named: dependency.name)
    }
    guard dependency.repository.contains("://"),
      let source = try RemoteSource.chart(
        dependency.name, repository: dependency.repository, version: dependency.version)
    else { throw EaselError(.usage, .missingDependency, "it has no URL of a repository") }
    return try fetch(source)
  }

  private static func error(_ dependency: Dependency, _ reason: String) -> EaselError {
    EaselError(
      .usage, .missingDependency, "the dependency \(dependency.name) is not in charts/: \(reason)",
      advice: "add it with: helm dependency build", file: dependency.file, line: dependency.line)
  }

  /// Also checks `Chart.yaml`. Like Helm, it finds a dependency by the name in the subchart's own `Chart.yaml`.
  private func missingDependencies(of chart: ChartFiles, path: String, shown: String) throws -> [Dependency] {
    func root(_ name: String, in chart: ChartFiles = chart) throws -> YAMLNode? {
      try chart[name].flatMap {
        try YAMLReader.documents(bytes: $0, file: "\(shown)/\(name)", dialect: .kubernetes).first?.root
      }
    }
    guard chart["Chart.yaml"] != nil else {
      throw EaselError(
        .usage, .invalidChart, "\(path) is not a chart: it contains no Chart.yaml",
        advice: "use the path of the folder with Chart.yaml")
    }
    let metadata = try root("Chart.yaml")
    for field in ["name", "version"] where metadata?[field] == nil {
      throw EaselError(
        .usage, .invalidChart, "the field \"\(field)\" is missing", advice: "add it", file: "\(shown)/Chart.yaml",
        line: metadata?.mark.line ?? 1)
    }
    var present: Set<String> = []
    for (name, bytes) in chart.files where name.hasPrefix("charts/") {
      let depth = name.split(separator: "/").count
      if depth == 3, name.hasSuffix("/Chart.yaml") { present.insert(try root(name)?["name"]?.writtenText ?? "") }
      guard depth == 2, ChartFiles.isPackedSubchart(name) else { continue }
      let subchart = try ChartFiles(archive: bytes, named: "\(path)/\(name)") { $0 == "Chart.yaml" }
      present.insert(try root("Chart.yaml", in: subchart)?["name"]?.writtenText ?? "")
    }
    let file = metadata?["dependencies"] == nil ? "requirements.yaml" : "Chart.yaml"
    let locked = try (root("Chart.lock") ?? root("requirements.lock"))?["dependencies"]?.elements ?? []
    return try (root(file)?["dependencies"]?.elements ?? []).compactMap { node in
      guard let name = node["name"]?.writtenText, present.insert(name).inserted else { return nil }
      let range = node["version"]?.writtenText ?? ""
      let pinned = locked.filter { $0["name"]?.writtenText == name }.compactMap { $0["version"]?.writtenText }
      return Dependency(
        name: name, version: VersionRange(range).newest(of: pinned) ?? range,
        repository: node["repository"]?.writtenText ?? "", file: "\(shown)/\(file)", line: node.mark.line)
    }
  }
}
