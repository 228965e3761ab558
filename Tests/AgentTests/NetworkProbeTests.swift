import EaselAgentProtocol
import EaselModel
import Glibc
import Testing

@testable import EaselAgent

/// Only with sockets of its own on the loopback interface. The lab checks a real network.
struct NetworkProbeTests {
  private func boundSocket(_ type: __socket_type) throws -> (socket: Int32, port: UInt16) {
    let descriptor = socket(AF_INET, Int32(type.rawValue | SOCK_CLOEXEC.rawValue), 0)
    var (address, length) = (sockaddr_in(), socklen_t(MemoryLayout<sockaddr_in>.size))
    (address.sin_family, address.sin_addr.s_addr) = (sa_family_t(AF_INET), UInt32(0x7F00_0001).bigEndian)
    let status = withUnsafeMutablePointer(to: &address) {
      $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
        bind(descriptor, $0, length) + getsockname(descriptor, $0, &length)
      }
    }
    try #require(status == 0)
    return (descriptor, UInt16(bigEndian: address.sin_port))
  }

  @Test func `a silent name server, a wrong clock and a closed port each fail`() async throws {
    let (open, closed, dns) = (try boundSocket(SOCK_STREAM), try boundSocket(SOCK_STREAM), try boundSocket(SOCK_DGRAM))
    defer { for each in [open, closed, dns] { close(each.socket) } }
    listen(open.socket, 1)
    var probe = NetworkProbe()
    (probe.read, probe.nameServerPort) = (
      { $0 == "/etc/resolv.conf" ? "# by hand\r\nnameserver\t127.0.0.1\r\n" : nil }, dns.port
    )
    var request = NetworkRequest(targets: [
      .init("open", host: "127.0.0.1", port: open.port), .init("closed", host: "127.0.0.1", port: closed.port),
    ])
    request.clockMilliseconds = 0
    let checks = await probe.run(request)
    #expect(checks.map(\.subject) == ["gateway", "DNS", "time", "open", "closed"])
    #expect(checks.map(\.verdict) == [.note, .failed, .failed, .ok, .failed])
  }

  @Test func `the endpoint of a kubeconfig is a defect until something listens there`() async throws {
    let (server, folder) = (try boundSocket(SOCK_STREAM), TestFolder())
    defer { close(server.socket) }
    let endpoint = "127.0.0.1:\(server.port)"
    let text = "clusters: [{cluster: {server: 'https://\(endpoint)/'}}]\nusers: [{user: {token: t}}]\n"
    try Files.replace(folder.path + "/kubelet.conf", mode: 0o600, bytes: Array(text.utf8))
    let files = ["kubelet.conf", "missing.conf"].map { "\(folder.path)/\($0)" }
    #expect(await EndpointInspection.defects(in: files).map(\.subject) == [endpoint])
    listen(server.socket, 1)
    #expect(await EndpointInspection.defects(in: files).isEmpty)
    withExtendedLifetime(folder) {}
  }

  @Test func `the gateway is that of the default route with the lowest metric`() {
    let routes = """
      Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
      wlan0\t00000000\t016433C6\t0003\t0\t0\t600\t00000000\t0\t0\t0
      eth0\t00000000\t010200C0\t0003\t0\t0\t100\t00000000\t0\t0\t0
      eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
      """
    #expect(NetworkProbe.gateway(in: routes) == "192.0.2.1")
  }
}
