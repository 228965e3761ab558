import EaselContent
import EaselEngine
import EaselFiles
import EaselModel

/// Delivers notices to one receiver, for a site or for headquarters. It blocks, and its errors do not contain the URL.
package struct NoticeSender {
  private static let timeoutSeconds = 20

  private let kind: Receiver.Kind
  private let address: String
  private let origin: Notice.Origin
  private let client = HTTPClient(limits: .init(connectSeconds: timeoutSeconds, stallSeconds: timeoutSeconds))

  init(_ receiver: Receiver, of origin: Notice.Origin) {
    kind = receiver.kind
    address = receiver.address.text
    self.origin = origin
  }

  package init(_ receiver: Receiver, of site: SiteSnapshot, store: any SiteStore) throws {
    guard
      let address = try receiver.isMasked
        ? store.read({ try $0.secret(receiver.secretName(in: site.site)) }) : receiver.address
    else {
      throw EaselError(.failed, .secretsLost, "its URL is no longer in the store")
    }
    self.init(receiver.unmasked(address), of: Notice.Origin(site))
  }

  /// - Parameter delivered: counts those that were accepted before an error.
  package func send(_ notices: [Notice], delivered: inout Int) throws {
    if kind == .alertmanager { return try sendToAlertmanager(notices, delivered: &delivered) }
    for notice in notices {
      let body = notice.json(of: notice.origin ?? origin, now: .wallClock())
      if kind == .program {
        try Program.run([address], input: body.text + "\n", timeoutSeconds: Double(Self.timeoutSeconds))
      } else {
        try post(body, to: address)
      }
      delivered += 1
    }
  }

  /// Alertmanager ends an alert at a time by its own clock. So that is asked first, with a filter that matches nothing.
  private func sendToAlertmanager(_ notices: [Notice], delivered: inout Int) throws {
    guard !notices.isEmpty else { return }
    let path = "/api/v2/alerts"
    let url = address.contains(path) ? address : String(address.dropLast(address.hasSuffix("/") ? 1 : 0)) + path
    let query = (url.contains("?") ? "&" : "?") + "filter=" + "alertname=\"EaselClock\"".percentEncoded
    let date = try send(HTTPClient.Request(url: url + query)).headers["date"].flatMap(Timestamp.init(httpDate:))
    let difference = date?.seconds(since: .wallClock()) ?? 0
    let offset = abs(difference) < 30 ? 0 : difference
    let alerts = notices.map { $0.alertmanagerJSON(of: $0.origin ?? origin, now: .wallClock(), offset: offset) }
    try post(.array(alerts), to: url)
    delivered += notices.count
  }

  private func send(_ request: HTTPClient.Request) throws -> HTTPClient.Response {
    do { return try client.send(request) } catch let failure as HTTPFailure {
      throw EaselError(.failed, .notDelivered, SecretFilter.ofProgram(failure.reason))
    }
  }

  private func post(_ body: JSON, to url: String) throws {
    var request = HTTPClient.Request(url: url)
    request.body = body.text
    request.headers = ["Content-Type: application/json"]
    let response = try send(request)
    // A redirect turns a POST into a GET, and a login portal answers that with success.
    guard !response.isRedirected else { throw EaselError(.failed, .notDelivered, "it redirects to another URL") }
    guard response.isSuccess else {
      throw EaselError(.failed, .notDelivered, "it responds with status \(response.status)")
    }
  }
}

extension Timestamp {
  /// `Sun, 06 Nov 1994 08:49:37 GMT`, by RFC 9110.
  init?(httpDate text: String) {
    let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
    let words = text.split(separator: " ")
    guard words.count == 6, let index = months.firstIndex(of: String(words[2])) else { return nil }
    self.init("\(words[3])-\(index < 9 ? "0" : "")\(index + 1)-\(words[1])T\(words[4])Z")
  }
}
