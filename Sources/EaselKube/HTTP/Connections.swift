import CCurl
import CSys
import EaselModel
import EaselProcess
import Glibc
import Synchronization

/// The connections of one route, kept by libcurl on a thread of its own, which ends with them.
final class Connections: Sendable {
  private let thread: CurlThread

  init(_ route: Route) throws {
    if let problem = ccurl_load() {
      throw EaselError(
        .failed, .libcurlMissing, "loading libcurl for the Kubernetes API: \(String(cString: problem))",
        advice: Advice(CCURL_ADVICE))
    }
    guard let thread = CurlThread(route) else {
      throw EaselError(.failed, .outOfMemory, "connecting to \(route.server): no memory")
    }
    self.thread = thread
  }

  deinit { thread.order(.finish) }

  /// Sends a request and waits for the status of its answer, whatever it is.
  ///
  /// - Throws: `Unreachable` or `Untrusted` when there is no answer, or `CancellationError`.
  func send(_ request: Request) async throws -> Response {
    let exchange = Exchange(request)
    thread.order(.start(exchange))
    do {
      return Response(head: try await exchange.head(), exchange, self)
    } catch {
      thread.order(.stop(exchange))
      throw error
    }
  }

  fileprivate func resume(_ exchange: Exchange) { thread.order(.resume(exchange)) }
  fileprivate func stop(_ exchange: Exchange) { thread.order(.stop(exchange)) }
}

/// An answer, whose body comes as fast as it is read. The request ends when nobody holds this any more.
final class Response: Sendable {
  let head: Exchange.Head
  var isSuccess: Bool { (200..<300).contains(head.status) }
  private let exchange: Exchange
  private let connections: Connections

  fileprivate init(head: Exchange.Head, _ exchange: Exchange, _ connections: Connections) {
    (self.head, self.exchange, self.connections) = (head, exchange, connections)
  }

  deinit { connections.stop(exchange) }

  /// The next bytes; nil at the end.
  func next() async throws -> [UInt8]? { try await exchange.next { connections.resume(exchange) } }

  func body() async throws -> [UInt8] {
    var body: [UInt8] = []
    while let bytes = try await next() { body += bytes }
    return body
  }
}

/// Does what it is ordered, and moves the bytes of all requests meanwhile.
private final class CurlThread: Sendable {
  enum Order {
    case start(Exchange)
    case resume(Exchange)
    case stop(Exchange)
    case finish
  }

  private let route: Route
  /// Used by the thread alone.
  nonisolated(unsafe) private let loop: OpaquePointer
  private let orders = Mutex<[Order]>([])
  private let wake = csys_eventfd(true)

  init?(_ route: Route) {
    guard let loop = ccurl_loop_open() else { return nil }
    (self.route, self.loop) = (route, loop)
    guard startThread() else { return nil }
  }

  private func startThread() -> Bool {
    let context = Unmanaged.passRetained(self)
    let error = csys_thread_start(
      "kube", { context in context.map { Unmanaged<CurlThread>.fromOpaque($0).takeRetainedValue().run() } },
      context.toOpaque())
    if error != 0 { context.release() }
    return error == 0
  }

  deinit { _ = close(wake) }

  func order(_ order: Order) {
    orders.withLock { $0.append(order) }
    _ = csys_eventfd_signal(wake)
  }

  private func run() {
    var hasWorked = false
    while true {
      let pending = orders.withLock { exchange(&$0, with: []) }
      // glibc frees a thread's cache of allocations and its stack only when it ends, so an idle client waits on a new thread.
      if pending.isEmpty, hasWorked, startThread() { return }
      hasWorked = !pending.isEmpty
      for order in pending {
        switch order {
        case .start(let exchange): start(exchange)
        case .resume(let exchange): exchange.handle.map { ccurl_pause($0, false) }
        case .stop(let exchange):
          guard let handle = exchange.handle else { continue }
          ccurl_loop_stop(loop, handle)
          end(handle)
        case .finish:
          // Whoever waits for an answer holds the connections: nothing runs any more.
          return ccurl_loop_close(loop)
        }
      }
      var outcome = CCURL_DONE
      while let handle = ccurl_loop_wait(loop, wake, hasWorked ? 1000 : 60_000, &outcome) {
        let words = String(cString: ccurl_error(handle))
        end(handle)?.end(outcome == CCURL_DONE ? .success(()) : .failure(failure(outcome, words)))
      }
      _ = csys_eventfd_clear(wake)
    }
  }

