import EaselContent
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import Synchronization

/// Brings content into a site's store while the console goes on: on a thread of its own, one transfer at a time.
package final class LocalTransferService: TransferService {
  private struct Running {
    var source: ContentTransfer.Source
    var progress: Progress
    var end: Result<String, EaselError>?
  }

  private let directory: StateDirectory
  private let running = Mutex<Running?>(nil)

  package init(_ directory: StateDirectory) { self.directory = directory }

  package var current: ContentTransfer? {
    running.withLock { $0 }.map { ContentTransfer(source: $0.source, line: $0.progress.line(), end: $0.end) }
  }

  package func cancel() { running.withLock { $0?.progress.stop() } }

  package func estimate(version: String, for site: SiteSnapshot) throws -> (version: String, words: String) {
    let upstream = Upstream(directory: directory, site: site.site)
    let exact = try KubernetesVersion(version) ?? upstream.newest(VersionWish(version))
    let words = try upstream.downloads(site.architectures.map { "\(exact)-\($0)" })
    return ("\(exact)", words.joined(separator: "; "))
  }

  package func start(_ source: ContentTransfer.Source, into site: SiteSnapshot) throws {
    let folder = directory.contentFolder(of: site.site)
    let trust = try TrustList(state: directory.path)
    switch source {
    case .folder(let path):
      let content = try ContentDirectory(path: path)
      _ = try trust.signer(of: content)
      let carry = Carry(from: content)
      begin(source, carry.progress) {
        let result = try carry.run(to: folder)
        return "\(result.added.count) files added, \(megabytes(result.size))"
      }
    case .version(let version):
      let environment = ProcessEnvironment.current()
      let pull = Pull(
        versions: [try VersionWish(version)], architectures: site.architectures,
        sources: try Sources(file: nil, environment: environment), environment: environment)
      try trust.check(hosts: pull.hosts)
      begin(source, pull.progress) {
        let result = try pull.run(to: folder)
        return "\(result.fetched.count) files fetched, \(megabytes(result.size))"
      }
    }
  }

  private func begin(
    _ source: ContentTransfer.Source, _ progress: Progress, _ work: @escaping @Sendable () throws -> String
  ) {
    running.withLock { $0 = Running(source: source, progress: progress) }
    onOwnThread { [self] in
      let end = Result { try work() }.mapError(EaselError.init(wrapping:))
      running.withLock { if $0?.progress === progress { $0?.end = end } }
    }
  }
}

extension SiteSnapshot {
  /// Of the site's hosts, as content names them; this machine's where nothing is known of any.
  package var architectures: [String] {
    let known = Set(hosts.compactMap(\.status.inventory?.architecture).map(ContentIndex.architecture))
    return known.isEmpty ? [Pull.ownArchitecture] : known.sorted()
  }
}
