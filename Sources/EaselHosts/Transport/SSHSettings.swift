import CSys
import EaselModel
import EaselProcess
import Glibc

/// The settings of all ssh connections of a site.
package struct SSHSettings: Sendable, Hashable {
  /// The host keys confirmed for this site, in addition to the user's own known_hosts.
  package var knownHosts: String
  /// The directory for control sockets, mode 0700, with a short path; nil disables multiplexing.
  package var controlFolder: String?
  package var connectSeconds = 10
  package var aliveSeconds = 5
  /// The ssh program.
  package var program = "ssh"

  package init(knownHosts: String, controlFolder: String?) {
    (self.knownHosts, self.controlFolder) = (knownHosts, controlFolder)
  }

  /// The settings for a state directory. Control sockets are elsewhere if its path is too long.
  package static func inState(_ folder: String) throws -> SSHSettings {
    SSHSettings(knownHosts: knownHosts(inState: folder), controlFolder: try shortFolder(beside: folder))
  }

  package static func knownHosts(inState folder: String) -> String { "\(folder)/known_hosts" }

  /// The common options. The site's keys are passed as a global file, so that the user's own files stay in effect.
  package func options(_ target: SSHTarget) -> [String] {
    var options = [
      "BatchMode=yes", "StrictHostKeyChecking=yes", "UpdateHostKeys=no",
      "GlobalKnownHostsFile=\"\(knownHosts)\" /etc/ssh/ssh_known_hosts /etc/ssh/ssh_known_hosts2",
      "ConnectTimeout=\(connectSeconds)", "ServerAliveInterval=\(aliveSeconds)", "ServerAliveCountMax=3",
      "ClearAllForwardings=yes", "ForwardAgent=no", "ForwardX11=no", "PermitLocalCommand=no", "RequestTTY=no",
      "LogLevel=ERROR",
    ]
    if let controlFolder {
      options += ["ControlMaster=auto", "ControlPersist=60", "ControlPath=\(controlFolder)/\(target.tag)"]
    } else {
      options += ["ControlMaster=no", "ControlPath=none"]
    }
    return options.flatMap { ["-o", $0] }
  }

  func launch(_ target: SSHTarget, _ command: String) async throws -> ChildProcess.Launch {
    try target.check()
    let ciphers = await CipherOrder.options(for: target, program: program)
    var launch = ChildProcess.Launch(
      [program, "-T"] + ciphers + options(target) + target.credentials + target.selection + [
        "--", target.destination, command,
      ])
    launch.environment = SSHSettings.environment()
    return launch
  }

  /// The environment, with messages in English.
  static func environment() -> [String: String] {
    ProcessEnvironment.current().merging(["LC_ALL": "C", "LANG": "C", "SSH_ASKPASS_REQUIRE": "never"]) { $1 }
  }

  /// A directory with mode 0700 owned by this user. A socket's path has at most 107 bytes, and ssh temporarily adds 17.
  private static func shortFolder(beside state: String) throws -> String {
    let runtime = ProcessEnvironment.current()["XDG_RUNTIME_DIR"].map { "\($0)/easel" }
    let candidates = [runtime, "\(state)/ssh", "/tmp/easel-ssh-\(geteuid())"].compactMap { $0 }
    for folder in candidates where folder.hasPrefix("/") && folder.utf8.count <= 70 {
      _ = mkdir(folder, 0o700)
      var status = csys_status()
      guard csys_status_of(folder, false, &status) == 0, status.is_directory, status.uid == geteuid(),
        status.mode & 0o077 == 0
      else { continue }
      return folder
    }
    throw EaselError(
      .failed, .noControlFolder, "found no directory of mode 0700 with a short path for ssh's control sockets",
      advice: "set XDG_RUNTIME_DIR")
  }
}
