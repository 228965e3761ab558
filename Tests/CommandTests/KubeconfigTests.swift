import EaselModel
import Glibc
import Testing

@testable import EaselRuntime
@testable import EaselSite

@Suite struct KubeconfigTests {
  @Test func `an API server whose etcd has failed comes last`() {
    var observed = ClusterObservation(apiHealthy: true, message: "")
    observed.probes = [("a", ClusterObservation.Probe.Etcd.notRunning), ("b", .serving)].map { node, etcd in
      var probe = ClusterObservation.Probe(node: node)
      (probe.etcd, probe.apiReady) = (etcd, true)
      return probe
    }
    let planes = [("a", "192.0.2.1"), ("b", "192.0.2.2"), ("c", "192.0.2.3")]
    #expect(KubeconfigText.servers(among: planes, observed: observed) == (["192.0.2.2"], ["192.0.2.1", "192.0.2.3"]))
    #expect(KubeconfigText.servers(among: planes, observed: nil).others == planes.map(\.1))
  }

  @Test func `credentials go by way of an address, and the certificate is checked against the endpoint's name`() {
    let text = """
      clusters:
      - cluster:
          certificate-authority-data: QQ==
          server: https://api.edge.easel.internal:6443
        name: edge

      """
    #expect(
      KubeconfigText.text(text, through: "192.0.2.1") == """
        clusters:
        - cluster:
            certificate-authority-data: QQ==
            server: https://192.0.2.1:6443
            tls-server-name: api.edge.easel.internal
          name: edge

        """)
  }

  @Test func `an address that answers is found behind some that do not`() throws {
    let listener = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
    defer { _ = close(listener) }
    var address = sockaddr_in()
    address.sin_family = sa_family_t(AF_INET)
    address.sin_addr.s_addr = inet_addr("127.0.0.3")
    var size = socklen_t(MemoryLayout<sockaddr_in>.size)
    let port = withUnsafeMutablePointer(to: &address) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
        bind(listener, address, size) == 0 && listen(listener, 1) == 0 && getsockname(listener, address, &size) == 0
      }
    }
    try #require(port)
    let number = Int(UInt16(bigEndian: address.sin_port))
    #expect(OpenPort.first(of: ["no address", "127.0.0.2", "127.0.0.3"], port: number) == "127.0.0.3")
    #expect(OpenPort.first(of: ["127.0.0.2"], port: number) == nil)
    #expect(OpenPort.first(of: [], port: number) == nil)
  }
}
