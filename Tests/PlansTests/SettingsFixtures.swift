import EaselHostPlan
import EaselModel
import Foundation

@testable import EaselPlans

/// Something of every part.
let allSettings = {
  var settings = NodeSettings()
  (settings.schedulable, settings.virtualIP) = (true, "192.0.2.100")
  settings.values[registry: "docker.io"].mirrors = ["https://mirror.example:5443", "http://192.0.2.7/v2/hub"]
  settings.values[registry: "mirror.example:5443"].ca = PEM.text(of: [
    Data([0x30, 0x81, 0x81] + [UInt8](repeating: 7, count: 0x81)).base64EncodedString()
  ])
  settings.values[registry: "mirror.example:5443"].login = true
  settings.values.proxy.https = "http://proxy.example:3128"
  settings.values.proxy.noProxy = [".plant.example"]
  settings.values.dns.upstreams = ["192.0.2.53"]
  settings.values.kubelet.config = ["maxPods": 200, "systemReserved": ["memory": "1Gi"]]
  settings.values.kubelet.extraArgs = ["node-labels": #"a="$HOME" 100%\"#]
  settings.values.apiServer.extraArgs = ["oidc-username-prefix": #"$(A) "b": #c"#]
  settings.values.apiServer.extraVolumes = [.init(name: "audit", hostPath: "/var/log/audit", mountPath: "/audit")]
  settings.values.apiServer.certSANs = ["*.plant.example"]
  settings.values.containerd.config = ["plugins": ["io.containerd.grpc.v1.cri": ["max_concurrent_downloads": 6]]]
  settings.values.images = ["busybox:1.37"]
  settings.values.scheduler.extraArgs = ["config": "/etc/kubernetes/scheduler.yaml"]
  settings.values.controllerManager.extraArgs = ["node-monitor-grace-period": "30s"]
  settings.values.etcd.extraArgs = ["heartbeat-interval": "200"]
  settings.values.kubeProxy.config = ["mode": "nftables"]
  settings.values.files = [.init(path: "/etc/kubernetes/scheduler.yaml", content: "a: $(b)\n", mode: "600")]
  (settings.values.encryptSecrets, settings.values.hardened, settings.values.proxy.login) = (true, true, true)
  return settings
}()

let settingsVerbs: [TaskVerb] = [
  .configureContainerd, .importExtraImages, .configureKubelet, .issueCertificate, .configureAPIServer,
  .configureVirtualIP,
  .configureScheduling, .writeFiles, .configureControllerManager, .configureScheduler, .configureEtcd,
  .configureKubeProxy, .distributeEncryptionKey, .encryptSecrets, .restrictPermissions,
]

/// A directory in which scripts run with real files.
final class ScriptFolder {
  let path = FileManager.default.temporaryDirectory.appendingPathComponent("easel-settings-\(UUID().uuidString)").path

  deinit { try? FileManager.default.removeItem(atPath: path) }

  /// - Returns: the file's whole path.
  @discardableResult
  func write(_ name: String, _ text: String, age: Double = 0) throws -> String {
    let file = URL(fileURLWithPath: "\(path)/\(name)")
    try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
    try FileManager.default.setAttributes([.modificationDate: Date() - age], ofItemAtPath: file.path)
    return file.path
  }

  func read(_ name: String) -> String? {
    try? String(contentsOfFile: name.hasPrefix("/") ? name : "\(path)/\(name)", encoding: .utf8)
  }

  /// - Returns: the lines of its output; nil if it fails.
  @discardableResult
  func run(_ script: Script, _ arguments: [String]) throws -> [String]? {
    let command = script.command(arguments).arguments
    let child = Process()
    child.executableURL = URL(fileURLWithPath: command[0])
    child.arguments = Array(command.dropFirst())
    child.standardOutput = try FileHandle(forWritingTo: URL(fileURLWithPath: write("output", "")))
    child.standardError = FileHandle.nullDevice
    try child.run()
    child.waitUntilExit()
    return child.terminationStatus == 0 ? read("output")?.split(separator: "\n").map(String.init) : nil
  }
}
