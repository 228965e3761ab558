import CTLS
import EaselHostPlan
import FoundationEssentials

/// Tells a renewed certificate from a damaged one: kubelets rotate their own, and people run `kubeadm certs renew`.
struct Credentials {
  let host: HostReader
  /// The content of a file in the baseline.
  let recorded: (String) -> [UInt8]?

  /// The files that hold a certificate of one of the cluster's authorities with its key, and for the same names as before.
  func renewed(among paths: [String]) -> Set<String> { Set(paths.filter(isRenewed)) }

  private func isRenewed(_ path: String) -> Bool {
    guard let text = current(path), text != former(path) else { return false }
    if path.hasSuffix(".pem") { return isIssued(text, key: text) }
    if path.hasSuffix(".conf") {
      let (old, new) = (KubeconfigText(former(path)), KubeconfigText(text))
      return old.withoutCredentials == new.withoutCredentials
        && isIssued(new["client-certificate-data"], key: new["client-key-data"])
        && ctls_has_same_names(new["client-certificate-data"], old["client-certificate-data"])
    }
    guard path.hasSuffix(".crt") || path.hasSuffix(".key") else { return false }
    let name = path.dropLast(4)
    guard let certificate = current(name + ".crt"), let key = current(name + ".key") else { return false }
    // A kubelet signs its serving certificate with an authority of its own, which follows it in the file.
    if name.hasSuffix("/kubelet") { return isIssued(certificate, key: key, orBy: certificate) }
    return isIssued(certificate, key: key) && ctls_has_same_names(certificate, former(name + ".crt"))
  }

  private func isIssued(_ certificate: String, key: String, orBy other: String = "") -> Bool {
    ctls_is_issued(certificate, key, MemberDeclaration.authorities.map { former($0 + ".crt") }.joined() + other)
  }

  private func current(_ path: String) -> String? { host.content(path).map { String(decoding: $0, as: UTF8.self) } }
  private func former(_ path: String) -> String { String(decoding: recorded(path) ?? [], as: UTF8.self) }
}

/// A kubeconfig as kubeadm writes it: one cluster, one user, and each field on a line of its own.
struct KubeconfigText {
  private let lines: [Substring]

  init(_ text: String) { lines = text.split(whereSeparator: \.isNewline).map { $0.drop { $0 == " " } } }

  /// The decoded value of a field in base64; empty if there is none.
  subscript(field: String) -> String {
    let value = lines.first { $0.hasPrefix("\(field): ") }?.dropFirst(field.count + 2) ?? ""
    return String(decoding: Data(base64Encoded: String(value)) ?? Data(), as: UTF8.self)
  }

  var withoutCredentials: [Substring] { lines.filter { !$0.hasPrefix("client-") } }
}
