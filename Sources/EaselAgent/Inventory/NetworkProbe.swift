import CSys
import EaselAgentProtocol
import EaselProcess
import Glibc

/// Checks a host's gateway, name servers and clock, and connects to the targets of a request. All run at once, and take a few seconds at most.
package struct NetworkProbe: Sendable {
  private static let timeoutMilliseconds = 2000
  /// What joining a cluster tolerates.
  private static let maximumSkewSeconds: Int64 = 5

  /// Reads a file of the host.
  var read: @Sendable (String) -> String? = { Files.text($0) }
  var nameServerPort: UInt16 = 53

  package init() {}

  package func run(_ request: NetworkRequest) async -> [NetworkCheck] {
    let skew = request.clockMilliseconds.map { csys_wall_milliseconds() / 1000 - $0 / 1000 }
    // systemd-resolved puts only its own stub into /etc/resolv.conf.
    let servers = Self.nameServers(in: read("/run/systemd/resolve/resolv.conf") ?? read("/etc/resolv.conf") ?? "")
    var checks: [@Sendable () async -> NetworkCheck] = [{ await offThread(gateway) }]
    if servers.isEmpty { checks.append { NetworkCheck("DNS", .note, "no name server is set: only addresses work") } }
    checks += servers.map { server in { @Sendable in await offThread { nameServer(server) } } }
    checks.append { await time(skew: skew) }
    checks += request.targets.prefix(NetworkRequest.targetLimit).map { target in
      { @Sendable in await connect(to: target) }
    }
    var results: [NetworkCheck] = []
    for task in checks.map({ Task(operation: $0) }) { results.append(await task.value) }
    return results
  }

  private func offThread(_ check: @escaping @Sendable () -> NetworkCheck) async -> NetworkCheck {
    await withCheckedContinuation { continuation in
      onOwnThread { () -> Void in continuation.resume(returning: check()) }
    }
  }

  /// The gateway of the default route in /proc/net/route, which prints addresses in the machine's byte order.
  static func gateway(in routes: String) -> String? {
    let rows = routes.split(separator: "\n").map { $0.split(whereSeparator: \.isWhitespace) }
    let defaults = rows.filter { $0.count > 7 && $0[1] == "00000000" && $0[7] == "00000000" }
    guard let row = defaults.min(by: { Int($0[6]) ?? 0 < Int($1[6]) ?? 0 }), let address = UInt32(row[2], radix: 16),
      address != 0
    else { return nil }
    return withUnsafeBytes(of: address) { $0.map { "\($0)" }.joined(separator: ".") }
  }

  static func nameServers(in configuration: String) -> [String] {
    let rows = configuration.split(whereSeparator: \.isNewline).map { $0.split(whereSeparator: \.isWhitespace) }
    return rows.filter { $0.count > 1 && $0[0] == "nameserver" && !$0[1].contains(":") }.prefix(3).map { String($0[1]) }
  }

  /// A router may drop pings and connections, but it must answer ARP.
  @Sendable private func gateway() -> NetworkCheck {
    guard let address = Self.gateway(in: read("/proc/net/route") ?? "") else {
      return NetworkCheck("gateway", .note, "there is no default route: only the host's own subnet can be reached")
    }
    let failure = Self.failure(connectingTo: address, port: 53)
    let isResolved = (read("/proc/net/arp") ?? "").split(separator: "\n").contains { line in
      let words = line.split(whereSeparator: \.isWhitespace)
      return words.count > 2 && words[0] == address && words[2] != "0x0"
    }
    return failure == nil || failure == ECONNREFUSED || isResolved
      ? NetworkCheck("gateway", .ok, "\(address) responds")
      : NetworkCheck("gateway", .failed, "\(address) does not respond: check the cable, the VLAN and the address")
  }

  /// Asks for the name servers of the root (RFC 1035, 4.1), which names nothing of the site.
  private func nameServer(_ address: String) -> NetworkCheck {
    let id = (0..<2).map { _ in UInt8.random(in: 0...255) }
    let socket = try? Socket(
      to: address, port: nameServerPort, isDatagram: true, timeoutMilliseconds: Self.timeoutMilliseconds)
    try? socket?.send(id + [1, 0, 0, 1, 0, 0, 0, 0, 0, 0] + [0, 0, 2, 0, 1])
    guard let reply = try? socket?.receive(), reply.count >= 12, reply.starts(with: id) else {
      return NetworkCheck("DNS", .failed, "\(address) does not respond")
    }
    return reply[3] & 15 == 0
      ? NetworkCheck("DNS", .ok, "\(address) responds")
      : NetworkCheck("DNS", .note, "\(address) responds, but resolves no public names")
  }

  private func time(skew: Int64?) async -> NetworkCheck {
    if let skew, abs(skew) > Self.maximumSkewSeconds {
      return NetworkCheck("time", .failed, "the clock is \(abs(skew)) s \(skew > 0 ? "ahead of" : "behind") the site's")
    }
    let state = await Subprocess.output(["timedatectl", "show", "--property=NTPSynchronized", "--value"])
    return state?.hasPrefix("yes") == true
      ? NetworkCheck("time", .ok, "a time server sets the clock")
      : NetworkCheck(
        "time", .note, "no time server has set the clock" + (skew == nil ? "" : "; it agrees with the site's"))
  }

  private func connect(to target: NetworkRequest.Target) async -> NetworkCheck {
    // A static program cannot use the resolver of the host's C library.
    let isAddress = target.host.allSatisfy { $0.isNumber || $0 == "." }
    let resolved = isAddress ? target.host : await Subprocess.output(["getent", "ahostsv4", "--", target.host])
    guard let address = resolved?.split(whereSeparator: \.isWhitespace).first.map(String.init) else {
      return NetworkCheck(target.subject, .failed, "the name \(target.host) is not resolved")
    }
    return await offThread {
      let place = "\(target.host):\(target.port)"
      return switch Self.failure(connectingTo: address, port: target.port) {
      case nil: NetworkCheck(target.subject, .ok, "\(place) responds")
      case ECONNREFUSED?:
        NetworkCheck(target.subject, .failed, "\(place) refuses: its service is down, or a firewall rejects it")
      case let number?:
        NetworkCheck(
          target.subject, .failed, "\(place) does not respond: \(String(cString: strerror(number)).lowercased())")
      }
    }
  }

  private static func failure(connectingTo address: String, port: UInt16) -> Int32? {
    do { _ = try Socket(to: address, port: port, timeoutMilliseconds: timeoutMilliseconds) } catch {
      return error.number
    }
    return nil
  }
}
