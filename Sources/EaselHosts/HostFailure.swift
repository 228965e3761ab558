import EaselModel
import EaselProcess

/// The errors between a site and a host's agent. The raw value is the error's stable code.
package enum HostFailure: String, Sendable, Hashable, CaseIterable {
  case hostUnreachable = "HostUnreachable"
  case hostKeyUnknown = "HostKeyUnknown"
  case hostKeyChanged = "HostKeyChanged"
  case authenticationFailed = "AuthenticationFailed"
  case agentMissing = "AgentMissing"
  case agentOutdated = "AgentOutdated"
  case agentNotRunning = "RunnerNotRunning"
  case wrongArchitecture = "WrongArchitecture"
  case sudoPasswordNeeded = "SudoPasswordNeeded"
  case sudoPasswordWrong = "SudoPasswordWrong"
  case sudoNotAllowed = "SudoNotAllowed"
  case diskFull = "DiskFull"
  case timeout = "Timeout"
  case connectionLost = "ConnectionLost"
  case sshMissing = "SSHMissing"
  case contentRefused = "ContentRefused"
  case agentError = "AgentError"

  /// Whether a retry can succeed without a user.
  package var passes: Bool {
    switch self {
    case .hostUnreachable, .timeout, .connectionLost, .agentNotRunning: true
    default: false
    }
  }

  /// The class of an error thrown by this target.
  package init?(_ error: EaselError) { self.init(rawValue: error.code) }

  /// The error for a host.
  package func error(_ host: String, _ detail: String) -> EaselError {
    let why = detail.isEmpty ? "" : ": \(detail)"
    switch self {
    case .hostUnreachable:
      return EaselError(
        .failed, .hostUnreachable, "\(host) cannot be reached\(why)",
        advice: "check that it is running and reachable with ssh")
    case .hostKeyUnknown:
      return EaselError(
        .refused, .hostKeyUnknown, "the host key of \(host) is not known\(why)",
        advice: "compare the key on the host itself, then confirm it with: \(easel: "host trust \(host)")")
    case .hostKeyChanged:
      return EaselError(
        .refused, .hostKeyChanged, "\(host) presents another host key than the confirmed one\(why)",
        advice:
          "if it was reinstalled, confirm its new key with: \(easel: "host trust \(host)"); otherwise the connection may be intercepted"
      )
    case .authenticationFailed:
      return EaselError(
        .failed, .authenticationFailed, "\(host) refused the login\(why)",
        advice: "make sure that your own ssh logs in without prompting, for example with ssh-add")
    case .agentMissing:
      return EaselError(
        .failed, .agentMissing, "there is no easel-agent on \(host)\(why)",
        advice: "remove the host with: \(easel: "host remove \(host) --force"), then: \(easel: "host add \(host)")")
    case .agentOutdated:
      return EaselError(
        .failed, .agentOutdated, "the agent on \(host) is too old or too new\(why)",
        advice: "upgrade it with: \(easel: "host upgrade \(host)"); if it is newer, upgrade Easel here")
    case .agentNotRunning:
      return EaselError(
        .failed, .runnerNotRunning, "the agent's runner does not respond on \(host)\(why)",
        advice: "see `systemctl status easel-agent` there")
    case .wrongArchitecture:
      return EaselError(
        .refused, .wrongArchitecture, "the agent does not support the architecture of \(host)\(why)",
        advice: "only x86-64 and arm64 hosts are supported")
    case .sudoPasswordNeeded:
      return EaselError(
        .failed, .sudoPasswordNeeded, "sudo on \(host) asks for a password\(why)",
        advice: "enter the credentials for \(host) in a terminal; to add it, give --ask-sudo-password")
    case .sudoPasswordWrong:
      return EaselError(.failed, .sudoPasswordWrong, "sudo on \(host) did not accept the password\(why)")
    case .sudoNotAllowed:
      return EaselError(
        .failed, .sudoNotAllowed, "the login user may not use sudo on \(host)\(why)", advice: "log in as root")
    case .diskFull:
      return EaselError(.failed, .diskFull, "a disk of \(host) is full\(why)", advice: "free some space there")
    case .timeout: return EaselError(.timedOut, .timeout, "\(host) did not respond in time\(why)")
    case .connectionLost:
      return EaselError(
        .failed, .connectionLost, "the connection to \(host) was lost\(why)", advice: "what runs there continues")
    case .sshMissing:
      return EaselError(.failed, .sshMissing, "ssh cannot be started\(why)", advice: "install openssh-client")
    case .contentRefused: return EaselError(.failed, .contentRefused, "\(host) did not accept a file\(why)")
    case .agentError: return EaselError(.failed, .agentError, "the agent on \(host) failed\(why)")
    }
  }

  /// Classifies a closed connection by the exit status and messages of ssh or the agent.
  ///
  /// The messages are those of OpenSSH (sshconnect.c, sshconnect2.c), sudo, sudo-rs and the shells, in the C locale.
  package static func classify(_ status: ExitStatus, _ said: String) -> HostFailure {
    func has(_ words: String...) -> Bool { words.contains { said.contains($0) } }
    if has("REMOTE HOST IDENTIFICATION HAS CHANGED") { return .hostKeyChanged }
    if has("host key is known for") || has("Host key verification failed") { return .hostKeyUnknown }
    if has("Permission denied (", "Too many authentication failures", "no more authentication methods") {
      return .authenticationFailed
    }
    if has(
      "incorrect password attempt", "Sorry, try again", "ncorrect authentication attempt",
      "Authentication failed, try again")
    {
      return .sudoPasswordWrong
    }
    if has(
      "a password is required", " terminal is required", "no tty present", "interactive authentication is required")
    {
      return .sudoPasswordNeeded
    }
    if has("is not in the sudoers file", "is not allowed to execute", "may not run ", "I'm afraid I can't do that") {
      return .sudoNotAllowed
    }
    if has("Exec format error", "cannot execute binary file") { return .wrongArchitecture }
    if has("No space left on device", "Disk quota exceeded") { return .diskFull }
    // The agent's message for an unknown subcommand.
    if has("unknown command \"", "this key may start") { return .agentOutdated }
    if has(
      "Connection refused", "Connection timed out", "No route to host", "Network is unreachable", "Could not resolve",
      "Connection reset", "Connection closed by", "kex_exchange_identification", "Operation timed out",
      "not responding", "ssh_exchange_identification")
    {
      return .hostUnreachable
    }
    switch status {
    case .exited(127): return .agentMissing
    case .exited(126): return .agentMissing
    case .exited(69): return .agentNotRunning
    case .exited(255): return .hostUnreachable
    default:
      if has("command not found", "No such file or directory") { return .agentMissing }
      return .connectionLost
    }
  }

  /// The relevant part of the messages: the last meaningful line, at most 300 bytes.
  package static func summary(_ said: String) -> String {
    let lines = said.split(whereSeparator: \.isNewline).map(String.init)
      .filter { !$0.hasPrefix("@") && !$0.allSatisfy(\.isWhitespace) }
    return UntrustedHostText.plain(lines.last ?? "", 300)
  }
}
