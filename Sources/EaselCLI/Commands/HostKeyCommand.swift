import EaselModel
import EaselSiteAPI

private let hostName = ArgumentDefinition(
  name: "NAME", help: "The host's name", completes: .hosts, field: FormField("Host", example: "node1"))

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
      options: [yesOption]
    ) { try setSiteKey(on: true, $0) },
    CommandDefinition(
      name: "revoke", summary: "Remove the site's key from a host", arguments: [hostName],
      options: [yesOption]
    ) { try setSiteKey(on: false, $0) },
    CommandDefinition(
      name: "show", summary: "Print the site's public key and the hosts that have it", formats: OutputFormat.structures
    ) { invocation in
      let snapshot = try invocation.snapshot
      let key = try invocation.site.send(GetSiteKey())
      let hosts = snapshot.hosts.filter { $0.spec.siteKey == true }.map(\.name)
      if invocation.format.isStructured {
        return try printValue(
          KeyOfSite(fingerprint: key.first, publicKey: key.last, hosts: hosts), format: invocation.format)
      }
      guard !key.isEmpty else {
        return Terminal.out("this site has no key yet; create one with: easel host key install HOST")
      }
      Terminal.out(
        "\(key.joined(separator: "\n"))\non \(hosts.isEmpty ? "no host" : hosts.joined(separator: ", "))")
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

private func setSiteKey(on: Bool, _ invocation: Invocation) throws {
  let host = try invocation.named(Host.self)
  guard host.spec.transport == .ssh else {
    throw EaselError(.refused, .notOverSSH, "\(host.name) is not reached over ssh, so it needs no key")
  }
  if !invocation.has("yes") {
    guard Terminal.canAsk else {
      throw EaselError(.usage, .notConfirmed, "there is no terminal to ask for confirmation", advice: "give --yes")
    }
    let question =
      on
      ? siteKeyQuestion([host.name], user: host.spec.user)
      : "Remove this site's key from \(host.name)? Operations will then wait for you when you have logged out. [y/N] "
    guard isYes(Terminal.ask(question)) else {
      throw EaselError(.interrupted, .notConfirmed, "not confirmed; nothing was changed")
    }
  }
  Terminal.out(try invocation.site.send(SetSiteKey(host: host.name, on: on)))
}
