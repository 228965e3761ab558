import EaselModel
import EaselSiteAPI

let hostSetCommand = CommandDefinition(
  name: "set", summary: "Give hosts the addresses that they have now, and configure their cluster for them",
  discussion:
    "Change the address on the host first. After a site has moved, give all members at once or one after another; the cluster\n"
    + "follows when all its control planes are known:\n\n"
    + "  easel host set lab1 lab2 lab3 --address 10.1.0.21,10.1.0.22,10.1.0.23",
  arguments: [
    ArgumentDefinition(
      name: "NAME", help: "The hosts' names", repeats: true, completes: .hosts,
      field: FormField("Hosts", example: "node1"))
  ],
  options: [
    .value(
      "address", "IP", "The new address of each host, in the same order", repeats: true,
      field: FormField("New addresses", example: "10.1.0.21", isRequired: true)),
    .value(
      "ssh-host", "HOST",
      "The name for ssh of each host (default: its present one if that still works, else the address)", repeats: true,
      field: FormField("Name for SSH", example: "node1.example.com")),
    .value(
      "host-key", "SHA256:...", "The key of each host, if it is not known under the new address", repeats: true,
      field: FormField("Host key", example: "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8")),
  ] + changeOptions,
  formats: OutputFormat.all, run: setAddresses)

private func setAddresses(_ invocation: Invocation) throws {
  let names = invocation.arguments
  guard Set(names).count == names.count else { throw invocation.usage("a host is given twice") }
  func values(_ option: String) throws -> [String?] {
    let given = invocation.all(option).flatMap { $0.split(separator: ",").map(String.init) }
    if given.isEmpty, option != "address" { return names.map { _ in nil } }
    guard given.count == names.count else {
      throw invocation.usage(
        "\(invocation.path) needs one --\(option) for each host: \(names.count), not \(given.count)")
    }
    return given
  }
  let (addresses, sshHosts, keys) = try (values("address"), values("ssh-host"), values("host-key"))
  var specs: [String: Host.Spec] = [:]
  for (index, name) in names.enumerated() {
    specs[name] = try invocation.site.send(
      RelocateHost(host: name, address: addresses[index] ?? "", sshHost: sshHosts[index], hostKey: keys[index]))
  }
  try invocation.perform(.changeAddresses(specs))
}
