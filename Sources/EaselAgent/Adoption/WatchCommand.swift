import CSys
import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// `easel-agent member watch VERB`.
enum WatchCommand {
  /// - Returns: the lines to print.
  static func run(_ verb: WatchVerb, _ arguments: [String]) async throws -> [String] {
    let layout = ControlPlaneLayout.required
    switch verb {
    case .discover: return [try await discovery { try await ClusterDiscovery().run() }]
    case .probe: return try await probe(ControlPlaneLayout())
    case .inspect:
      return await HostInspection(address: arguments.first ?? "").watchedRows(ControlPlaneLayout()).map(\.text)
    case .observe:
      let inspection = APIInspection(api: try layout().api(), cluster: "-", hasBaseline: false)
      return await inspection.settledRows(includesPods: arguments.contains("all")).map(\.text)
    case .check:
      var check = CheckRun(api: try layout().api(), nodes: Array(arguments.dropFirst()))
      check.recordsBaseline = false
      return [String(decoding: try JSONWriter.encode(check.run()), as: UTF8.self)]
    case .removeChecks:
      try CheckRun(api: layout().api(), nodes: []).removeLeftovers(olderThan: -.infinity)
      return []
    case .etcdStatus: return [try await EtcdGateway(layout()).statusText]
    case .etcdMembers: return [try await EtcdGateway(layout()).membersText()]
    case .etcdHealth: return [try await EtcdGateway(layout()).healthText()]
    case .backup:
      guard arguments.count >= 3 else { throw SystemError("read the arguments of backup", number: EINVAL) }
      let backup = WatchedBackup(layout: try layout(), externalKeys: Array(arguments.dropFirst(3)))
      return [try await backup.save(in: arguments[0], cluster: arguments[1], requiresQuorum: arguments[2] == "true")]
    }
  }

  /// A failure is a result too, so that the site can tell the user its cause.
  static func discovery<Value: Codable & Sendable>(_ work: () async throws -> Value) async throws -> String {
    let result: Discovery<Value>
    do {
      result = Discovery(try await work())
    } catch let problem as DiscoveryProblem {
      result = Discovery(problem: problem.description, advice: problem.advice)
    } catch {
      result = Discovery(problem: "\(error)", advice: "correct that, then repeat the command")
    }
    return String(decoding: try JSONWriter.encode(result), as: UTF8.self)
  }

  /// The unit of the runtime that the kubelet is set to use.
  static func runtime() -> String {
    let files = ["kubeadm-flags.env", "instance-config.yaml", "config.yaml"].map { "/var/lib/kubelet/\($0)" }
    let text = (files + ["/etc/kubernetes/kubelet.env", "/etc/default/kubelet", "/etc/sysconfig/kubelet"])
      .compactMap(Files.text).joined()
    let sockets = [("crio.sock", "crio"), ("cri-dockerd.sock", "docker"), ("--network-plugin=", "docker")]
    return sockets.first { text.contains($0.0) }?.1 ?? "containerd"
  }

  /// Prints other folders under their usual names, and an external etcd as if it were the host's.
  private static func probe(_ layout: ControlPlaneLayout?) async throws -> [String] {
    let keys = layout?.keyDirectory ?? "/etc/kubernetes/pki"
    let isExternal = layout?.hasOwnEtcd == false && layout?.etcdServers != ["https://127.0.0.1:2379"]
    let client = layout?.hasOwnEtcd == false ? layout?.server.hostPath(of: "etcd-certfile") : nil
    let etcdPort = layout?.etcdServers.first?.split(separator: ":").last.flatMap { UInt16($0) } ?? 2379
    let script = HostProbe.script(
      runtime: runtime(), pods: "etcd:\(etcdPort) kube-apiserver:\(layout?.port ?? 6443)",
      certificates: "\(keys.shellWord)/*.crt \(keys.shellWord)/etcd/*.crt \(client?.shellWord ?? "")")
    let output = try await Subprocess.require(["/bin/sh", "-c", script + "\ntrue"], seconds: 9)
    var lines = String(decoding: output, as: UTF8.self).split(separator: "\n").map { line in
      String(
        line.replacing("certificate \(client ?? "-") ", with: "certificate apiserver-etcd-client ")
          .replacing("certificate \(keys)/", with: "certificate pki/"))
    }
    if let certificate = UnlistedCertificates.ofKubelet { lines.append("certificate kubelet.conf \(certificate)") }
    guard let layout, !layout.hasOwnEtcd else { return lines }
    var isListening = false
    for url in layout.etcdServers where !isListening {
      guard let endpoint = Endpoint(String(url.split(separator: "/").dropFirst().first ?? "")),
        let address = try? await Resolver.address(of: endpoint.host)
      else { continue }
      isListening = Socket.isListening(address, port: UInt16(clamping: endpoint.port))
    }
    if isExternal || isListening { lines.append("manifest etcd") }
    return lines + (isListening ? ["listening etcd"] : [])
  }
}
