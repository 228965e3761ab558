import CTLS
import EaselHostPlan
import EaselModel
import FoundationEssentials

/// The certificates, keys and kubeconfig files that kubeadm makes. The site judges their dates.
extension RestartInspection {
  private static let pki = "/etc/kubernetes/pki"
  private static let issued = [
    "ca": ["apiserver", "apiserver-kubelet-client"], "front-proxy-ca": ["front-proxy-client"],
    "etcd/ca": ["apiserver-etcd-client", "etcd/server", "etcd/peer", "etcd/healthcheck-client"],
  ]
  private static let kubeconfigs = ["admin", "controller-manager", "scheduler", "kubelet"].map {
    "/etc/kubernetes/\($0).conf"
  }

  func credentials() async -> [Defect] {
    var found = await pair("sa.pub", "sa.key") + pair("kubelet.crt", "kubelet.key", in: "/var/lib/kubelet/pki")
    for (authority, names) in Self.issued.sorted(by: { $0.key < $1.key }) {
      found += await pair("\(authority).crt", "\(authority).key")
      for name in names { found += await pair("\(name).crt", "\(name).key") + certificate(name, by: authority) }
    }
    for path in Self.kubeconfigs { found += await kubeconfig(path) + endpoint(in: path) }
    return found
  }

  private func pair(_ name: String, _ keyName: String, in folder: String = pki) async -> [Defect] {
    guard let own = text("\(folder)/\(name)"), let key = text("\(folder)/\(keyName)") else { return [] }
    return await judge("\(folder)/\(name)", by: [own, key]) {
      ctls_is_pair(own, key) ? "" : "it does not belong to \(keyName)"
    }
  }

  private func certificate(_ name: String, by authority: String) async -> [Defect] {
    let path = "\(Self.pki)/\(name).crt"
    guard let own = text(path), let key = text("\(Self.pki)/\(name).key"),
      let issuer = text("\(Self.pki)/\(authority).crt")
    else { return [] }
    let names = requiredNames(of: name)
    return await judge(path, by: [own, key, issuer] + names) {
      let intermediates = own.firstRange(of: "-----END CERTIFICATE-----").map { own[$0.upperBound...] } ?? ""
      guard ctls_is_issued(own, key, issuer + intermediates) else { return "\(authority).crt has not signed it" }
      let lacking = names.filter { !ctls_has_name(own, $0) }
      return lacking.isEmpty ? "" : "it is not valid for \(lacking.joined(separator: ", "))"
    }
  }

  /// The names under which clients reach its server.
  private func requiredNames(of certificate: String) -> [String] {
    let api = manifests["kube-apiserver"]
    switch certificate {
    case "apiserver":
      let endpoint = text(Self.kubeconfigs[0]).flatMap(Self.server)
      return [api?.value(of: "advertise-address"), endpoint, "kubernetes.default.svc"].compactMap(\.self)
    case "etcd/server": return ["127.0.0.1"]
    case "etcd/peer":
      return [manifests["etcd"]?.value(of: "initial-advertise-peer-urls").flatMap(Self.hostName)].compactMap(\.self)
    default: return []
    }
  }

  private func kubeconfig(_ path: String) async -> [Defect] {
    guard let whole = text(path), let authority = text("\(Self.pki)/ca.crt") else { return [] }
    return await judge(path, by: [whole, authority]) {
      let config = KubeconfigText(whole)
      let trusted = config["certificate-authority-data"]
      if !trusted.isEmpty, trusted.pemBlocks.isEmpty { return "its certificate authority is malformed" }
      let own = config["client-certificate-data"]
      return own.isEmpty || ctls_is_issued(own, config["client-key-data"], authority)
        ? "" : "its certificate does not belong to its key, or ca.crt has not signed it"
    }
  }

  /// A kubelet keeps its connection, and resolves the name only for the next one.
  private func endpoint(in path: String) async -> [Defect] {
    guard let name = text(path).flatMap(Self.server), IPAddress(name) == nil,
      text("/etc/hosts")?.words.contains(name[...]) != true, !unjudged.contains(name)
    else { return [] }
    let status = await host.output(["/bin/sh", "-c", #"getent hosts -- "$1" >/dev/null; echo $?"#, "easel", name])
    if status == nil { unjudged.append(name) }
    guard status?.words == ["2"] else { return [] }
    return [Defect(.unusable, path, detail: "the host cannot resolve its server's name, \(name)")]
  }

  private static func server(in kubeconfig: String) -> String? {
    let line = kubeconfig.utf8.split(separator: 10).lazy.map { $0.drop { $0 == 32 } }.first {
      $0.starts(with: "server:".utf8)
    }
    return line.flatMap { String(decoding: $0, as: UTF8.self).words.last }.flatMap { hostName(in: String($0)) }
  }

  private static func hostName(in url: String) -> String? {
    guard url.hasPrefix("https://") else { return nil }
    let name = url.dropFirst("https://".count).prefix { !":/[".contains($0) }
    return name.isEmpty ? nil : String(name)
  }
}
