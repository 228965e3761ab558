internal import EaselEngine
internal import EaselModel

extension Preview {
  /// What must be at hand while the plan runs: how its hosts are reached, and which secrets travel to them.
  static func credentials(for steps: [PlanPreview.Step], hosts: Objects<Host>) -> [String] {
    let touched = Set(steps.map(\.host))
    var ways: [String: [String]] = [:]
    for host in hosts where touched.contains(host.name) { ways[way(to: host.spec), default: []].append(host.name) }
    let access = ways.keys.sorted().map { way in
      "\(way): \((ways[way] ?? []).sorted(by: NaturalOrder.precedes).joined(separator: ", "))"
    }
    var receivers: [String: [String]] = [:]
    for step in steps {
      for secret in step.secrets where receivers[secret]?.contains(step.host) != true {
        receivers[secret, default: []].append(step.host)
      }
    }
    return access
      + receivers.keys.sorted().map { secret in
        let names = (receivers[secret] ?? []).sorted(by: NaturalOrder.precedes).joined(separator: ", ")
        if secret.hasPrefix(Cluster.variableSecret) {
          return "the value of the variable \(secret.dropFirst(Cluster.variableSecret.count)), for: \(names)"
        }
        if secret.hasSuffix(Cluster.Settings.Registry.loginSuffix) {
          return "the login for \(secret.dropLast(Cluster.Settings.Registry.loginSuffix.count)), for: \(names)"
        }
        return "\(secret), created by the cluster when needed, for: \(names)"
      }
  }

  private static func way(to host: Host.Spec) -> String {
    let user = host.user.map { "as \($0)" } ?? "with the user from your ssh configuration"
    let key = host.siteKey == true ? ", also with the site's own key" : ""
    return switch (host.transport, host.privilege) {
    case (.simulated, _): "none, the hosts are simulated"
    case (.local, _): "root on this machine"
    case (.ssh, .root): "ssh \(user)\(key)"
    case (.ssh, .sudo): "ssh \(user), sudo without a password\(key)"
    case (.ssh, .sudoPassword): "ssh \(user), starts the agent with sudo\(key)"
    }
  }
}
