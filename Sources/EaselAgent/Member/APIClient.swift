import CSys
import CTLS
import EaselModel
import Glibc

struct APIError: Error, CustomStringConvertible {
  /// Of the response; 0 if there was none.
  var status = 0
  let description: String

  init(_ description: String, status: Int = 0) { (self.description, self.status) = (description, status) }
}

/// One connection to the API server or the etcd of a control plane. A poll makes about forty requests, and a kubectl for each would cost the host
/// more than its idle control plane.
final class APIClient {
  struct Response {
    let status: Int
    let body: [UInt8]

    var json: JSON { (try? JSON(parsing: body)) ?? .null }

    /// - Throws: `APIError` unless it reports a success.
    @discardableResult func value() throws -> JSON {
      guard (200..<300).contains(status) else {
        throw APIError(json.message.string ?? "status \(status)", status: status)
      }
      return json
    }
  }

  static let adminConfig = "/etc/kubernetes/admin.conf"

  let address: String
  private let port: UInt16
  /// In PEM.
  private let credentials: (authorities: String, certificate: String, key: String)
  private var connection: (socket: Socket, session: OpaquePointer, reader: HTTPReader)?
  /// In milliseconds of the boot clock: no request waits beyond it.
  var deadline = Int64.max
  /// The name that the server's certificate must have, if that is not its address.
  var serverName: String?

  /// - Parameter kubeconfig: its text; nil for the administrator's.
  convenience init(address: String, port: UInt16 = 6443, kubeconfig: String? = nil) {
    let text = KubeconfigText(kubeconfig ?? Files.text(Self.adminConfig) ?? "")
    self.init(
      address: address, port: port, authorities: text["certificate-authority-data"],
      certificate: text["client-certificate-data"], key: text["client-key-data"])
  }

  init(address: String, port: UInt16, authorities: String, certificate: String, key: String) {
    (self.address, self.port) = (address, port)
    credentials = (authorities, certificate, key)
  }

  deinit { disconnect() }

  /// - Parameter isMetadata: whether a list is wanted with only the metadata of its items.
  func request(_ method: String, _ path: String, body: JSON? = nil, isMetadata: Bool = false) throws -> Response {
    let text = body?.text ?? ""
    let accept = "application/json" + (isMetadata ? ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1" : "")
    let type = method == "PATCH" ? "application/merge-patch+json" : "application/json"
    let headers = ["Accept: \(accept)", "Content-Type: \(type)", "Content-Length: \(text.utf8.count)"]
    try send(method, path, headers: headers, body: text)
    let (status, body) = try receive { try $0.response() }
    return Response(status: status, body: body)
  }

  /// Another client of the same server, which makes a connection of its own.
  func copy() -> APIClient {
    let client = APIClient(
      address: address, port: port, authorities: credentials.authorities, certificate: credentials.certificate,
      key: credentials.key)
    client.serverName = serverName
    return client
  }

  /// The first half of a request.
  func send(_ method: String, _ path: String, headers: [String], body: String = "") throws {
    let head = ["\(method) \(path) HTTP/1.1", "Host: \(address):\(port)", "User-Agent: easel-agent"] + headers
    let bytes = Array((head + ["", body]).joined(separator: "\r\n").utf8)
    let milliseconds = Int(min(8000, deadline - csys_boot_milliseconds()))
    guard milliseconds > 0 else { throw APIError("the API server responds too slowly") }
    let open = try connection ?? connect(milliseconds)
    connection = open
    open.socket.setTimeout(milliseconds: milliseconds)
    guard ctls_write(open.session, bytes, Int32(bytes.count)) else {
      disconnect()
      throw APIError("the API server closed the connection")
    }
  }

  /// The second half.
  ///
  /// - Parameter milliseconds: how long the server may be silent; nil for the time limit of the request.
  func receive<Value>(milliseconds: Int? = nil, _ read: (inout HTTPReader) throws -> Value) throws -> Value {
    guard var open = connection else { throw APIError("the API server closed the connection") }
    if let milliseconds { open.socket.setTimeout(milliseconds: milliseconds) }
    do {
      let value = try read(&open.reader)
      connection = open
      return value
    } catch {
      disconnect()
      throw error
    }
  }

  /// Nil if it does not exist.
  func get(_ path: String) throws -> JSON? {
    let response = try request("GET", path)
    return response.status == 404 ? nil : try response.value()
  }

  func list(_ path: String, isMetadata: Bool = false) throws -> [JSON] {
    try request("GET", path, isMetadata: isMetadata).value().items.array ?? []
  }

  private func connect(_ milliseconds: Int) throws -> (socket: Socket, session: OpaquePointer, reader: HTTPReader) {
    let socket = try Socket(to: address, port: port, timeoutMilliseconds: milliseconds)
    var reason: UnsafePointer<CChar>?
    guard
      let session = ctls_open(
        socket.fd, serverName ?? address, credentials.authorities, credentials.certificate, credentials.key, &reason)
    else { throw APIError("TLS with \(address):\(port): \(reason.map { String(cString: $0) } ?? "no response")") }
    let reader = HTTPReader {
      var isLate = false
      let bytes = [UInt8](unsafeUninitializedCapacity: 16_384) { buffer, count in
        errno = 0
        count = buffer.baseAddress.map { max(0, Int(ctls_read(session, $0, 16_384))) } ?? 0
        isLate = errno == EAGAIN
      }
      guard !bytes.isEmpty else {
        throw APIError(isLate ? "the API server did not respond in time" : "the API server closed the connection")
      }
      return bytes
    }
    return (socket, session, reader)
  }

  private func disconnect() {
    if let connection { ctls_close(connection.session) }
    connection = nil
  }
}

extension JSON {
  /// A condition of an object's status; null if it has none.
  func condition(_ type: String) -> JSON { self.status.conditions.array?.first { $0.type.string == type } ?? .null }

  /// Its text; empty for other values.
  var orEmpty: String { string ?? "" }

  /// Of an object: its name, after its namespace if it has one.
  var qualifiedName: String {
    [self.metadata.namespace.string, self.metadata.name.string].compactMap(\.self).joined(separator: "/")
  }
}
