import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI

/// Connects to hosts on behalf of the front ends. Methods that are not `async` block and must not be called from a task.
package struct LocalHostService: HostService {
  let directory: StateDirectory
  let prompt: (any HostKeyPrompt)?

  /// - Parameter prompt: without one, unknown host keys are refused.
  package init(_ directory: StateDirectory, prompt: (any HostKeyPrompt)? = nil) {
    (self.directory, self.prompt) = (directory, prompt)
  }

  func withAccess<T: Sendable>(_ work: @escaping @Sendable (HostAccess) async throws -> T) throws -> T {
    let access = try HostAccess(directory)
    return try blocking { try await work(access) }
  }

  package func hostKey(at address: HostAddress) async throws -> String {
    try await HostAccess(directory).keys(of: Host(candidate: address.name, spec: address.spec)).first?.fingerprint ?? ""
  }

  package func logIn(to address: HostAddress, trusting key: String) async throws -> HostLogin {
    var host = Host(candidate: address.name, spec: address.spec)
    host.spec.hostKey = key
    let access = try HostAccess(directory)
    try await access.trust(host)
    return try await Self.logIn(to: host, access)
  }

  private static func logIn(to host: Host, _ access: HostAccess) async throws -> HostLogin {
    let login = try await access.login(to: host)
    return HostLogin(address: login.address, isRoot: login.user == "root")
  }

  /// Verifies the keys of new hosts and completes their specs from a login.
  ///
  /// - Parameter fingerprints: keys that the user has given, in any order.
  /// - Throws: the errors of all hosts together; at once if the user rejects a key.
  package func resolve(_ candidates: [Host], fingerprints: [String]) throws -> [Host.Spec] {
    let access = try HostAccess(directory)
    var errors: [EaselError] = []
    var specs: [Host.Spec] = []
    for var host in candidates {
      do {
        if fingerprints.count > 1 {
          let presented = try blocking { [host] in try await access.keys(of: host) }
          host.spec.hostKey = presented.map(\.fingerprint).first(where: fingerprints.contains) ?? host.spec.hostKey
        }
        host.spec.hostKey = try verifyKey(of: host)
        if host.spec.address.isEmpty {
          let login = try blocking { [host] in try await Self.logIn(to: host, access) }
          host.spec.apply(login)
          for var error in HostValidation.check(name: host.name, spec: host.spec) {
            error.message = "\(host.name): \(error.message)"
            error.remedy =
              "give the address at which other hosts reach it: \(easel: "host add \(host.name) --address IP")"
            errors.append(error)
          }
        }
        specs.append(host.spec)
      } catch let error as EaselError where !error.is(.hostKeyUnknown) || prompt?.isInteractive != true {
        errors.append(error)
      }
    }
    if let all = EaselError.all(errors) { throw all }
    return specs
  }

  /// Installs the agent, and allows the login user to start it without the password.
  package func installAgent(on host: Host, sudoPassword: Secret) throws {
    try withAccess { try await $0.install(on: host, password: sudoPassword) }
  }

  /// Checks the rules, the content and each host of a cluster for an upgrade.
  package func checkUpgrade(
    of cluster: Cluster, to version: KubernetesVersion, in site: LocalSite, as actor: Actor
  ) throws -> UpgradeCheckup {
    let lease = try site.store.read { try $0.lease() }
    return try UpgradeCheckup(cluster, to: version, in: site.snapshot(), as: actor, lease: lease, directory: directory)
  }

  /// The first address at which an API server accepts connections from this machine.
  package func reachableAPIServer(among addresses: [String]) -> String? { OpenPort.first(of: addresses, port: 6443) }
}
