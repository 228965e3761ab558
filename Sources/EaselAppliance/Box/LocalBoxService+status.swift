import EaselEngine
import EaselFiles
import EaselModel
import EaselProcess
import FoundationEssentials
import Synchronization

extension LocalBoxService {
  package func status() -> BoxStatus {
    var status = BoxStatus()
    let release = (TextFile.read("/usr/lib/os-release") ?? "").split(separator: "\n")
    (status.hostname, status.now) = (ThisMachine.hostName(), .wallClock())
    (status.activity, status.failure) = (
      TextFile.read(Self.runtime + "/activity"), TextFile.read(Self.runtime + "/failure")
    )
    status.keyboard = TextFile.read(Self.runtime + "/keyboard")?.trimmed ?? status.keyboard
    status.isClockUnset = BoxStatus.isClockUnset(
      now: status.now, hardwareClock: TextFile.read("/sys/class/rtc/rtc0/since_epoch").flatMap { Int64($0.trimmed) },
      isSynchronized: TextFile.exists("/run/systemd/timesync/synchronized"))
    guard !isInstaller else {
      status.system = installerSystem(release)
      let partitions = TextFile.read("/proc/partitions")
      status.disks = knownDisks.withLock { known in
        if known.partitions != partitions { known = (partitions, disks()) }
        return known.disks
      }
      return status
    }
    status.system = TextFile.read(Self.runtime + "/status").flatMap(ApplianceStatus.init(lines:))
    let (network, site) = (BoxNetwork.current, TextFile.exists(Self.state + "/site") ? snapshot() : nil)
    status.addresses = network.addresses.map(\.address)
    (status.interfaces, status.settings, status.role) = (wiredInterfaces, storedSettings, role(site))
    status.leasedSettings = network.keepingLease(
      status.settings, resolvers: TextFile.read("/run/systemd/resolve/resolv.conf") ?? "")
    if let known = kubeletAddress ?? site?.hosts.first(where: { $0.spec.transport == .local })?.spec.address,
      !status.addresses.isEmpty, !ThisMachine.addresses().contains(known)
    {
      status.lostAddress = known
    }
    status.dataDisks = dataDisks
    status.isInFleet = site?.membership != nil
    status.hasPassword = TextFile.exists(Self.state + "/password")
    status.users = users.all
    status.isControlPlane = TextFile.exists("/etc/kubernetes/manifests/etcd.yaml")
    status.hasShell = release.contains("EASEL_SHELL=yes")
    status.recovery = TextFile.read(Self.runtime + "/recovered").flatMap { BoxStatus.Recovery(rawValue: $0.trimmed) }
    if let system = status.system, let failed = system.failedVersions.last, failed > system.image.version {
      status.fallbackReason = TextFile.read("\(Self.state)/failed/\(failed)")?.split(separator: "\n").last.map(
        String.init)
    }
    // Until the answers are applied, nobody may choose a password of their own.
    if status.activity == nil, status.failure == nil, TextFile.exists(Self.answers) {
      status.activity = "reading box.yaml"
    }
    return status
  }

  var storedSettings: BoxSettings {
    TextFile.read(Self.state + "/settings.json").flatMap {
      try? BoxSettings(json: Array($0.utf8))
    }
      ?? BoxSettings()
  }

  /// Those with a cable first.
  var wiredInterfaces: [String] {
    let names = ((try? FileManager.default.contentsOfDirectory(atPath: "/sys/class/net")) ?? []).sorted().filter {
      ($0.hasPrefix("en") || $0.hasPrefix("eth")) && TextFile.exists("/sys/class/net/\($0)/device")
    }
    let connected = names.filter { TextFile.read("/sys/class/net/\($0)/carrier")?.trimmed == "1" }
    return connected + names.filter { !connected.contains($0) }
  }

  private var kubeletAddress: String? {
    TextFile.read("/var/lib/kubelet/kubeadm-flags.env")?.split(separator: "--node-ip=").dropFirst().first
      .map { String($0.prefix { $0.isNumber || $0 == "." }) }
  }

  private func role(_ site: SiteSnapshot?) -> BoxStatus.Role {
    if TextFile.exists(Self.state + "/site") {
      return .site(site.map(SiteLine.all) ?? [SiteLine(text: "its state cannot be read", severity: .warning)])
    }
    guard TextFile.exists("/etc/easel-join/site") else { return .none }
    let words = (TextFile.read("/run/easel-join/status")?.trimmed ?? "pending dialling the site").split(
      separator: " ", maxSplits: 1)
    return .member(message: String(words.last ?? ""), isProblem: words.first == "error")
  }

  private func installerSystem(_ release: [Substring]) -> ApplianceStatus? {
    func field(_ name: String) -> String {
      release.last { $0.hasPrefix(name + "=") }?.dropFirst(name.count + 1).filter { $0 != "\"" } ?? ""
    }
    var system = ApplianceStatus(
      lines:
        "image=\(field("IMAGE_ID"))@\(field("IMAGE_VERSION"))\nkubernetes=\(field("EASEL_KUBERNETES"))\nblessed=yes")
    system?.secureBoot =
      TextFile.read("/sys/firmware/efi/efivars/SecureBoot-8be4df61-93ca-11d2-aa0d-00e098032b8c")?.utf8.last == 1
    system?.encrypted = TextFile.exists("/sys/firmware/acpi/tables/TPM2")
    return system
  }
}
