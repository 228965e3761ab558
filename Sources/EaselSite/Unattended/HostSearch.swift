import EaselContent
import EaselFiles
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime

/// Finds hosts that have got another address, by their ssh keys. It logs in only where it is shown a key that was confirmed before.
struct HostSearch {
  /// Of a larger subnet, only the part around the known address is searched.
  private static let shortestPrefix = 22

  let directory: StateDirectory

  /// - Returns: the specs of the hosts that were found and verified, by name.
  func find(_ hosts: [Host]) throws -> [String: Host.Spec] {
    let access = try HostAccess(directory)
    var (scans, found) = ([String: [HostKey]](), [String: Host.Spec]())
    for host in hosts where host.spec.transport == .ssh {
      let options = try sshOptions(of: host)
      let fingerprints = host.spec.hostKey.map { [$0] } ?? knownFingerprints(options)
      // Behind a jump host, its subnet is not the one that this machine reaches under these addresses.
      guard options["proxyjump"] == nil, options["proxycommand"] == nil else { continue }
      let port = options["port"]?.first ?? "22"
      for subnet in Self.subnets(of: host) where found[host.name] == nil {
        let keys = scans["\(subnet) \(port)"] ?? scan(subnet, port: port)
        scans["\(subnet) \(port)"] = keys
        for key in keys where fingerprints.contains(key.fingerprint) && found[host.name] == nil {
          var moved = host
          moved.spec.address = String(key.line.trimmingPrefix("[").prefix { $0 != " " && $0 != "]" })
          guard moved.spec.address != host.spec.address else { continue }
          // What ssh's configuration had for the old name does not apply to the new address.
          (moved.spec.sshHost, moved.spec.user, moved.spec.port) = (
            nil, options["user"]?.first, port == "22" ? host.spec.port : Int(port)
          )
          // Under the address, the key would also be accepted for a host that had that address before.
          var pinned = key
          (moved.spec.hostKeyAlias, pinned.line) = (
            "easel-\(host.uid)", "easel-\(host.uid)" + key.line.drop { $0 != " " }
          )
          try HostKeyScan(access.connection.settings).trust([pinned])
          if isVerified(moved, access) { found[host.name] = moved.spec }
        }
      }
    }
    return found
  }

  /// A clone has the same ssh key, but other network cards.
  private func isVerified(_ host: Host, _ access: HostAccess) -> Bool {
    guard let known = host.status.inventory, let observed = try? blocking({ try await access.inventory(of: host) }),
      let card = observed.interfaces.first(where: {
        $0.addresses.contains { $0.hasPrefix("\(host.spec.address)/") && !$0.hasSuffix("/32") }
      })
    else { return false }
    return observed.machineID == known.machineID
      && known.interfaces.contains { $0.hardwareAddress == card.hardwareAddress }
  }

  /// Its own, and that of this machine in case the router was replaced. Public networks are never searched.
  private static func subnets(of host: Host) -> [CIDR] {
    let local = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10"].compactMap { CIDR($0) }
    let known =
      [(host.spec.address, host.subnet?.length ?? 24)]
      + ThisMachine.interfaceAddresses().prefix(1).map { ($0.address, $0.prefixLength) }
    return known.compactMap { address, length in
      IPAddress(address).map { CIDR(containing: $0, length: max(length, shortestPrefix)) }
    }
    .filter { subnet in local.contains { $0.contains(subnet) } }
  }

  /// ssh-keyscan fails if it finds no key.
  private func scan(_ subnet: CIDR, port: String) -> [HostKey] {
    let addresses = (0..<subnet.subnetCount(length: 32)).dropFirst().dropLast().compactMap(subnet.address).map {
      "\($0)\n"
    }
    return keys(
      printedBy: ["ssh-keyscan", "-T", "4", "-t", "ed25519,ecdsa,rsa", "-p", port, "-f", "-"], input: addresses.joined()
    )
  }

  private func sshOptions(of host: Host) throws -> [String: [String]] {
    let target = SSHTarget(host)
    let lines = try Program.run(["ssh", "-G"] + target.selection + ["--", target.destination], timeoutSeconds: 30)
      .split(separator: "\n")
    return Dictionary(
      lines.map { $0.split(separator: " ").map(String.init) }.map { ($0.first ?? "", Array($0.dropFirst())) }
    ) { first, _ in first }
  }

  /// For a host whose key was in a known_hosts file when it was added.
  private func knownFingerprints(_ options: [String: [String]]) -> [String] {
    let (host, port) = (options["hostname"]?.first ?? "", options["port"]?.first ?? "22")
    let name = options["hostkeyalias"]?.first ?? (port == "22" ? host : "[\(host)]:\(port)")
    let files =
      [SSHSettings.knownHosts(inState: directory.path)] + (options["userknownhostsfile"] ?? [])
      + (options["globalknownhostsfile"] ?? [])
    return files.flatMap { keys(printedBy: ["ssh-keygen", "-F", name, "-f", $0]) }.map(\.fingerprint)
  }

  private func keys(printedBy command: [String], input: String? = nil) -> [HostKey] {
    ((try? Program.run(command, input: input, timeoutSeconds: 300)) ?? "").split(separator: "\n").compactMap {
      HostKey(knownHostsLine: String($0))
    }
  }
}
