import EaselModel

/// Content on its way into the site's store, or what became of it.
package struct ContentTransfer: Sendable {
  package enum Source: Sendable, Hashable {
    /// From upstream.
    case version(String)
    /// From a folder on this machine.
    case folder(String)
  }

  package var source: Source
  /// How it goes: bytes, rate, time left.
  package var line: String
  package var end: Result<String, EaselError>?

  package init(source: Source, line: String, end: Result<String, EaselError>? = nil) {
    (self.source, self.line, self.end) = (source, line, end)
  }

  package var isUnderWay: Bool { end == nil }
  package var title: String {
    switch source {
    case .version(let version): "Kubernetes \(version)"
    case .folder(let path): path
    }
  }
}

/// Downloads or imports content in the background, one transfer at a time.
package protocol TransferService: Sendable {
  /// The running transfer, otherwise the last one.
  var current: ContentTransfer? { get }
  /// Resolves a version or minor, and describes the size and the sources of its download. Blocks.
  func estimate(version: String, for site: SiteSnapshot) throws -> (version: String, words: String)
  func start(_ source: ContentTransfer.Source, into site: SiteSnapshot) throws
  func cancel()
}
