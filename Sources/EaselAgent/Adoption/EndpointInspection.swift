import CSys
import EaselModel

/// Tests the endpoint of an adopted cluster from one of its nodes.
///
/// Polls ask each API server directly, and a kubelet keeps its connection. So neither notices that the users' endpoint has failed.
enum EndpointInspection {
  /// An address that drops packets costs a second, and a poll has twelve.
  private static let maxAddresses = 5
  private static let responseMilliseconds: Int64 = 2000

  static func defects(in paths: [String] = ["/etc/kubernetes/kubelet.conf", APIClient.adminConfig]) async -> [Defect] {
    var found: [Defect] = []
    var tested: Set<String> = []
    for kubeconfig in paths.compactMap(Kubeconfig.init(at:)) where tested.insert(kubeconfig.endpoint).inserted {
      guard let problem = await problem(of: kubeconfig) else { continue }
      found.append(Defect(.deadEndpoint, kubeconfig.endpoint, detail: problem))
    }
    return found
  }

  private static func problem(of kubeconfig: Kubeconfig) async -> String? {
    guard !kubeconfig.endpoint.hasPrefix("["), let endpoint = Endpoint(kubeconfig.endpoint) else { return nil }
    guard let addresses = await Resolver.addresses(of: endpoint.host)?.prefix(maxAddresses) else {
      return "the lookup of its name has failed or timed out"
    }
    guard !addresses.isEmpty else { return "its name has no IPv4 address" }
    let port = UInt16(clamping: endpoint.port)
    guard let address = addresses.first(where: { Socket.isListening($0, port: port) }) else {
      return "nothing listens at \(addresses.joined(separator: ", "))"
    }
    guard kubeconfig.isVerifying else { return nil }
    let client = kubeconfig.client(of: address, port: port)
    client.serverName = kubeconfig.serverName ?? endpoint.host
    return problem(with: client)
  }

  /// A load balancer also listens when it has no backend, and a name can lead to another cluster.
  private static func problem(with client: APIClient) -> String? {
    client.deadline = csys_boot_milliseconds() + responseMilliseconds
    var problem: String?
    // A load balancer may not have noticed yet that one of its backends restarts.
    for _ in 1...3 {
      do {
        _ = try client.request("GET", "/version")
        return nil
      } catch { problem = "\(error)" }
      // A slow API server has its own finding.
      if csys_boot_milliseconds() >= client.deadline - 100 { return nil }
    }
    return problem
  }
}
