import EaselModel
import EaselProcess
import FoundationEssentials

/// A client of one cluster's API server.
///
///     let cluster = try KubeClient(.standard())
///     let node = try await cluster.get(.node, "n1")
///     try await cluster.apply(deployment, as: "easel")
///     for try await event in cluster.watch(.pod, in: "default") { ... }
///
/// What fails for a reason that passes (no connection, 429, 5xx) is tried again a few times, with pauses. Every error is an
/// `EaselError` with the server's own reason as its code: `NotFound`, `Conflict`, `Forbidden`, `Unreachable` ...
package final class KubeClient: Sendable {
  /// Where things are that name no namespace.
  package let namespace: String
  let retry: RetryPolicy
  private let login: Login
  private let discovery = Discovery()

  package init(_ access: Access, retry: RetryPolicy = RetryPolicy()) throws {
    namespace = access.namespace
    login = try Login(access)
    self.retry = retry
  }

  /// Sends a request until it succeeds.
  ///
  /// - Parameters:
  ///   - doing: what is tried, as a gerund, for errors.
  ///   - isRepeatable: whether a second one does no harm when nobody knows what became of the first.
  func send(_ request: Request, _ doing: String, isRepeatable: Bool = true) async throws -> Response {
    var failures = 0
    var isRenewed = false
    while true {
      var error: EaselError
      var wait: Double?
      do {
        let pass = try await login.pass()
        var request = request
        request.headers += pass.headers
        let response = try await pass.connections.send(request)
        if response.isSuccess { return response }
        let refusal = Refusal(response.head.status, (try? JSON(parsing: try await response.body())) ?? .null)
        if refusal.code == 401, !isRenewed {
          isRenewed = true
          login.renew(pass)
          continue
        }
        (error, wait) = (refusal.error(doing), response.head.retryAfter)
      } catch let failure as EaselError {
        error = failure.wrapped(doing)
      }
      failures += 1
      let isUnknown = !isRepeatable && !error.is(.tooManyRequests)
      guard error.isPassing, !isUnknown, failures < retry.maxAttempts else { throw error }
      try await retry.wait(afterFailures: failures, requested: wait)
    }
  }

  func json(
    _ request: Request, _ doing: String, isRepeatable: Bool = true, preparing: @Sendable ([UInt8]) -> [UInt8] = { $0 }
  ) async throws -> JSON {
    let body = preparing(try await send(request, doing, isRepeatable: isRepeatable).body())
    do { return try JSON(parsing: body) } catch {
      throw EaselError(.failed, .invalidAnswer, "\(doing): the server's answer is \(error)")
    }
  }

  /// Where objects of a kind are.
  func resource(_ kind: KubeKind, below name: String? = nil) async throws -> Discovery.Resource {
    try await discovery.resource(kind, name: name) { path in
      try await self.json(Request(path: path), "asking what \(kind.apiVersion) holds")
    }
  }

  /// The path of an object, or of all of a kind when there is no name; of all namespaces when there is none either.
  func path(
    _ kind: KubeKind, _ name: String? = nil, in namespace: String? = nil, below: String? = nil,
    _ query: KeyValuePairs<String, String?> = [:]
  ) async throws -> String {
    let resource = try await resource(kind)
    var path = Discovery.folder(kind.apiVersion)
    if resource.isNamespaced, let namespace = namespace ?? (name == nil ? nil : self.namespace) {
      path += "/namespaces/\(namespace.percentEncoded)"
    }
    path += "/\(resource.name)"
    if let name { path += "/\(name.percentEncoded)" }
    if let below { path += "/\(below)" }
    let pairs = query.compactMap { name, value in value.map { "\(name)=\($0.percentEncoded)" } }
    return pairs.isEmpty ? path : path + "?" + pairs.joined(separator: "&")
  }
}
