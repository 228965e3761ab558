internal import EaselModel
internal import EaselSiteAPI
internal import Synchronization

/// Content on its way into the site, or what became of it.
struct ContentTransfer: Sendable {
  enum Source: Sendable, Hashable { case version(String), folder(String) }

  var source: Source
  /// How it goes: bytes, rate, time left.
  var line = ""
  var end: Result<String, EaselError>?
  var isCancelled = false

  var isUnderWay: Bool { end == nil }

  var title: String {
    switch source {
    case .version(let version): "Kubernetes \(version)"
    case .folder(let path): path
    }
  }
}

/// Downloads or imports content while the console continues, one transfer at a time.
final class Transfers: Sendable {
  /// The running transfer, otherwise the last one.
  let current = Mutex<ContentTransfer?>(nil)

  func start(_ source: ContentTransfer.Source, _ environment: ConsoleEnvironment) {
    current.withLock { $0 = ContentTransfer(source: source) }
    environment.blocking { [self] in
      let end = Result {
        switch source {
        case .version(let version):
          try environment.client.send(PullContent(ContentSelection(versions: [version])), observer: observe).summary
        case .folder(let path): try add(path, environment)
        }
      }
      current.withLock { $0?.end = end.mapError(EaselError.init(wrapping:)) }
    }
  }

  private func add(_ path: String, _ environment: ConsoleEnvironment) throws -> String {
    let (added, note) = try environment.files.using([path], writes: false) {
      try environment.client.send(AddContent(from: path), observer: observe)
    }
    return added.summary + note.prefixed(". ")
  }

  @Sendable private func observe(_ event: RequestEvent) -> Bool? {
    guard case .progress(let line) = event else { return nil }
    return current.withLock { transfer in
      transfer?.line = line
      return transfer?.isCancelled == false
    }
  }
}
