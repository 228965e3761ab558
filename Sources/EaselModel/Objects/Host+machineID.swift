extension Host {
  /// A warning if other hosts have the same /etc/machine-id, as clones of one image do; otherwise nil.
  package func duplicateMachineID(among hosts: some Sequence<Host>) -> String? {
    guard let id = status.inventory?.machineID, !id.isEmpty else { return nil }
    let others = hosts.filter { $0.uid != uid && $0.status.inventory?.machineID == id }.map(\.name)
      .sorted(by: NaturalOrder.precedes)
    guard !others.isEmpty else { return nil }
    let rest = others.count > 3 ? " and \(others.count - 3) more" : ""
    return
      "host \(name) has the same machine ID as \(others.prefix(3).joined(separator: ", "))\(rest), so they may get "
      + "the same DHCP lease or MAC address: on \(name), empty /etc/machine-id, remove /var/lib/dbus/machine-id, and reboot"
  }
}
