import EaselSite
import EaselModel
import EaselRuntime

private let hostName = ArgumentDefinition(name: "NAME", help: "The host's name", completes: .hosts)

/// The site's own key on hosts: offered, never put there silently.
let hostKeyCommand = CommandDefinition(
  name: "key", summary: "Manage the site's own ssh key on hosts",
  discussion:
    "The private key stays in the state directory. With it, operations continue when you have logged out and your ssh agent\n"
    + "is gone. On the host it can only start easel-agent, but the agent runs as root what the site sends: protect the key like\n"
    + "root's own key.",
  subcommands: [
    CommandDefinition(
      name: "install", summary: "Install the site's key on a host", arguments: [hostName],
      options: [.flag("yes", "Do not ask for confirmation", short: "y")]
    ) { try installSiteKey($0) },
    CommandDefinition(
      name: "revoke", summary: "Remove the site's key from a host", arguments: [hostName],
      options: [.flag("yes", "Do not ask for confirmation", short: "y")]
    ) { try revokeSiteKey($0) },
    CommandDefinition(
      name: "show", summary: "Print the site's public key and the hosts that have it", formats: OutputFormat.structures
    ) { invocation in
      let snapshot = try SiteOpening.open(invocation, startsEngine: false).snapshot()
      let found = try hostService(invocation).siteKey()
      let hosts = snapshot.hosts.filter { $0.spec.siteKey == true }.map(\.name)
      let format = OutputFormat(invocation)
      if format.isStructured {
        return try printValue(
          KeyOfSite(fingerprint: found?.fingerprint, publicKey: found?.publicKey, hosts: hosts), format: format)
      }
      guard let key = found else {
        return Terminal.out("this site has no key yet; create one with: easel host key install HOST")
      }
      Terminal.out(
        "\(key.fingerprint)\n\(key.publicKey)\non \(hosts.isEmpty ? "no host" : hosts.joined(separator: ", "))")
    },
  ])

private struct KeyOfSite: Encodable {
  var kind = "SiteKey"
  /// Absent while the site has none.
  var fingerprint: String?
  var publicKey: String?
  var hosts: [String]
}

/// What is asked before a key goes to a host.
func siteKeyQuestion(_ names: [String], user: String?) -> String {
  """
  Install this site's key on \(names.joined(separator: ", ")), for \(user ?? "the login user")? It can only start easel-agent, which runs as root what this site sends.
  With it, operations continue after you log out; without it, they wait for you. To remove it: easel host key revoke \(names.count == 1 ? names[0] : "HOST") [y/N] 
  """
}

func isYes(_ answer: String?) -> Bool { ["y", "yes"].contains(answer?.lowercased() ?? "") }

private func sshHost(_ invocation: Invocation) throws -> (LocalSite, Host) {
  let gate = try SiteOpening.open(invocation, startsEngine: false)
  let host = try host(named: invocation.arguments[0], in: gate.snapshot())
  guard host.spec.transport == .ssh else {
    throw EaselError(.refused, .notOverSSH, "\(host.name) is not reached over ssh, so it needs no key")
  }
  return (gate, host)
}

private func confirm(_ question: String, _ invocation: Invocation) throws {
  if invocation.has("yes") { return }
  guard Terminal.canAsk else {
    throw EaselError(
      .usage, .notConfirmed, "there is no terminal to ask for confirmation", advice: "give --yes")
  }
  guard isYes(Terminal.ask(question)) else {
    throw EaselError(.interrupted, .notConfirmed, "not confirmed; nothing was changed")
  }
}

private func installSiteKey(_ invocation: Invocation) throws {
  let (gate, host) = try sshHost(invocation)
  try confirm(siteKeyQuestion([host.name], user: host.spec.user), invocation)
  let fingerprint = try hostService(invocation).installSiteKey(on: host, in: gate, as: .current())
  Terminal.out("installed the site's key \(fingerprint) on \(host.name)")
}

private func revokeSiteKey(_ invocation: Invocation) throws {
  let (gate, host) = try sshHost(invocation)
  try confirm(
    "Remove this site's key from \(host.name)? Operations will then wait for you when you have logged out. [y/N] ",
    invocation)
  try hostService(invocation).revokeSiteKey(on: host, in: gate, as: .current())
  Terminal.out("removed the site's key from \(host.name)")
}
