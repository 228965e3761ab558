package import EaselModel
internal import EaselProcess
internal import Glibc

extension Actor {
  /// Who runs this process: the Unix user (through sudo, who called it), and where from when SSH says so. The environment is
  /// believed only where the kernel knows no better.
  ///
  /// - Parameter name: stands for the Unix user, where several people share one.
  package static func current(
    named name: String? = nil, environment: [String: String] = ProcessEnvironment.current()
  ) -> Actor {
    let account = getpwuid(getuid()).map { String(cString: $0.pointee.pw_name) }
    let caller = getuid() == 0 ? environment["SUDO_USER"] : nil
    let user = name ?? caller ?? account ?? environment["USER"] ?? "uid \(getuid())"
    let from = (environment["SSH_CONNECTION"] ?? environment["SSH_CLIENT"])?.split(separator: " ").first
    return Actor(name: from.map { "\(user) (\($0))" } ?? user)
  }
}
