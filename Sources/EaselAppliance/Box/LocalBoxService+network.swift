import EaselAgentProtocol
import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import EaselSiteAPI
import FoundationEssentials
import Glibc

extension LocalBoxService {
  func configure(_ settings: BoxSettings, time: Timestamp?) throws {
    // Early in a boot, udev has not renamed them yet.
    _ = try? Program.run(["udevadm", "settle"])
    let interfaces = wiredInterfaces
    if let problem = EaselError.all(settings.problems) { throw problem }
    let named = [settings.interface, settings.secondInterface].compactMap { $0 } + (settings.bond ?? [])
    if let name = named.first(where: { !interfaces.contains($0) }) {
      throw EaselError(
        .usage, .invalidSetting, "the box has no interface \(name)",
        advice: "it has: \(interfaces.joined(separator: ", "))")
    }
    let old = storedSettings
    let first = interfaces.first { $0 != settings.secondInterface }
    for (name, text) in settings.files(firstInterface: first ?? "eth0") {
      if let text { try TextFile.write(text, to: "/etc/\(name)") } else { _ = unlink("/etc/\(name)") }
    }
    try TextFile.write(
      String(decoding: try JSONEncoder().encode(settings), as: UTF8.self), to: Self.state + "/settings.json",
      mode: 0o600)
    if let name = settings.hostname {
      try TextFile.write(name + "\n", to: "/etc/hostname")
      _ = sethostname(name, name.utf8.count)
      _ = try? Program.run([Self.scripts + "/update", "save-name"])
    }
    // systemd-networkd neither removes a virtual link nor changes its parent or its mode.
    let hasOtherBond = old.bond != settings.bond || old.bondMode != settings.bondMode
    if let vlan = old.vlan, vlan != settings.vlan || old.interface != settings.interface || hasOtherBond {
      _ = try? Program.run(["ip", "link", "delete", "vlan\(vlan)"])
    }
    if old.bond != nil, hasOtherBond { _ = try? Program.run(["ip", "link", "delete", BoxSettings.bondName]) }
    try Program.run(["networkctl", "reload"])
    if let time {
      try Program.run(["date", "--set", "@\(time.milliseconds / 1000)"]);
      _ = try? Program.run(["hwclock", "--systohc", "--utc"])
    }
    if old.ntp != settings.ntp { try Program.run(["systemctl", "try-restart", "systemd-timesyncd"]) }
    if old.proxy != settings.proxy {
      try Program.run(["systemctl", "daemon-reload"])
      try Program.run(["systemctl", "try-restart", "containerd", "easel-engine"])
    }
  }

  /// The agent's checks, of what the site on this box knows, or else of the site that it dials and of its other boxes.
  func checkNetwork() throws -> String {
    var request = NetworkRequest(targets: [])
    if let site = snapshot(), let own = site.hosts.first(where: { $0.spec.transport == .local }) {
      request.targets = NetworkRequest(for: own, in: site).targets
    } else if let words = TextFile.read("/etc/easel-join/site")?.split(separator: " "), words.count > 2 {
      let peers = (TextFile.read("/var/lib/easel-join/peers") ?? "").split(separator: "\n").map(String.init)
      request.targets =
        [NetworkRequest.Target("site", host: String(words[1]), port: UInt16(words[2]) ?? 0)]
        + peers.map { NetworkRequest.Target("box \($0)", host: $0, port: 22) }
    }
    if let proxy = storedSettings.proxy {
      request.targets.insert(NetworkRequest.Target("the box's proxy", url: proxy), at: 0)
    }
    return try Program.run(["easel-agent", "network", String(decoding: try JSONWriter.encode(request), as: UTF8.self)])
  }
}
