import EaselHostPlan
import EaselModel
import EaselPlans
import Foundation
import Testing

/// A real etcd on a loopback address, with a control plane's files in a temporary directory. It runs the steps of plans with their
/// paths moved there, and without TLS.
final class LocalControlPlane {
  static let isAvailable = ProcessInfo.processInfo.environment["EASEL_TEST_KUBECONFIG"] != nil
  static let clusterUID: UID = "7f0c3a52-cluster"

  let root = FileManager.default.temporaryDirectory.appendingPathComponent("easel-plane-\(UUID().uuidString)").path
  let member: TaskContext.Member
  var settings: NodeSettings?
  private var etcd: Process?
  private let programs: String

  /// - Parameter address: the last three numbers, which no other test uses.
  init(_ name: String, address: String) throws {
    member = .init(nodeName: name, address: "127.\(address)", podCIDR: "10.244.1.0/24", role: .controlPlane)
    programs = try Shell.sh(#"dirname "$(command -v etcdctl)" | tr -d '\n'"#)
    try TestKeys.write(TestKeys.files.get(), to: "\(root)/etc/kubernetes")
    try Shell.sh(#"cd "$1"; mkdir -p etc/kubernetes/manifests var/lib/etcd "$2""#, root, logs)
    try Shell.sh(#": >"$1/etc/kubernetes/manifests/kube-apiserver.yaml""#, root)
  }

  deinit {
    stop()
    try? FileManager.default.removeItem(atPath: root)
  }

  private var logs: String { "\(root)/var/log/pods/kube-system_etcd-\(member.nodeName)_1/etcd" }
  var peer: String { "\(member.nodeName)=http://\(member.address):2380" }

  var context: TaskContext {
    var context = TaskContext(
      clusterName: "edge", clusterUID: Self.clusterUID, distribution: "kubeadm",
      version: KubernetesVersion(major: 1, minor: 34, patch: 0), endpoint: "api.edge.easel.internal:6443",
      clusterPodCIDR: "10.244.0.0/16", serviceCIDR: "10.96.0.0/12", member: member, others: [],
      endpointAddress: member.address)
    context.settings = settings
    return context
  }

  func start(_ options: [String]) throws {
    let (client, peer) = ("http://\(member.address):2379", "http://\(member.address):2380")
    let child = Process()
    child.executableURL = URL(filePath: "\(programs)/etcd")
    child.arguments =
      [
        "--name", member.nodeName, "--data-dir", "\(root)/var/lib/etcd", "--listen-client-urls", client,
        "--advertise-client-urls", client, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
      ] + options
    try Data().write(to: URL(filePath: "\(logs)/0.log"))
    child.standardError = FileHandle(forWritingAtPath: "\(logs)/0.log")
    try child.run()
    etcd = child
  }

  /// Starts them as one cluster, and writes what kubeadm and Easel would.
  static func startCluster(_ planes: LocalControlPlane..., uid: UID = clusterUID, authority: String? = nil) throws {
    for plane in planes { try plane.start(["--initial-cluster", planes.map(\.peer).joined(separator: ",")]) }
    try planes[0].etcdctl("put", "/registry/clusterrolebindings/kubeadm:get-nodes", "k8s")
    try planes[0].etcdctl("put", "/registry/configmaps/easel-system/easel-cluster", #"{"uid":"\#(uid)"}"#)
    try planes[0].etcdctl("put", "/registry/configmaps/kube-public/cluster-info", authority ?? TestKeys.kubeconfig)
    for plane in planes { try plane.etcdctl("get", "/") }
  }

  func stop() {
    if let etcd, etcd.isRunning { kill(etcd.processIdentifier, SIGKILL) }
    etcd?.waitUntilExit()
    etcd = nil
  }

  /// The exit status of an etcd that is expected to end.
  func waitForExit() -> Int32? {
    etcd?.waitUntilExit()
    return etcd?.terminationStatus
  }

  /// Repeats the command while etcd starts or elects a leader.
  @discardableResult
  func etcdctl(_ arguments: String...) throws -> String {
    let command = ["etcdctl", "--endpoints=http://\(member.address):2379"] + arguments
    var result = try Shell.run(command)
    for _ in 0..<20 where result.status != 0 { result = try Shell.run(command) }
    try #require(result.status == 0, "\(result.errors)")
    return result.output
  }

  func plan(_ verb: TaskVerb, _ input: some TaskInput) throws -> [PlanStep] {
    try KubeadmDistribution().plan(
      for: verb, context: context, input: TaskValue(input), inventory: nil, content: .synthetic()
    ).steps
  }

  func moved(_ text: String) -> String {
    ["/etc/kubernetes", "/etc/easel", "/var/lib/", "/var/log/", "/usr/local/lib/", "/run/easel-plans"]
      .reduce(text) { $0.replacing($1, with: root + $1) }
      .replacing("/usr/local/bin", with: programs)
      .replacing("https://127.0.0.1:2379", with: "http://\(member.address):2379")
      .replacing("--command-timeout=10s", with: "--command-timeout=4s")
  }

  private func run(_ arguments: [String]) throws -> Run {
    try Shell.run(arguments.filter { !["--cacert=", "--cert=", "--key="].contains(where: $0.hasPrefix) }.map(moved))
  }

  /// - Returns: the outputs, and the failure as `CODE: MESSAGE` with the last line of errors.
  @discardableResult
  func run(_ steps: [PlanStep]) throws -> (outputs: [String: String], failure: String?) {
    var outputs: [String: String] = [:]
    for step in steps {
      switch step.check {
      case .exists(let path) where FileManager.default.fileExists(atPath: moved(path)): continue
      case .absent(let path) where !FileManager.default.fileExists(atPath: moved(path)): continue
      default: break
      }
      var (command, failure, output) = (Command([]), "CommandFailed", String?.none)
      switch step.action {
      case .directory(let path, _): command = Command(["mkdir", "-p", path])
      case .remove(let paths): command = Command(["rm", "-rf"] + paths)
      case .place(let file, let path, _):
        let source = file.name.contains("etcdutl") ? "\(programs)/etcdutl" : "\(root)/incoming/\(file.name)"
        command = Command(["ln", "-sf", source, path])
      case .run(let given): command = given
      case .require(let given, let code, let message): (command, failure) = (given, "\(code): \(message)")
      case .capture(let given, let name, _): (command, output) = (given, name)
      default: Issue.record("the step \(step.name) cannot run here")
      }
      let result = try run(command.arguments)
      guard command.successStatuses.contains(result.status) else {
        return (outputs, "\(failure): \(result.errors.split(separator: "\n").last ?? "")")
      }
      if let output { outputs[output] = result.output }
    }
    return (outputs, nil)
  }
}
