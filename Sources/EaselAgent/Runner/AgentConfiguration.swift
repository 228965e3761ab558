import EaselHostPlan

/// The settings that differ between an installed agent and tests.
package struct AgentConfiguration: Sendable {
  package var state: StateFolder
  /// The search path for programs in plans.
  package var searchPath =
    InstallLayout.readOnlyUsr.binaries + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/cni/bin"
  /// The time between SIGTERM and SIGKILL after a time limit.
  package var graceSeconds = 5.0
  /// How many finished plans are kept.
  package var keptTasks = 50
  /// The owner record.
  package var memberFile = "/etc/easel/member.json"
  /// Where the files that steps create get their SELinux labels; nil on a host without SELinux.
  package var relabeledDirectory: String? = Files.status("/sys/fs/selinux/enforce") == nil ? nil : "/etc"

  package init(state: StateFolder) { self.state = state }
}
