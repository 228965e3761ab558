import EaselAppliance
import EaselContent
import EaselEngine
import EaselModel

/// Delivers notices to one receiver. It blocks, and its errors do not contain the URL.
struct NoticeSender {
  private static let timeoutSeconds = 20

  private let receiver: Receiver
  private let site: Site
  private let address: String

  init(_ receiver: Receiver, site: Site, store: any SiteStore) throws {
    (self.receiver, self.site) = (receiver, site)
    guard
      let address = try receiver.isMasked
        ? store.read({ try $0.secret(receiver.secretName(in: site)) })?.text : receiver.address
    else {
      throw EaselError(.failed, .secretsLost, "its URL is no longer in the store")
    }
    self.address = address
  }

  /// - Parameter delivered: counts those that were accepted before an error.
  func send(_ notices: [Notice], delivered: inout Int) throws {
    let client = HTTPClient(limits: .init(connectSeconds: Self.timeoutSeconds, stallSeconds: Self.timeoutSeconds))
    for notice in notices {
      switch receiver.kind {
      case .program:
        try Program.run(
          [address], input: notice.json(of: site, now: .wallClock()).text + "\n",
          timeoutSeconds: Double(Self.timeoutSeconds))
      case .webhook: try post(notice.json(of: site, now: .wallClock()), to: address, client)
      case .alertmanager:
        let (base, path) = (address.hasSuffix("/") ? String(address.dropLast()) : address, "/api/v2/alerts")
        try post(
          [notice.alertmanagerJSON(of: site, now: .wallClock())], to: base.contains(path) ? base : base + path, client)
      }
      delivered += 1
    }
  }

  private func post(_ body: JSON, to url: String, _ client: HTTPClient) throws {
    var request = HTTPClient.Request(url: url)
    (request.body, request.headers) = (body.text, ["Content-Type: application/json"])
    let response: HTTPClient.Response
    do { response = try client.send(request) } catch let failure as HTTPFailure {
      throw EaselError(.failed, .notDelivered, failure.reason)
    }
    // A redirect turns a POST into a GET, and a login portal answers that with success.
    guard response.redirectedTo == nil else { throw EaselError(.failed, .notDelivered, "it redirects to another URL") }
    guard response.isSuccess else {
      throw EaselError(.failed, .notDelivered, "it responds with status \(response.status)")
    }
  }
}