  private func failure(_ outcome: ccurl_outcome, _ words: String) -> EaselError {
    outcome == CCURL_PERMANENT
      ? EaselError(
        .failed, .untrusted, "\(route.server) cannot be used: \(words)",
        advice: "check the address and the certificates in the kubeconfig")
      : EaselError(
        .failed, .unreachable, "\(route.server) does not respond: \(words)",
        advice: "check that the API server is running and reachable")
  }

  private func start(_ exchange: Exchange) {
    guard let handle = ccurl_open() else {
      return exchange.end(.failure(EaselError(.failed, .outOfMemory, "asking \(route.server): no memory")))
    }
    exchange.handle = handle
    let request = exchange.request
    let target = route.target
    let texts = [
      target.url + request.path, request.method, route.authority?.path, route.certificate?.path, route.key?.path,
      target.connectTo, route.proxy,
    ]
    withCStrings(texts.map { $0 ?? "" }) { values in
      func text(_ index: Int) -> UnsafePointer<CChar>? { texts[index] == nil ? nil : UnsafePointer(values[index]) }
      // An empty Expect: the body is sent at once.
      withCStrings(request.headers + target.headers + ["Expect:"]) { headers in
        (request.body ?? []).withUnsafeBytes { body in
          guard let url = text(0) else { return }
          var call = ccurl_request(
            url: url, headers: headers, method: text(1), head: false,
            body: request.body == nil ? nil : body.baseAddress,
            body_size: Int64(body.count), login: nil, signature: nil, offset: 0, certificates: text(2),
            route: ccurl_route(
              certificate: text(3), key: text(4), connect_to: text(5), proxy: text(6), insecure: route.isInsecure,
              any_name: false),
            connect_seconds: 10, stall_seconds: request.patience,
            context: Unmanaged.passRetained(exchange).toOpaque(),
            on_header: { bytes, count, context in
              Exchange.from(context)?.takeHeader(UnsafeRawBufferPointer(start: bytes, count: count))
              return true
            },
            on_body: { bytes, count, context in
              Exchange.from(context)?.takeBody(UnsafeRawBufferPointer(start: bytes, count: count))
              return true
            })
          ccurl_loop_start(loop, handle, &call)
        }
      }
    }
  }

  /// Frees the handle of a request that has ended.
  @discardableResult
  private func end(_ handle: OpaquePointer) -> Exchange? {
    let exchange = ccurl_context(handle).map { Unmanaged<Exchange>.fromOpaque($0).takeRetainedValue() }
    exchange?.handle = nil
    ccurl_close(handle)
    return exchange
  }
}

extension Exchange {
  fileprivate static func from(_ context: UnsafeMutableRawPointer?) -> Exchange? {
    context.map { Unmanaged<Exchange>.fromOpaque($0).takeUnretainedValue() }
  }
}

extension Route {
  /// The address to ask. Libcurl checks the certificate against the URL's host, so another name to check takes its place there.
  fileprivate var target: (url: String, connectTo: String?, headers: [String]) {
    guard let serverName, let start = server.firstRange(of: "://")?.upperBound else { return (server, nil, []) }
    let end = server[start...].firstIndex(of: "/") ?? server.endIndex
    let host = server[start..<end]
    let hasPort = host.last != "]" && host.contains(":")
    return (
      "\(server[..<start])\(serverName)\(server[end...])", "::\(host)\(hasPort ? "" : ":443")", ["Host: \(host)"]
    )
  }
}
