/// Finds people who work on the host. It reads the processes, as not every system has utmp or logind.
struct Logins {
  private struct Process {
    let name: Substring
    let parent: Substring
    let hasTerminal: Bool

    /// Reads `PID (NAME) STATE PARENT GROUP SESSION TERMINAL ...` (proc_pid_stat(5)); nil for a zombie.
    init?(stat: String) {
      let bytes = stat.utf8
      guard let open = bytes.firstIndex(of: 40), let close = bytes.lastIndex(of: 41), open < close else { return nil }
      let fields = bytes[close...].split(separator: 32, maxSplits: 6).map(Substring.init)
      guard fields.count > 5, fields[1] != "Z" else { return nil }
      name = Substring(bytes[open..<close].dropFirst())
      parent = fields[2]
      hasTerminal = fields[5] != "0"
    }
  }

  private static let shells: Set<Substring> = ["sh", "ash", "bash", "csh", "dash", "fish", "ksh", "tcsh", "zsh"]
  private static let servers: Set<Substring> = ["sshd", "sshd-session", "sshd-auth", "dropbear"]

  var proc = "/proc"

  /// A shell on a terminal, also in tmux, or a command that came by ssh. Easel's own sessions and those in pods do not count.
  var first: String? {
    var processes: [Substring: Process] = [:]
    for id in Files.names(in: proc) ?? [] where id.first?.isNumber == true {
      processes[id[...]] = Files.text("\(proc)/\(id)/stat").flatMap(Process.init)
    }
    let namespace = Files.linkTarget("\(proc)/self/ns/pid")
    let logins = processes.filter { id, process in
      let isRemote =
        Self.servers.contains(processes[process.parent]?.name ?? "") && !Self.servers.contains(process.name)
      return (isRemote || process.hasTerminal && Self.shells.contains(process.name))
        && Files.linkTarget("\(proc)/\(id)/ns/pid") == namespace && !isOwn(id, process)
    }
    return logins.min { Int($0.key) ?? 0 < Int($1.key) ?? 0 }.map { "\($1.name), process \($0)" }
  }

  /// A site's connection to the agent, a host's tunnel to a site, or the console of a box.
  private func isOwn(_ id: Substring, _ process: Process) -> Bool {
    let words = (Files.text("\(proc)/\(id)/cmdline") ?? "").split { $0.isWhitespace || "\0\"';".contains($0) }
    return words.isEmpty || words.contains { $0.hasSuffix("easel-agent") || $0 == "easel" || $0.hasSuffix("bin/easel") }
      || process.name == "easel"
  }
}
