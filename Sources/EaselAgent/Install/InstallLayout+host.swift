import CSys
import EaselHostPlan
import Glibc

extension InstallLayout {
  /// Where the agent is, or is to be installed. `AgentInstaller` applies the same rule before there is an agent.
  ///
  /// - Parameter root: put before every path; empty on a real host.
  static func ofAgent(root: String = "") -> InstallLayout {
    allCases.last { Files.status(root + $0.agent) != nil } ?? writable(root)
  }

  /// Where Kubernetes is, or is to be installed. A member keeps its layout when /usr is mounted differently.
  static func ofKubernetes(isMember: Bool) -> InstallLayout {
    let agent = ofAgent()
    if agent != .standard { return agent }
    return [.standard, .readOnlyUsr].last { isMember && Files.status($0.program("kubeadm")) != nil } ?? writable("")
  }

  private static func writable(_ root: String) -> InstallLayout {
    let isReadOnly = ["/usr", standard.rawValue].contains { access(root + $0, W_OK) != 0 && csys_errno() == EROFS }
    return isReadOnly ? .readOnlyUsr : .standard
  }
}
