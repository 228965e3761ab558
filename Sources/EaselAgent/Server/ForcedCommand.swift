import EaselHostPlan
import CSys
import EaselProcess
import FoundationEssentials
import Glibc

/// `easel-agent forced-command`: started by sshd for the site's own key, regardless of the client's command.
///
/// The line in authorized_keys restricts the key to this subcommand, which allows only five others: the relays, files
/// in and out, and volumes. The requested command is compared as a whole with the allowed texts; it is never parsed, and no
/// shell is involved.
package enum ForcedCommand: String, Sendable, CaseIterable {
  case serve = "serve"
  case receive = "receive -"
  case send = "send -"
  case api
  case volumes

  /// The exit status of a refusal.
  package static let refusedStatus: Int32 = 77
  package static let refusal =
    "this key may start only `easel-agent serve`, `easel-agent api`, `easel-agent volumes`, `easel-agent receive -` and `easel-agent send -`"

  /// - Parameters:
  ///   - asked: SSH_ORIGINAL_COMMAND; nil for an interactive session.
  ///   - programs: the accepted paths of the agent.
  package init?(asked: String?, programs: [String]) {
    for command in ForcedCommand.allCases {
      for program in programs {
        let words = "\(program) \(command.rawValue)"
        if asked == words || asked == "sudo -n -- \(words)" {
          self = command
          return
        }
      }
    }
    return nil
  }

  /// The arguments for the agent.
  package var arguments: [String] { rawValue.split(separator: " ").map(String.init) }

  /// The paths of this program and of an installed agent.
  package static func programs() -> [String] {
    (InstallLayout.allCases.flatMap { [$0.agent, $0.agentLink] } + [Sandbox.ownProgram()]).filter { $0.hasPrefix("/") }
  }

  /// Replaces this process with sudo, which runs the installed agent as root by the rule in sudoers.
  ///
  /// - Returns: only on failure.
  package func becomeRoot() -> SystemError {
    let words = ["sudo", "-n", "--", InstallLayout.ofAgent().agent] + arguments
    var pointers: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) }
    pointers.append(nil)
    for path in ["/usr/bin/sudo", "/bin/sudo"] { execv(path, &pointers) }
    return SystemError("start sudo")
  }
}
