internal import CCurl
internal import EaselModel
internal import EaselProcess
internal import Synchronization

/// Requests by the host's libcurl. Proxies come from the environment (`https_proxy`, `no_proxy` ...).
///
/// A request blocks its thread until the answer is complete: it belongs on a thread of one's own (`OwnThreads`) or a command's main
/// thread, never into a task.
package final class HTTPClient: Sendable {
  package struct Limits: Sendable {
    /// Until a connection must stand.
    var connectSeconds = 20
    /// For how long a transfer may bring nothing.
    var stallSeconds = 30

    package init(connectSeconds: Int = 20, stallSeconds: Int = 30) {
      (self.connectSeconds, self.stallSeconds) = (connectSeconds, stallSeconds)
    }
  }

  /// Takes the place of the environment's.
  package struct Proxy: Sendable {
    package static let direct = Proxy(url: "", exceptions: [])

    var url: String
    /// Hosts and domains that are reached directly.
    var exceptions: [String]

    /// Empty, which means none to libcurl, for an exception.
    func url(for address: String) -> String {
      let name = "." + host(of: address).prefix { $0 != ":" }
      return exceptions.contains { name.hasSuffix("." + $0.drop { $0 == "*" || $0 == "." }) } ? "" : url
    }
  }

  package struct Request {
    package var url: String
    package var headers: [String] = []
    /// Sent by POST.
    package var body: String?
    /// `NAME:PASSWORD`.
    package var login: String?
    /// `aws:amz:REGION:SERVICE`: signs the request with the login.
    package var signature: String?
    /// Takes any certificate of the server.
    package var isInsecure = false
    /// Takes a trusted certificate whatever names it has.
    package var acceptsAnyName = false
    /// Instead of `body`, with a method of its own.
    var upload: (method: String, bytes: [UInt8])?
    /// Whether the body of an answer that is no success is delivered too.
    package var takesErrors = false
    /// Asks for the headers alone.
    var isHead = false
    /// What of the file is there already; the rest is delivered, also by servers that know no ranges.
    var offset: Int64 = 0
    fileprivate var proxy: String?

    package init(url: String) { self.url = url }

    init(url: String, headers: [String] = [], isHead: Bool = false, offset: Int64 = 0) {
      (self.url, self.headers, self.isHead, self.offset) = (url, headers, isHead, offset)
    }
  }

  package struct Response {
    package var status = 0
    /// By their names in lower case; the last one of a name, except for several `www-authenticate`, which are joined.
    package var headers: [String: String] = [:]
    /// The address that answered, if a redirect led to another server.
    package var redirectedTo: String?
    /// Also by a redirect within the server.
    package var isRedirected = false

    package var isSuccess: Bool { (200..<300).contains(status) }
    /// A login portal, or a proxy that blocks, sends a page whatever was asked for.
    var isWebPage: Bool { headers["content-type"]?.hasPrefix("text/html") == true }
    var length: Int64? { headers["content-length"].flatMap { Int64($0) } }
  }

  private let limits: Limits
  private let certificates: String?
  private let proxy: Proxy?
  /// Connections that nobody uses now.
  private let idle = Mutex<[Connection]>([])

  /// - Parameter certificates: a file of trusted certificates instead of the host's.
  package init(certificates: String? = nil, proxy: Proxy? = nil, limits: Limits = Limits()) {
    (self.certificates, self.proxy, self.limits) = (certificates, proxy, limits)
  }

  /// Sends a request. `sink` takes the bytes of the answer; what it throws ends the request and is thrown on.
  ///
  /// - Returns: the answer's status and headers, whatever the status.
  package func send(_ request: Request, sink: @escaping (UnsafeRawBufferPointer) throws -> Void = { _ in }) throws
    -> Response
  {
    var request = request
    request.proxy = proxy?.url(for: request.url)
    let connection = try idle.withLock { $0.popLast() } ?? Connection()
    defer { idle.withLock { $0.append(connection) } }
    let exchange = Exchange(offset: request.offset, takesErrors: request.takesErrors, sink: sink)
    let (outcome, words) = connection.perform(request, certificates, limits, exchange)
    if let error = exchange.error { throw error }
    guard outcome == CCURL_DONE else {
      throw HTTPFailure(
        url: request.url, reason: words.isEmpty ? "the connection ended" : words,
        isTransient: outcome == CCURL_TRANSIENT)
    }
    return exchange.response
  }
}

extension HTTPClient {
  /// The certificate that a server shows, in PEM.
  ///
  /// - Throws: `HTTPFailure` if it shows none.
  package func certificate(of url: String, verifies: Bool = false) throws -> String {
    let connection = try Connection()
    if let certificate = connection.certificate(url, certificates, verifies: verifies, limits) { return certificate }
    throw HTTPFailure(url: url, reason: connection.error, isTransient: true)
  }
}

/// One of libcurl's handles; whoever has taken it from the client uses it alone.
private final class Connection: @unchecked Sendable {
  private let handle: OpaquePointer

  init() throws {
    if let problem = ccurl_load() {
      throw EaselError(
        .failed, .libcurlMissing, "loading libcurl for a download: \(String(cString: problem))",
        advice: Advice(CCURL_ADVICE))
    }
    guard let handle = ccurl_open() else { throw EaselError(.failed, .outOfMemory, "starting a download: no memory") }
    self.handle = handle
  }

