import EaselContent
import EaselModel
import EaselRuntime
import EaselSiteAPI

extension TrustKey: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let key = try Minisign.PublicKey(key)
    let name = name ?? key.id
    try call.changeTrust("trust-key", detail: "\(name): \(key.text)") { trust in
      trust.keys.removeAll { $0.name == name || $0.key == key.text }
      trust.keys.append(TrustList.Key(name: name, key: key.text))
    }
    return "content signed with \(name) is accepted"
  }
}

extension DistrustKey: HandledRequest {
  func handle(_ call: Call) throws -> String {
    try call.changeTrust("distrust-key", detail: name) { trust in
      guard trust.keys.contains(where: { $0.name == name }) else {
        throw EaselError(
          .notFound, .keyNotFound, "there is no trusted key \(name)", advice: "see: \(easel: "content trust list")")
      }
      trust.keys.removeAll { $0.name == name }
    }
    return "\(name) is no longer trusted"
  }
}

extension AllowSources: HandledRequest {
  func handle(_ call: Call) throws -> String {
    try call.changeTrust("allow-source", detail: hosts.joined(separator: ", ")) {
      $0.sources = Set(($0.sources ?? []) + hosts).sorted()
    }
    return ""
  }
}

extension DenySources: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let names = hosts.joined(separator: ", ")
    try call.changeTrust("deny-source", detail: names) { trust in
      if let host = hosts.first(where: { trust.sources?.contains($0) != true }) {
        throw EaselError(
          .notFound, .sourceNotTrusted, "\(host) is not an allowed source",
          advice: "see: \(easel: "content trust list")")
      }
      trust.sources?.removeAll(where: hosts.contains)
    }
    return "no longer allowed: \(names)"
  }
}

extension Call {
  /// The record comes first: no change of trust may stay unrecorded.
  fileprivate func changeTrust(_ verb: String, detail: String, _ change: (inout TrustList) throws -> Void) throws {
    var trust = try TrustList(state: directory.path)
    try change(&trust)
    try audit(verb, detail: detail)
    try trust.write(state: directory.path)
  }
}
