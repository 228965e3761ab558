internal import EaselHostPlan
internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// Downloads manifests, and charts from Helm repositories and OCI registries, through the mirrors of `sources.yaml`.
struct SourceDownloader {
  private static let chartTypes = ["application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip"]

  let pull: Pull
  let repositories: HelmRepositories
  let trust: TrustList?

  func download(_ source: RemoteSource) throws -> [UInt8] {
    switch source {
    case .file(let url): try get(url, repositories.entry(for: url))
    case .repository(let url, let chart, let version): try download(chart, version, from: url)
    case .registry(let repository, let version): try download(version, fromRegistry: repository)
    }
  }

  private func download(_ chart: String, _ version: String, from url: String) throws -> [UInt8] {
    let (address, repository) = (url + "/index.yaml", repositories.entry(for: url + "/"))
    let index = try YAMLReader.documents(
      bytes: try get(address, repository), file: address, dialect: .kubernetes, scale: 8)
    let entries = index.first?.root["entries"]?[chart]?.elements ?? []
    let versions = entries.map { $0["version"]?.writtenText ?? "" }
    guard let chosen = VersionRange(version).newest(of: versions).flatMap(versions.firstIndex),
      let location = entries[chosen]["urls"]?.elements.first?.writtenText
    else {
      throw EaselError(
        .notFound, .chartNotFound,
        "\(url) has no chart \(chart)" + (entries.isEmpty ? "" : " of the version \(version)"),
        advice: entries.isEmpty
          ? "check the name" : "its first versions are: \(versions.prefix(5).joined(separator: ", "))")
    }
    if location.hasPrefix("oci://"),
      let source = try RemoteSource.chart(location, repository: nil, version: versions[chosen])
    {
      return try download(source)
    }
    let archive = URL(string: location, relativeTo: URL(string: url + "/"))?.absoluteString ?? location
    _ = try RemoteSource.manifest(archive)
    let bytes = try get(archive, repository)
    try verify(bytes, entries[chosen]["digest"]?.writtenText, of: archive)
    return bytes
  }

  private func download(_ version: String, fromRegistry repository: String) throws -> [UInt8] {
    // As Docker and containerd do, a registry on this machine may also use plain HTTP.
    let isLocal = ["localhost", "127.0.0.1"].contains(host(of: repository).prefix { $0 != ":" })
    var addresses = pull.sources.addresses(of: repository)
    if isLocal, addresses == ["https://" + repository] { addresses.insert("http://" + repository, at: 0) }
    func part(_ part: String) throws -> [UInt8] {
      try read("oci://\(repository)", from: addresses) { _ = try pull.registry.get($0, part, offset: $1, sink: $2) }
    }
    // A tag cannot contain a plus sign.
    var tag = version
    if !version.contains(":"), case let range = VersionRange(version), !range.isExact {
      let tags = (try? JSON(parsing: part("tags/list")))?.tags.array?.compactMap {
        $0.string?.replacing("_", with: "+")
      }
      tag = range.newest(of: tags ?? []) ?? version
    }
    let manifest = try part("manifests/\(tag.replacing("+", with: "_"))")
    if tag.contains(":") { try verify(manifest, tag, of: repository) }
    let layers = (try? JSON(parsing: manifest))?.layers.array ?? []
    guard let digest = layers.first(where: { Self.chartTypes.contains($0.mediaType.string ?? "") })?.digest.string
    else {
      throw EaselError(
        .usage, .invalidChart, "oci://\(repository) \(tag) is not a Helm chart", advice: "check the address")
    }
    let bytes = try part("blobs/\(digest)")
    try verify(bytes, digest, of: repository)
    return bytes
  }

  private func verify(_ bytes: [UInt8], _ digest: String?, of name: String) throws {
    guard let expected = digest?.split(separator: ":").last, case let found = SHA256.hex(bytes), found != expected
    else {
      return
    }
    throw EaselError(
      .failed, .contentDigest, "\(name) has the digest \(found), but \(expected) is published",
      advice: "a mirror or a proxy changes files")
  }

  private func get(_ url: String, _ repository: HelmRepositories.Entry?) throws -> [UInt8] {
    let place = String(url.split(separator: "://", maxSplits: 1).last ?? "")
    let mirrors = pull.sources.addresses(of: place)
    return try read(url, from: mirrors == ["https://" + place] ? [url] : mirrors) { address, offset, sink in
      var request = HTTPClient.Request(url: address, offset: offset)
      var http = pull.http
      if let repository, address == url {
        let isSameServer =
          url.hasPrefix("\(repository.url.prefix { $0 != ":" })://") && host(of: url) == host(of: repository.url)
        if isSameServer || repository.passesLogin { request.login = repository.login }
        if isSameServer { request.isInsecure = repository.isInsecure }
        if isSameServer, let certificates = repository.certificates {
          http = HTTPClient(certificates: certificates, proxy: pull.sources.proxy)
        }
      }
      let response = try http.send(request, sink: sink)
      guard response.isSuccess || response.status == 416 else { throw HTTPFailure(url: address, response) }
    }
  }

  private func read(
    _ name: String, from addresses: [String],
    _ request: (String, Int64, @escaping (UnsafeRawBufferPointer) throws -> Void) throws -> Void
  ) throws -> [UInt8] {
    try trust?.check(hosts: addresses.map { host(of: $0) })
    var bytes: [UInt8] = []
    try pull.reader.read(
      name, from: addresses,
      sink: { part in
        guard bytes.count + part.count <= ProfileFiles.mostBytes else {
          throw EaselError(.usage, .tooLarge, "\(name) has more than \(ProfileFiles.mostBytes >> 20) MiB")
        }
        bytes += part
      }, read: request)
    return bytes
  }
}
