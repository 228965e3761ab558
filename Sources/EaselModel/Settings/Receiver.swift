/// Who gets notifications: a webhook, an Alertmanager or a program. A login, path or query of its URL can be a token, and is not printed.
package struct Receiver: TextCodable, Sendable, Hashable, CustomReflectable {
  package enum Kind: Sendable { case webhook, alertmanager, program }

  package static let expectedText = "a URL, alertmanager+URL or the absolute path of a program"
  package static let mayContainSecret = true
  private static let alertmanagerPrefix = "alertmanager+"
  private static let maskPrefix = "/hidden-"

  private let text: String

  package init?(_ text: String) {
    self.text = text
    let isURL =
      ["http://", "https://"].contains(where: address.text.hasPrefix) && WebAddress.isHost(host) && !text.contains(" ")
    guard !text.unicodeScalars.contains(where: \.drivesTerminals), kind == .program || isURL else { return nil }
  }

  package func encode(to encoder: any Encoder) throws { try text.encode(to: encoder) }

  package var description: String { hasSecret ? origin + "/..." : text }
  package var inputProblem: String? {
    hasSecret && text == description ? "\(text) is how Easel shows an address without its token; give all of it" : nil
  }
  package var customMirror: Mirror { Mirror(self, children: [:]) }

  package var kind: Kind {
    text.hasPrefix("/") ? .program : text.hasPrefix(Self.alertmanagerPrefix) ? .alertmanager : .webhook
  }
  /// The URL or the path.
  package var address: Secret { Secret(String(text.trimmingPrefix(Self.alertmanagerPrefix))) }

  private var host: String {
    String(text.drop { $0 != "/" }.dropFirst(2).prefix { !"/?#".contains($0) }.split(separator: "@").last ?? "")
  }
  private var origin: String { "\(text.prefix { $0 != "/" })//\(host)" }

  /// Whether it has a part that a site stores as a secret.
  package var hasSecret: Bool { kind != .program && !isMasked && text != origin && text != origin + "/" }
  /// Whether the whole URL is among the site's secrets.
  package var isMasked: Bool { kind != .program && text.dropLast(8) == origin + Self.maskPrefix }
  package func secretName(in site: Site) -> String { ObjectReference(site).secret("receiver.\(text.suffix(8))") }

  /// The form that a site's spec has: a digest stands for the secret part.
  package func masked(in site: Site) -> Receiver {
    guard hasSecret else { return self }
    return Receiver(origin + Self.maskPrefix + String(site.uid.derived(text).text.suffix(8))) ?? self
  }

  /// A masked one with its address.
  package func unmasked(_ address: Secret) -> Receiver {
    Receiver((kind == .alertmanager ? Self.alertmanagerPrefix : "") + address.text) ?? self
  }
}