  deinit { ccurl_close(handle) }

  func perform(
    _ request: HTTPClient.Request, _ certificates: String?, _ limits: HTTPClient.Limits, _ exchange: Exchange
  ) -> (ccurl_outcome, String) {
    let outcome = with(request, certificates, limits, exchange) { ccurl_perform(handle, &$0) }
    return (outcome ?? CCURL_PERMANENT, error)
  }

  var error: String { String(cString: ccurl_error(handle)) }

  func certificate(_ url: String, _ certificates: String?, verifies: Bool, _ limits: HTTPClient.Limits) -> String? {
    let nobody = Exchange(offset: 0, takesErrors: false) { _ in }
    var request = HTTPClient.Request(url: url)
    request.isInsecure = !verifies
    return with(request, certificates, limits, nobody) { request in
      ccurl_server_certificate(handle, &request).map { String(cString: $0) }
    } ?? nil
  }

  private func with<Result>(
    _ request: HTTPClient.Request, _ certificates: String?, _ limits: HTTPClient.Limits, _ exchange: Exchange,
    _ body: (inout ccurl_request) -> Result
  ) -> Result? {
    let texts = [
      request.url, certificates, request.login, request.signature, request.body, request.upload?.method, request.proxy,
    ]
    return withCStrings(texts.map { $0 ?? "" }) { values in
      withCStrings(request.headers) { headers in
        func text(_ index: Int) -> UnsafePointer<CChar>? { texts[index] == nil ? nil : UnsafePointer(values[index]) }
        return text(0).map { url in
          var call = ccurl_request(
            url: url, headers: headers, method: text(5), head: request.isHead, body: text(4),
            body_size: Int64(request.body?.utf8.count ?? 0), login: text(2), signature: text(3), offset: request.offset,
            certificates: text(1), route: ccurl_route(),
            connect_seconds: limits.connectSeconds, stall_seconds: limits.stallSeconds,
            context: Unmanaged.passUnretained(exchange).toOpaque(),
            on_header: { bytes, count, context in
              Exchange.from(context)?.header(UnsafeRawBufferPointer(start: bytes, count: count)) ?? false
            },
            on_body: { bytes, count, context in
              Exchange.from(context)?.body(UnsafeRawBufferPointer(start: bytes, count: count)) ?? false
            })
          (call.route.insecure, call.route.any_name) = (request.isInsecure, request.acceptsAnyName)
          call.route.proxy = text(6)
          guard let upload = request.upload else { return body(&call) }
          return upload.bytes.withUnsafeBytes { bytes in
            (call.body, call.body_size) = (bytes.baseAddress, Int64(bytes.count))
            return body(&call)
          }
        }
      }
    }
  }
}

/// An answer as it arrives.
private final class Exchange {
  private(set) var response = HTTPClient.Response()
  private(set) var error: (any Error)?
  private let offset: Int64
  private let takesErrors: Bool
  private let sink: (UnsafeRawBufferPointer) throws -> Void
  /// What a server that knows no ranges sends again.
  private var surplus: Int64 = 0

  init(offset: Int64, takesErrors: Bool, sink: @escaping (UnsafeRawBufferPointer) throws -> Void) {
    (self.offset, self.takesErrors, self.sink) = (offset, takesErrors, sink)
  }

  static func from(_ context: UnsafeMutableRawPointer?) -> Exchange? {
    context.map { Unmanaged<Exchange>.fromOpaque($0).takeUnretainedValue() }
  }

  func header(_ bytes: UnsafeRawBufferPointer) -> Bool {
    let line = String(decoding: bytes, as: UTF8.self).trimmed
    if line.hasPrefix("HTTP/") {
      // Each redirect brings headers of its own.
      let target = response.headers["location"].flatMap { $0.contains("://") ? $0 : nil } ?? response.redirectedTo
      let isRedirected = response.isRedirected || (300..<400).contains(response.status)
      response = HTTPClient.Response(status: line.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 0)
      response.redirectedTo = target
      response.isRedirected = isRedirected
      surplus = response.status == 200 ? offset : 0
      return true
    }
    guard let colon = line.firstIndex(of: ":") else { return true }
    let name = line[..<colon].lowercased()
    let value = String(line[line.index(after: colon)...]).trimmed
    let before = name == "www-authenticate" ? response.headers[name].map { $0 + ", " } : nil
    response.headers[name] = (before ?? "") + value
    return true
  }

  func body(_ bytes: UnsafeRawBufferPointer) -> Bool {
    guard response.isSuccess || takesErrors else { return true }
    let skipped = min(surplus, Int64(bytes.count))
    surplus -= skipped
    do {
      if response.status == 206, offset > 0, let range = response.headers["content-range"],
        !range.hasPrefix("bytes \(offset)-")
      {
        throw HTTPFailure(url: "", reason: "requested bytes from \(offset), received \(range)", isTransient: true)
      }
      if skipped < bytes.count { try sink(UnsafeRawBufferPointer(rebasing: bytes[Int(skipped)...])) }
      return true
    } catch {
      self.error = error
      return false
    }
  }
}
