import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension SurveyCluster {
  /// How to log in to a host that the site does not know.
  ///
  /// - Parameter address: empty for a name that ssh knows.
  func spec(of name: String, at address: String) -> Host.Spec {
    var spec = HostAddress(name: name, address: address, user: users[name] ?? user, port: port).spec
    if !address.isEmpty, IPAddress(address) == nil { (spec.address, spec.sshHost) = ("", address) }
    spec.sshConfig = sshConfig
    return spec
  }
}

extension Call {
  /// Confirms a new host's key, and logs in to find its address, and whether it needs sudo.
  func reach(_ candidate: Host, for request: SurveyCluster) throws -> Host {
    var host = candidate
    host.spec.hostKey = request.hostKeys[host.name]
    if host.spec.hostKey == nil, case let given = [request.hostKey].compactMap(\.self) + (request.fingerprints ?? []),
      !given.isEmpty
    {
      let presented = try withHosts { try await $0.keys(of: candidate) }.map(\.fingerprint)
      // A single one is meant for the host that is read from.
      host.spec.hostKey = presented.first(where: given.contains) ?? (request.via.contains(host.name) ? given[0] : nil)
    }
    host.spec.hostKey = try verifyKey(of: host)
    let login = try withHosts { [host] in try await $0.login(to: host) }
    if host.spec.address.isEmpty { host.spec.address = login.address }
    host.spec.privilege = login.user == "root" ? .root : .sudo
    return host
  }
}

/// Finds the host of each node of a cluster that Easel did not create.
struct NodeAccess {
  let request: SurveyCluster
  let site: SiteSnapshot
  let call: Call
  let via: Host
  let found: FoundCluster

  /// - Returns: the hosts and why the others cannot be reached, by the names of their nodes.
  /// - Throws: for keys that nobody has confirmed, or that differ.
  func hosts() throws -> (hosts: [String: Host], reasons: [String: String]) {
    var (hosts, reasons, refusals) = ([String: Host](), [String: String](), [EaselError]())
    let names = found.nodes.flatMap { [$0.name, hostName(of: $0)] } + request.via
    let given = Array(request.addresses.keys) + request.users.keys + request.hostKeys.keys
    if let unknown = given.sorted().first(where: { !names.contains($0) }) {
      throw EaselError(
        .usage, .unknownHost, "the cluster has no node \"\(unknown)\"",
        advice: "there are: \(abridged(found.nodes.map(\.name), limit: 12))")
    }
    for node in found.nodes.sorted(by: { NaturalOrder.precedes($0.name, $1.name) }) {
      if let problem = problem(of: node) {
        reasons[node.name] = problem
        continue
      }
      do {
        hosts[node.name] = try host(of: node)
      } catch var error as EaselError {
        guard error.is(.hostKeyUnknown, .hostKeyDiffers, .hostKeyChanged) else {
          reasons[node.name] = error.message
          continue
        }
        // The user has rejected it.
        if error.advice.isEmpty { throw error }
        if error.is(.hostKeyUnknown) {
          error.remedy = "compare it on the host, then add: --host-key \(node.name)=SHA256:..."
        }
        refusals.append(error)
      }
    }
    if let all = EaselError.all(refusals) { throw all }
    return (hosts, reasons)
  }

  private func problem(of node: FoundCluster.Node) -> String? {
    if node.operatingSystem != "linux" { return "it does not run Linux" }
    if node.address.isEmpty { return "it has no IPv4 address" }
    guard !node.isControlPlane || found.nodes.count(where: { $0.isControlPlane && $0.address == node.address }) > 1,
      let twin = found.nodes.first(where: { $0.address == node.address && $0.name != node.name })
    else { return nil }
    return "node \(twin.name) has the same address, \(node.address)"
  }

  private func hostName(of node: FoundCluster.Node) -> String {
    node.name.count <= 63 ? node.name : String(node.name.prefix { $0 != "." }.prefix(63))
  }

  private func host(of node: FoundCluster.Node) throws -> Host {
    let name = hostName(of: node)
    if let known = site.hosts.first(where: { $0.spec.address == node.address }) { return known }
    var host = Host(candidate: name, spec: via.spec)
    if found.ownAddresses.contains(node.address) {
      if site.hosts.first(via.uid) != nil {
        throw EaselError(
          .refused, .hostChange, "the site has it as \(via.name) at \(via.spec.address), and not at \(node.address)")
      }
    } else {
      let destination = request.addresses[node.name] ?? request.addresses[name] ?? request.viaAddresses[name]
      host.spec = request.spec(of: name, at: try destination ?? (isKnownToSSH(name) ? "" : node.address))
      host = try call.reach(host, for: request)
      try call.withHosts { [host] in try await $0.requireRoot(on: host, at: node.address) }
    }
    if host.spec.transport == .ssh, host.spec.address != node.address {
      host.spec.sshHost = host.spec.sshHost ?? host.spec.address
    }
    host.spec.address = node.address
    host.spec.siteKey = request.siteKey == true && host.spec.transport == .ssh ? true : nil
    host.metadata.uid = .fresh()
    return host
  }

  /// Whether the user's configuration for ssh has an entry of that name.
  private func isKnownToSSH(_ name: String) throws -> Bool {
    let target = SSHTarget(Host(candidate: name, spec: request.spec(of: name, at: "")))
    return try call.withHosts { await target.configuredHostName($0.connection.settings) ?? name != name }
  }
}
