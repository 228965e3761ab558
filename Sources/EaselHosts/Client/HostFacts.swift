import EaselAgentProtocol
import EaselModel

/// Converts the agent's report to model types.
package struct HostFacts: Sendable, Hashable {
  package var inventory: Inventory
  package var bootID: String
  /// The uid of the cluster that the host reports as its own.
  package var ownerCluster: UID?

  /// The clock is compared with the midpoint between request and reply.
  init(_ reply: InventoryReply, asked: Timestamp, answered: Timestamp) {
    let middle = (asked.milliseconds + answered.milliseconds) / 2
    let skew = UntrustedHostText.milliseconds(reply.clockMilliseconds) - middle
    func word(_ text: String) -> String { UntrustedHostText.plain(text) }
    inventory = Inventory(
      hostname: word(reply.hostname), architecture: word(reply.architecture),
      operatingSystem: word(reply.operatingSystem), kernel: word(reply.kernel),
      cpuCount: min(max(0, reply.cpuCount), 100_000), memoryBytes: UntrustedHostText.bytes(reply.memoryBytes),
      cgroupMode: word(reply.cgroupMode), canSetOOMScore: reply.canSetOOMScore,
      swapBytes: UntrustedHostText.bytes(reply.swapBytes), hasKernelModules: reply.hasKernelModules,
      machineID: word(reply.machineID), productUUID: word(reply.productUUID),
      disks: reply.disks.prefix(UntrustedHostText.most).map(\.bounded),
      interfaces: reply.interfaces.prefix(UntrustedHostText.most).map {
        Inventory.Interface(
          name: word($0.name), hardwareAddress: word($0.hardwareAddress),
          addresses: $0.addresses.prefix(UntrustedHostText.most).map(word), up: $0.up)
      },
      clockSkewSeconds: Double(skew) / 1000)
    inventory.installPrefix = reply.installPrefix.map(word)
    inventory.missing = reply.missing.flatMap { $0.isEmpty ? nil : $0.prefix(UntrustedHostText.most).map(word) }
    (inventory.packageManager, inventory.securityModule) = (
      reply.packageManager.map(word), reply.securityModule.map(word)
    )
    inventory.traits = reply.traits?.prefix(UntrustedHostText.most).map(word)
    inventory.rebootRequired = reply.rebootRequired
    inventory.leasedAddresses = reply.leasedAddresses?.prefix(UntrustedHostText.most).map(word)
    inventory.appliance = reply.appliance.flatMap(ApplianceStatus.init(lines:))
    bootID = word(reply.bootID)
    ownerCluster = reply.member.map { UID(word($0.cluster)) }
  }
}

extension HelloReply {
  /// The owner, as a model type.
  package var hostOwner: HostOwner? {
    guard let fence else { return nil }
    return HostOwner(
      site: UID(fence.site), name: owner?.name ?? "", epoch: fence.epoch, by: owner?.by ?? "",
      since: owner.map { Timestamp(milliseconds: $0.sinceMilliseconds) })
  }
}
