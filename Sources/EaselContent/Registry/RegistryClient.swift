internal import EaselModel
internal import FoundationEssentials
internal import Synchronization

/// Reads and writes manifests and blobs with the OCI distribution protocol, and logs in if required.
final class RegistryClient: Sendable {
  private let http: HTTPClient
  private let logins: RegistryLogins
  /// The `Authorization` header of each repository, by address.
  private let authorizations = Mutex<[String: String]>([:])

  init(http: HTTPClient, logins: RegistryLogins) { (self.http, self.logins) = (http, logins) }

  private static let manifestTypes = [
    "application/vnd.oci.image.index.v1+json", "application/vnd.docker.distribution.manifest.list.v2+json",
    "application/vnd.oci.image.manifest.v1+json", "application/vnd.docker.distribution.manifest.v2+json",
  ]

  /// - Parameters:
  ///   - repository: its address, such as `https://registry.k8s.io/coredns/coredns`.
  ///   - part: `manifests/TAG`, `manifests/DIGEST` or `blobs/DIGEST`.
  func get(
    _ repository: String, _ part: String, offset: Int64 = 0, sink: @escaping (UnsafeRawBufferPointer) throws -> Void
  ) throws -> HTTPClient.Response {
    let request = HTTPClient.Request(
      url: part, headers: ["Accept: " + Self.manifestTypes.joined(separator: ", ")], offset: offset)
    return try send(request, to: repository, accepting: 416, sink: sink)
  }

  func hasBlob(_ digest: String, in repository: String) throws -> Bool {
    try send(HTTPClient.Request(url: "blobs/\(digest)", isHead: true), to: repository, accepting: 404) { _ in }
      .isSuccess
  }

  /// - Parameter part: below the repository, or a location that the registry has named.
  /// - Returns: the location for the next request.
  @discardableResult
  func upload(
    _ method: String, _ repository: String, _ part: String, _ bytes: [UInt8], _ headers: [String] = ["Content-Type:"]
  ) throws -> String? {
    var request = HTTPClient.Request(url: part, headers: headers + ["Expect:"])
    (request.upload, request.takesErrors) = ((method, bytes), true)
    var answer: [UInt8] = []
    do { return try send(request, to: repository, accepting: nil) { answer = Array($0) }.headers["location"] } catch var
      failure as HTTPFailure
    {
      if let message = try? JSON(parsing: answer).errors.array?.first?.message.string {
        failure.reason += ": \(message)"
      }
      throw failure
    }
  }

  private func send(
    _ given: HTTPClient.Request, to repository: String, accepting status: Int?,
    sink: @escaping (UnsafeRawBufferPointer) throws -> Void
  ) throws -> HTTPClient.Response {
    let place = repository.split(separator: "://", maxSplits: 1).last ?? ""
    let host = host(of: repository)
    let scheme = repository.prefix(repository.count - place.count)
    let origin = "\(scheme)\(host == "docker.io" ? "registry-1.docker.io" : host)"
    var request = given
    if !given.url.contains("://") {
      request.url = origin + (given.url.hasPrefix("/") ? "" : "/v2\(place.dropFirst(host.count))/") + given.url
    }
    // An upload can continue on a storage server, which gets no login.
    let isOwn = request.url.hasPrefix(origin + "/")
    var isFirst = isOwn
    while true {
      request.headers = given.headers
      if isOwn, let authorization = authorizations.withLock({ $0[repository] }) {
        request.headers.append("Authorization: " + authorization)
      }
      let response = try http.send(request, sink: sink)
      if response.isSuccess || response.status == status { return response }
      // libcurl gives another server no header of ours, so one that wants a token of its own is asked directly.
      if response.status == 401, let target = response.redirectedTo, !target.hasPrefix(origin + "/"),
        let challenge = response.headers["www-authenticate"],
        let answer = try answer(
          challenge, EaselContent.host(of: target) + place.dropFirst(host.count), isSecure: scheme == "https://")
      {
        (request.url, request.headers) = (target, given.headers + ["Authorization: " + answer])
        let second = try http.send(request, sink: sink)
        guard second.isSuccess || second.status == status else { throw HTTPFailure(url: target, second) }
        return second
      }
      // The token has expired, or there was none yet.
      guard response.status == 401, isFirst, let challenge = response.headers["www-authenticate"],
        let answer = try answer(challenge, String(place), isSecure: scheme == "https://")
      else { throw HTTPFailure(url: request.url, response) }
      authorizations.withLock { $0[repository] = answer }
      isFirst = false
    }
  }

  /// The `Authorization` header for a challenge; nil if there is no login for it.
  private func answer(_ challenge: String, _ place: String, isSecure: Bool) throws -> String? {
    let login = logins.login(place)
    guard challenge.lowercased().hasPrefix("bearer") else { return login.map { "Basic " + $0 } }
    let fields = Self.fields(challenge)
    guard let realm = fields["realm"], !isSecure || realm.hasPrefix("https://") else { return nil }
    let path = place.drop { $0 != "/" }.dropFirst()
    let query = [("service", fields["service"]), ("scope", fields["scope"] ?? "repository:\(path):pull")]
      .compactMap { name, value in value.map { "\(name)=\(Self.escaped($0))" } }
    var request = HTTPClient.Request(url: realm + (realm.contains("?") ? "&" : "?") + query.joined(separator: "&"))
    if let login { request.headers = ["Authorization: Basic " + login] }
    var bytes: [UInt8] = []
    let response = try http.send(request) { if bytes.count < 1 << 20 { bytes += $0 } }
    guard response.isSuccess else { throw HTTPFailure(url: request.url, response) }
    struct Answer: Decodable {
      var token: String?
      /// The field name in OAuth 2.
      var accessToken: String?
      enum CodingKeys: String, CodingKey {
        case token
        case accessToken = "access_token"
      }
    }
    let answer = try? Answer(json: bytes)
    return (answer?.token ?? answer?.accessToken).map { "Bearer " + $0 }
  }

  /// `realm="...",service="..."` of a challenge.
  static func fields(_ challenge: String) -> [String: String] {
    var fields: [String: String] = [:]
    var rest = challenge.drop { $0 != " " }
    while let equals = rest.firstIndex(of: "=") {
      let name = rest[..<equals].drop { $0 == "," || $0 == " " }.lowercased()
      rest = rest[rest.index(after: equals)...]
      let isQuoted = rest.first == "\""
      if isQuoted { rest = rest.dropFirst() }
      let value = rest.prefix { isQuoted ? $0 != "\"" : $0 != "," }
      fields[name] = String(value)
      rest = rest[value.endIndex...].dropFirst()
    }
    return fields
  }

  private static func escaped(_ text: String) -> String {
    text.utf8.reduce(into: "") { result, byte in
      let character = Character(Unicode.Scalar(byte))
      if character.isLetter || character.isNumber || "-._~:/".contains(character) {
        result.append(character)
      } else {
        result += "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: true)
      }
    }
  }
}
