import EaselContent
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI
import Synchronization

extension GetContent: HandledRequest {
  func handle(_ call: Call) throws -> SiteContent {
    let trust = try TrustList(state: call.directory.path)
    if let folder {
      let content = try ContentFolder(path: folder)
      try trust.check(folder: folder)
      return SiteContent(path: folder, index: content.index)
    }
    let path = try call.contentFolder()
    let index =
      try call.existingSnapshot.map { try call.directory.content(of: $0.site) } ?? ContentDirectory(path: path).index
    return SiteContent(path: path, index: index, signer: try? ContentDirectory(path: path).signer(known: trust))
  }
}

extension GetContentSettings: HandledRequest {
  func handle(_ call: Call) throws -> ContentSettings {
    try ContentSettings(
      folder: call.contentFolder(), trust: TrustList(state: call.directory.path), site: call.existingSnapshot?.site)
  }
}

extension VerifyContentFile: HandledRequest {
  func handle(_ call: Call) throws -> Done {
    let content = try ContentFolder(path: call.contentFolder())
    guard let item = content.index.items.first(where: { $0.path == path }) else {
      throw EaselError(.notFound, .contentMissing, "is no longer in the index")
    }
    let digest = try Verification.digest(of: "\(content.path)/\(item.path)").sha256
    guard digest == item.sha256 else {
      throw EaselError(
        .failed, .wrongDigest, "has another digest: sha256 \(digest.prefix(12))...",
        advice: "replace the file with the one in the index, or correct the index")
    }
    return Done()
  }
}

extension VerifyContent: HandledRequest {
  func handle(_ call: Call) throws -> VerifiedContent {
    let directory = try ContentDirectory(path: folder ?? call.contentFolder())
    if let key = try key.map(Minisign.PublicKey.init) {
      guard let signature = directory.signature else {
        throw EaselError(
          .refused, .contentUnsigned, "\(directory.path) is not signed",
          advice: "sign it: \(easel: "content sign --key FILE DIR")")
      }
      _ = try Minisign.verify(directory.bytes, signature: signature, key: key)
    }
    let progress = Progress()
    let verification = try progress.reporting(to: call.observer) {
      try Verification(directory, progress: progress, tick: $0)
    }
    return VerifiedContent(path: directory.path, verification: verification)
  }
}

extension AddContent: HandledRequest {
  func handle(_ call: Call) throws -> Transferred<Carry.Result> {
    let (source, target) = (try ContentDirectory(path: from), try call.contentFolder(changing: folder))
    let signer = folder == nil ? try TrustList(state: call.directory.path).signer(of: source) : nil
    var carry = Carry(from: source)
    let result = try carry.progress.reporting(to: call.observer) { tick in
      carry.tick = tick
      return try carry.run(to: target)
    }
    let names =
      (source.index.osImages.map(\.reference.description) + result.releases
      + source.index.easelReleases.map { "Easel \($0)" }).joined(separator: ", ")
    let summary =
      "\(names) in \(target): \(result.added.count) files added, \(megabytes(result.size))"
      + (signer.map { ", signed by \($0)" } ?? "")
    if !call.isAudited.load(ordering: .relaxed) { try call.audit("add-content", detail: "\(summary), from \(from)") }
    return Transferred(result, summary: summary)
  }
}

extension RemoveContent: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let target = try call.contentFolder(changing: folder)
    if folder == nil,
      let cluster = try call.existingSnapshot?.clusters.first(where: {
        $0.status.kubernetesVersion?.description == version || $0.spec.image?.description == version
      })
    {
      throw EaselError(
        .refused, .contentInUse, "cluster \(cluster.name) runs \(version), and new hosts need its content",
        advice: "upgrade it first")
    }
    let removed = try ContentRemoval.remove(version, from: target)
    return "\(removed.count) files removed, \(megabytes(removed.reduce(0) { $0 + $1.size }))"
  }
}

extension SignContent: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let directory = try ContentDirectory(path: call.contentFolder(changing: folder))
    let key = try Minisign.SecretKey(file: key.secret.text) {
      guard let password else { throw EaselError(.usage, .noPassword, "the key has a password") }
      return password.secret.text
    }
    try directory.sign(with: key, at: .wallClock())
    return "signed \(directory.path) with \(key.publicKey.id)"
  }
}

extension GetProfile: HandledRequest {
  func handle(_ call: Call) throws -> Changes {
    var profile = try call.snapshot.require(Profile.self, name)
    for (index, layer) in profile.spec.layers.enumerated() {
      profile.spec.layers[index].content?.bytes = try layer.content.map(call.directory.layers.bytes)
    }
    return Changes([.importProfile(name: profile.stack, spec: profile.spec)])
  }
}

extension Call {
  /// The site's content folder, or the one that a request names. A change of another folder is not audited.
  func contentFolder(changing given: String? = nil) throws -> String {
    let own = {
      try self.existingSnapshot.map { self.directory.contentFolder(of: $0.site) } ?? self.directory.ownContent
    }
    if let given, given != (try? own()) { markAudited() }
    return try given ?? own()
  }
}
