/// Who gets notifications: a webhook, an Alertmanager or a program.
package struct Receiver: TextCodable, Sendable, Hashable {
  package enum Kind: Sendable { case webhook, alertmanager, program }

  package static let expectedText = "a URL, alertmanager+URL or the absolute path of a program"
  private static let alertmanagerPrefix = "alertmanager+"
  private static let maskPrefix = "/hidden-"

  package let description: String

  package init?(_ text: String) {
    description = text
    let isURL =
      ["http://", "https://"].contains(where: address.hasPrefix) && WebAddress.isHost(host) && !text.contains(" ")
    guard !text.unicodeScalars.contains(where: \.drivesTerminals), kind == .program || isURL else { return nil }
  }

  package var kind: Kind {
    description.hasPrefix("/") ? .program : description.hasPrefix(Self.alertmanagerPrefix) ? .alertmanager : .webhook
  }
  /// The URL or the path.
  package var address: String { String(description.trimmingPrefix(Self.alertmanagerPrefix)) }

  private var host: String {
    String(description.drop { $0 != "/" }.dropFirst(2).prefix { !"/?#".contains($0) }.split(separator: "@").last ?? "")
  }
  private var origin: String { "\(description.prefix { $0 != "/" })//\(host)" }

  /// Whether the whole URL is among the site's secrets.
  package var isMasked: Bool { kind != .program && description.dropLast(8) == origin + Self.maskPrefix }
  package func secretName(in site: Site) -> String { ObjectReference(site).secret("receiver.\(description.suffix(8))") }

  /// The form that a site's spec has. A login, path or query can be a token, so a digest stands for them.
  package func masked(in site: Site) -> Receiver {
    guard kind != .program, !isMasked, description != origin, description != origin + "/" else { return self }
    return Receiver(origin + Self.maskPrefix + site.uid.derived(description).text.suffix(8)) ?? self
  }
}
