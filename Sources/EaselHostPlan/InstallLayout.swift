/// Where Easel installs programs on a host. The host reports it as the raw value, and only these values are accepted: the paths
/// become part of commands and units.
package enum InstallLayout: String, Sendable, CaseIterable {
  case standard = "/usr/local"
  /// For a host whose /usr is read-only.
  case readOnlyUsr = "/opt/easel/local"
  /// For a box, whose image has the agent and Kubernetes' programs.
  case image = "/usr"

  /// - Parameter prefix: what a host reported; agents of Easel 0.1 report none.
  package init(prefix: String?) { self = prefix.flatMap(Self.init(rawValue:)) ?? .standard }

  package var binaries: String { "\(rawValue)/bin" }
  package func program(_ name: String) -> String { "\(binaries)/\(name)" }

  package var library: String { "\(rawValue)/lib/easel" }
  package var agent: String { "\(library)/easel-agent" }
  package var agentLink: String { program("easel-agent") }
  /// Where plans can put programs.
  package var writable: InstallLayout { self == .image ? .readOnlyUsr : self }
  /// The programs of the next Kubernetes version, during an upgrade.
  package var staged: String { "\(writable.library)/kubernetes" }
  /// Where kubelet and controller manager create their directory of volume plugins.
  package var kubernetesPlugins: String { (self == .standard ? "/usr" : writable.rawValue) + "/libexec/kubernetes" }
}
