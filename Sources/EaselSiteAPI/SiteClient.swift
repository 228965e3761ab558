package import EaselModel

/// The only way from the console and the command line to a site.
package protocol SiteClient: AnyObject, Sendable {
  /// Blocks until the reply is there. Throws `EaselError`.
  func send<Request: SiteRequest>(_ request: Request, observer: @escaping RequestObserver) throws -> Request.Reply
  /// Calls `onChange` once, on any thread, when the site may have changed; a later call replaces an earlier one.
  ///
  /// - Returns: false if changes cannot be watched, so that the site has to be polled.
  func watch(_ onChange: @escaping @Sendable () -> Void) -> Bool
  /// Where the site is, unless this process opens its state directory itself.
  var remoteName: String? { get }
  /// The real time on the site's machine.
  func now() -> Timestamp
}

extension SiteClient {
  package var remoteName: String? { nil }
  package func now() -> Timestamp { .wallClock() }

  @discardableResult
  package func send<Request: SiteRequest>(_ request: Request) throws -> Request.Reply { try send(request) { _ in nil } }

  package func snapshot() throws -> SiteSnapshot { try send(GetSnapshot()).snapshot }
}

/// What a site reports while it handles a request.
package enum RequestEvent: Codable, Sendable {
  case message(text: String)
  /// How far a transfer is, a few times a second; empty at its end. The answer false stops it.
  case progress(line: String)
  /// Asks whether a host's unknown key is correct.
  case hostKey(host: String, keys: [String], previous: String?)
}

/// Returns the user's answer; nil if nobody can be asked.
package typealias RequestObserver = @Sendable (RequestEvent) -> Bool?

/// How a client will use a site.
package struct SessionOptions: Codable, Sendable {
  /// False leaves out operations that have ended, which makes a large site open faster.
  package var readsHistory = true
  /// While a console is open, the engine keeps polling, and simulated operations are slow enough to watch.
  package var isConsole = false

  package init(readsHistory: Bool = true, isConsole: Bool = false) {
    (self.readsHistory, self.isConsole) = (readsHistory, isConsole)
  }
}
