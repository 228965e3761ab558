internal import CSys
internal import EaselFiles
internal import EaselModel
internal import EaselPlans
internal import FoundationEssentials
internal import Glibc

extension Pull {
  /// A file to fetch, with everything known before its first byte.
  struct Download: Sendable {
    enum Source: Sendable {
      case file(Publication, sha256: String, size: Int64?)
      case image(RegistryImage)
    }

    var source: Source
    /// The resulting items; their digests and sizes are known afterwards.
    var items: [ContentIndex.Item]

    /// Bytes to fetch.
    var size: Int64 {
      switch source {
      case .file(_, _, let size): size ?? 0
      case .image(let image): image.size
      }
    }
  }

  func part(_ title: String, from sources: [String], _ sha256: String, _ size: Int64?) -> FilePart {
    .stream(
      FilePart.Stream(name: title, sources: sources, sha256: sha256, size: size) {
        addresses, offset, sink in
        try reader.read(title, from: addresses, offset: offset, size: size, sink: sink) {
          address, offset, sink in
          let response = try http.send(HTTPClient.Request(url: address, offset: offset), sink: sink)
          // 416: the file is already complete.
          guard response.isSuccess || response.status == 416 else { throw HTTPFailure(url: address, response) }
        }
      })
  }

  /// - Throws: `ContentDigest` if a source publishes something else than what is pinned.
  func checkPins(_ items: [ContentIndex.Item]) throws {
    for item in items {
      guard let pin = pinned.first(where: item.isSameThing), pin.published != item.published else { continue }
      throw EaselError(
        .refused, .contentDigest,
        "the source has \(item.title) as \(item.published), and the order names \(pin.published)")
    }
  }

  /// Finds out what there is to fetch.
  struct Lookup: Sendable {
    var pull: Pull
    /// What the directory holds that is filled.
    var present: @Sendable () -> [ContentIndex.Item] = { [] }

    /// Finds the digest and size of a file.
    func download(_ wish: Wish) throws -> Download {
      switch wish {
      case .kubernetes(let name, let version, let arch): try download(Publication.kubernetes(name, version, arch))
      case .tool(let name, let version, let arch): try download(tool: name, version, arch)
      case .image(let reference, let arch, let release): try download(reference, arch, release)
      }
    }

    /// From 2.3 on, containerd's usual build needs glibc 2.35, which RHEL 9 lacks. A mirror may have only that build.
    private func download(tool name: String, _ version: String, _ arch: String) throws -> Download {
      if name == "containerd", let number = KubernetesVersion(version), (number.major, number.minor) >= (2, 3),
        let found = try? Lookup(pull: pull.hasty, present: present).download(
          Publication.tool(name, version, arch, isStatic: true))
      {
        return found
      }
      return try download(Publication.tool(name, version, arch))
    }

    private func download(_ reference: ImageReference, _ arch: String, _ release: String) throws -> Download {
      let image = try RegistryImage(
        reference, arch: arch, addresses: pull.sources.addresses(of: "\(reference.registry)/\(reference.repository)"),
        registry: pull.registry, reader: pull.reader, belongsTo: release)
      try pull.checkPins([image.item])
      return Download(source: .image(image), items: [image.item])
    }

    /// - Parameter known: the text of the checksum's address.
    func download(_ file: Publication, checksum known: String? = nil) throws -> Download {
      let text = try known ?? pull.checksum(of: file)
      guard let sha256 = file.digest(in: text) else {
        throw EaselError(
          .failed, .downloadFailed, "\(file.checksum) contains no SHA-256 digest of \(file.title)",
          advice: "check what that address returns")
      }
      let items = file.items.map { item in
        var item = item
        (item.source, item.digest) = ("https://" + file.place, "sha256:\(sha256)")
        return item
      }
      try pull.checkPins(items)
      let here = Download(source: .file(file, sha256: sha256, size: nil), items: items)
      if isHere(here) { return here }
      var length: Int64?
      try pull.reader.read(file.title, from: pull.sources.addresses(of: file.place), sink: { _ in }) {
        address, _, _ in
        let response = try pull.http.send(HTTPClient.Request(url: address, isHead: true))
        // Some signed addresses and proxies allow only GET: then the length is unknown.
        let failure = HTTPFailure(url: address, response)
        if !response.isSuccess, failure.isTransient && response.status != 501 || response.status == 404 {
          throw failure
        }
        length = response.isSuccess ? response.length : nil
      }
      return Download(source: .file(file, sha256: sha256, size: length), items: items)
    }

    /// Whether it exists in this directory or at the site that this is for.
    func isHere(_ download: Download) -> Bool { download.items.allSatisfy { known($0) != nil } }

    /// The digest of an item's file, here or at the site.
    func digest(_ item: ContentIndex.Item) -> String? { known(item)?.sha256 }

    private func known(_ item: ContentIndex.Item) -> ContentIndex.Item? {
      func isIt(_ other: ContentIndex.Item) -> Bool { other.isSameThing(as: item) && other.published == item.published }
      return pull.here.first(where: isIt)
        ?? present().first(where: isIt)
    }
  }

  /// The directory that a pull fills.
  struct Store: Sendable {
    var pull: Pull
    var writer: ContentWriter
    var lookup: Lookup

    init(pull: Pull, writer: ContentWriter) {
      (self.pull, self.writer) = (pull, writer)
      lookup = Lookup(pull: pull) { writer.index.items.filter { $0.isThere(in: writer.path) } }
    }

