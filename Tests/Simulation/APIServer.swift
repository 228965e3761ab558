import EaselKube
import EaselModel
import Glibc
import Synchronization
import TestServers

/// An API server in memory, on loopback. Faults can be put into what one of its clients asks: the one whose address ends in `/meddled`.
package final class APIServer: Sendable {
  /// What becomes of a request.
  package enum Fault: Sendable, Hashable {
    case none
    /// Nothing is done, and the client is told so.
    case refused(Int)
    /// The connection ends before anything is done, or after everything is.
    case lostRequest, lostAnswer
  }

  private static let prefix = "/meddled"

  private final class Shared: Sendable {
    let storage = Mutex(APIStorage())
    let isDown = Mutex(false)
    let meddle = Mutex<@Sendable (String) -> Fault>({ _ in .none })
    let news = News()
    let notice = Mutex<@Sendable () -> Void>({})
  }

  private let shared = Shared()
  private let server: TestServer

  package init() throws {
    server = try TestServer(keepsRequests: false) { [shared] request in Self.answer(request, shared) }
  }

  package var address: String { server.address }
  package var meddledAddress: String { server.address + Self.prefix }

  /// - Parameter meddle: is asked about each request, by its method and path.
  package func meddle(_ meddle: @escaping @Sendable (String) -> Fault) { shared.meddle.withLock { $0 = meddle } }

  /// Responds to nobody. Watches end, and what they would have told next is forgotten.
  package func stop() {
    shared.isDown.withLock { $0 = true }
    shared.storage.withLock { $0.forgetEvents() }
    shared.news.tell()
  }

  package func start() { shared.isDown.withLock { $0 = false } }

  // MARK: For those who watch over what happens

  /// - Parameter told: is called after each change, before anybody has its answer.
  package func notice(_ told: @escaping @Sendable () -> Void) { shared.notice.withLock { $0 = told } }

  package func object(_ kind: KubeKind, _ name: String, in namespace: String = "default") -> KubeObject? {
    objects(kind) { $0.metadata.name == .string(name) && $0.metadata.namespace == .string(namespace) }.first
  }

  package func objects(_ kind: KubeKind, where isMeant: (JSON) -> Bool = { _ in true }) -> [KubeObject] {
    shared.storage.withLock { storage in
      let resource = storage.resources.first { $0.kind == kind.name && $0.apiVersion == kind.apiVersion }
      return resource.map { storage.list($0, nil, where: isMeant).map { KubeObject($0) } } ?? []
    }
  }

  /// All that has happened since the last start, in its order.
  package var events: [(type: String, object: KubeObject)] {
    shared.storage.withLock { $0.events.map { ($0.type, KubeObject($0.object)) } }
  }

  // MARK: Answers

  private static func answer(_ request: TestServer.Request, _ shared: Shared) -> TestServer.Answer {
    var path = request.path
    var fault = Fault.none
    if path.hasPrefix(prefix) {
      path.removeFirst(prefix.count)
      fault = shared.meddle.withLock { $0 }("\(request.method) \(path)")
    }
    if fault == .lostRequest || shared.isDown.withLock({ $0 }) { return .lost }
    if case .refused(let code) = fault {
      return .status(APIStorage.Refusal(code: code, reason: "", message: "a fault"))
    }
    let answer: TestServer.Answer
    do { answer = try respond(request, path, shared) } catch let refusal as APIStorage.Refusal {
      answer = .status(refusal)
    } catch { answer = .status(APIStorage.Refusal(code: 400, reason: "BadRequest", message: "\(error)")) }
    return fault == .lostAnswer ? .lost : answer
  }

  private static func respond(
    _ request: TestServer.Request, _ path: String, _ shared: Shared
  ) throws -> TestServer.Answer {
    let query = Query(request.query)
    let parts = path.split(separator: "/").map { Query.decoded(String($0)) }
    let depth = parts.first == "api" ? 2 : 3
    guard parts.count >= depth else { throw notFound(path) }
    let apiVersion = parts[1..<depth].joined(separator: "/")
    var rest = Array(parts[depth...])
    let known = shared.storage.withLock { $0.resources }.filter { $0.apiVersion == apiVersion }
    if rest.isEmpty {
      guard !known.isEmpty else { throw notFound(path) }
      return .json(["resources": .array(known.map(\.entry))])
    }
    var place: String?
    if rest[0] == "namespaces", rest.count > 2 { (place, rest) = (rest[1], Array(rest[2...])) }
    guard let resource = known.first(where: { $0.name == rest[0] }) else { throw notFound(path) }
    let namespace = place
    @Sendable func isSelected(_ object: JSON) -> Bool {
      (query["labelSelector"].map(object.matches(labels:)) ?? true)
        && (query["fieldSelector"].map(object.matches(field:)) ?? true)
        && (namespace == nil || object.metadata.namespace.string == namespace)
    }
    if query["watch"] == "true" {
      let start = Int(query["resourceVersion"] ?? "") ?? 0
      return watch(resource, from: start, shared, where: isSelected)
    }
    let body = request.body.isEmpty ? JSON.null : try JSON(parsing: request.body)
    let answer = try shared.storage.withLock { storage -> JSON in
      let unchanged = query["dryRun"] == nil ? nil : storage
      defer { if let unchanged { storage = unchanged } }
      guard rest.count > 1 else {
        if request.method == "POST" { return try storage.create(body, in: resource, namespace: namespace) }
        let version = JSON.string(String(storage.version))
        let items = storage.list(resource, namespace, where: isSelected)
        return ["metadata": ["resourceVersion": version], "items": .array(items)]
      }
      if request.method == "PATCH", request.headers["content-type"]?.contains("apply") == true {
        return try storage.apply(body, as: query["fieldManager"] ?? "", in: resource, namespace, rest[1])
      }
      let old = try storage.get(resource, namespace, rest[1])
      let below = rest.count > 2 ? rest[2] : nil
      switch request.method {
      case "PATCH": return try storage.update(old, to: old.merged(body), in: resource, below: below)
      case "PUT": return try storage.update(old, to: body, in: resource, below: below)
      case "DELETE": return try storage.delete(old, in: resource, body.preconditions)
      default: return old
      }
    }
    if request.method != "GET" {
      shared.notice.withLock { $0 }()
      shared.news.tell()
    }
    return .json(answer)
  }

  private static func notFound(_ path: String) -> APIStorage.Refusal {
    APIStorage.Refusal(code: 404, reason: "NotFound", message: "there is no \(path)")
  }

  private static func watch(
    _ resource: APIStorage.Resource, from start: Int, _ shared: Shared,
    where isSelected: @escaping @Sendable (JSON) -> Bool
  ) -> TestServer.Answer {
    TestServer.Answer(stream: { send in
      var last = start
      while !shared.isDown.withLock({ $0 }) {
        let seen = shared.news.count
        let (isTooOld, events, version) = shared.storage.withLock { storage in
          (last < storage.oldest, storage.events.reversed().prefix { $0.version > last }.reversed(), storage.version)
        }
        if isTooOld {
          let status: JSON = ["kind": "Status", "code": 410, "reason": "Expired", "message": "too old"]
          return send((["type": "ERROR", "object": status] as JSON).text + "\n")
        }
        for event in events where event.resource == resource.key && isSelected(event.object) {
          guard send((["type": .string(event.type), "object": event.object] as JSON).text + "\n") else { return false }
        }
        last = version
        guard !shared.news.wait(after: seen, seconds: 5) else { continue }
        // Shows whether somebody still listens.
        let bookmark: JSON = [
          "apiVersion": .string(resource.apiVersion), "kind": .string(resource.kind),
          "metadata": ["resourceVersion": .string(String(last))],
        ]
        guard send((["type": "BOOKMARK", "object": bookmark] as JSON).text + "\n") else { return false }
      }
      return false
    })
  }
}