    func checkSpace(_ downloads: [Download]) throws {
      pull.progress.expect(downloads.reduce(0) { $0 + $1.size }, files: downloads.count)
      let needed = downloads.reduce(Int64(0)) { sum, download in
        guard case .file(let file, _, _) = download.source, file.isArchive else { return sum + download.size }
        // The archive is deleted after extraction; its binaries are about three times as large.
        return sum + 4 * download.size
      }
      try requireSpace(needed - partialBytes(), at: writer.path)
    }

    /// Partial files of earlier pulls.
    private func partialBytes() -> Int64 {
      let folder = writer.partial("").path
      return ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).reduce(0) { sum, name in
        var status = csys_status()
        return csys_status_of(folder + name, true, &status) == 0 ? sum + status.size : sum
      }
    }

    /// Fetches a file and adds its items to the index.
    func fetch(_ download: Download) throws -> [ContentIndex.Item] {
      switch download.source {
      case .image(let image):
        let title = image.item.title
        pull.progress.begin(title)
        defer { pull.progress.end(title) }
        let file = writer.partial(String(image.item.path.split(separator: "/").joined(separator: "-")))
        let (sha256, size) = try file.complete(image.parts, pull.progress)
        return [try keep(file, image.item, sha256, size)]
      case .file(let publication, let sha256, let size):
        pull.progress.begin(publication.title)
        defer { pull.progress.end(publication.title) }
        let file = writer.partial("\(sha256.prefix(16))-\(publication.place.split(separator: "/").last ?? "")")
        let (_, length) = try file.complete([part(publication, sha256, size)], pull.progress)
        guard publication.isArchive else { return [try keep(file, download.items[0], sha256, length)] }
        var kept: [ContentIndex.Item] = []
        let archive = DownloadedArchive(path: file.path, isSingleFile: publication.place.hasSuffix(".bz2"))
        for item in download.items {
          let member = writer.partial("\(item.name)-\(item.version)-\(item.arch)")
          let (sha256, size) = try archive.extract(item.name, to: member)
          kept.append(try keep(member, item, sha256, size))
        }
        _ = unlink(file.path)
        return kept
      }
    }

    private func part(_ file: Publication, _ sha256: String, _ size: Int64?) -> FilePart {
      pull.part(file.title, from: pull.sources.addresses(of: file.place), sha256, size)
    }

    private func keep(
      _ file: PartialFile, _ item: ContentIndex.Item, _ sha256: String, _ size: Int64
    ) throws -> ContentIndex.Item {
      var item = item
      (item.sha256, item.size) = (sha256, size)
      try writer.keep(file, as: item)
      pull.progress.tell("\(item.title)  \(megabytes(size))")
      return item
    }

    /// Adds the etcd that members run on the way to a version. A mirror may lack it: the upgrade then says whether it is needed.
    func etcdStep(of version: KubernetesVersion, after images: [String]) throws -> [String] {
      let tag = version.knownMinor.etcdStep
      guard !tag.isEmpty, let own = try images.map(ImageReference.init).first(where: { $0.name == "etcd" }) else {
        return images
      }
      let step = "\(own.registry)/\(own.repository):\(tag)"
      do {
        for arch in pull.architectures {
          _ = try Lookup(pull: pull.hasty).download(.image(ImageReference(step), arch, ""))
        }
        return images + [step]
      } catch let error as EaselError where error.is(.downloadFailed) {
        pull.progress.tell(
          "warning: an upgrade to \(version) may need \(step), which was not fetched: \(error.message)")
        return images
      }
    }

    /// The images of a version, listed by its kubeadm for this machine, which is fetched if necessary.
    func images(of version: KubernetesVersion) throws -> [String] {
      let arch = Pull.ownArchitecture
      let download = try lookup.download(Publication.kubernetes("kubeadm", version, arch))
      guard case .file(let file, let sha256, let size) = download.source else { return [] }
      let item = download.items[0]
      func ask(_ path: String) throws -> [String] {
        try KubeadmImages(kubeadm: path, sha256: sha256, version: version).list()
      }
      let own = writer.index.items.first {
        $0.isSameThing(as: item) && $0.sha256 == sha256 && $0.isThere(in: writer.path)
      }
      if let own { return try ask("\(writer.path)/\(own.path)") }
      try requireSpace(size ?? 0, at: writer.path)
      pull.progress.expect(size ?? 0, files: 1)
      if pull.architectures.contains(arch), !lookup.isHere(download) {
        return try ask("\(writer.path)/\(fetch(download)[0].path)")
      }
      // Only needed to list images: removed when the pull is complete.
      let partial = writer.partial("\(sha256.prefix(16))-kubeadm")
      pull.progress.begin(file.title)
      defer { pull.progress.end(file.title) }
      _ = try partial.complete([part(file, sha256, size)], pull.progress)
      return try ask(partial.path)
    }
  }
}

/// Checks the free space first.
func requireSpace(_ needed: Int64, at path: String) throws {
  var (total, free): (Int64, Int64) = (0, 0)
  guard csys_space(path, &total, &free) == 0 else { throw diskError("checking free space in", path) }
  guard needed > free else { return }
  throw EaselError(
    .refused, .contentDiskFull, "\(path) has \(megabytes(free)) free, and \(megabytes(needed)) is needed",
    advice: "free some space or take a larger medium; nothing has been fetched yet")
}

/// Formats a number of bytes.
package func megabytes(_ bytes: Int64) -> String {
  if bytes >= 1_000_000_000 { return "\(bytes / 1_000_000_000).\(bytes / 100_000_000 % 10) GB" }
  return bytes >= 1_000_000 ? "\(bytes / 1_000_000) MB" : "\((bytes + 999) / 1000) kB"
}