extension APIStorage.Resource {
  fileprivate var entry: JSON { ["name": .string(name), "kind": .string(kind), "namespaced": .bool(isNamespaced)] }
}

extension TestServer.Answer {
  fileprivate static var lost: Self {
    var answer = Self()
    answer.isLost = true
    return answer
  }

  static func json(_ json: JSON) -> Self { Self(body: Array(json.text.utf8)) }

  fileprivate static func status(_ refusal: APIStorage.Refusal) -> Self {
    let status: JSON = [
      "kind": "Status", "code": .int(refusal.code), "reason": refusal.reason.isEmpty ? .null : .string(refusal.reason),
      "message": .string(refusal.message),
    ]
    return Self(status: refusal.code, body: Array(status.text.utf8))
  }
}

/// The part of an address after its question mark.
private struct Query {
  private var values: [String: String] = [:]

  init(_ text: String) {
    for pair in text.split(separator: "&") {
      let parts = pair.split(separator: "=", maxSplits: 1).map(String.init)
      values[parts[0]] = parts.count > 1 ? Self.decoded(parts[1]) : ""
    }
  }

  subscript(name: String) -> String? { values[name] }

  static func decoded(_ text: String) -> String {
    var bytes: [UInt8] = []
    var rest = Array(text.utf8)[...]
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "%"), let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
      else {
        bytes.append(byte)
        continue
      }
      bytes.append(value)
      rest = rest.dropFirst(2)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

/// Wakes threads that wait for changes.
private final class News: Sendable {
  nonisolated(unsafe) private let mutex = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
  nonisolated(unsafe) private let condition = UnsafeMutablePointer<pthread_cond_t>.allocate(capacity: 1)
  private let told = Atomic(0)

  init() {
    pthread_mutex_init(mutex, nil)
    pthread_cond_init(condition, nil)
  }

  deinit {
    pthread_cond_destroy(condition)
    pthread_mutex_destroy(mutex)
    condition.deallocate()
    mutex.deallocate()
  }

  var count: Int { told.load(ordering: .acquiring) }

  func tell() {
    pthread_mutex_lock(mutex)
    told.add(1, ordering: .releasing)
    pthread_cond_broadcast(condition)
    pthread_mutex_unlock(mutex)
  }

  /// - Returns: whether there is news.
  func wait(after count: Int, seconds: Int) -> Bool {
    pthread_mutex_lock(mutex)
    defer { pthread_mutex_unlock(mutex) }
    var end = timespec()
    clock_gettime(CLOCK_REALTIME, &end)
    end.tv_sec += seconds
    while self.count == count {
      if pthread_cond_timedwait(condition, mutex, &end) == ETIMEDOUT { return false }
    }
    return true
  }
}
