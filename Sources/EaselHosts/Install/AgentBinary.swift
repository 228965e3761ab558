import EaselModel
import EaselProcess
import Glibc

/// Where the agent's programs are: beside `easel`, or where packages put them.
package enum AgentBinary {
  /// As `uname -m` prints them.
  package static let machines = ["x86_64", "aarch64"]
  #if arch(arm64)
    package static let ownMachine = "aarch64"
  #else
    package static let ownMachine = "x86_64"
  #endif

  package static let otherMachine = machines[ownMachine == machines[0] ? 1 : 0]

  /// A file for an architecture: in `<exe>/` for this program's own, in `<exe>/MACHINE/`, or in `<exe>/../lib/easel/agents/MACHINE/`.
  /// Nil if none of them has it.
  package static func path(of name: String = "easel-agent", for machine: String = ownMachine) -> String? {
    guard machines.contains(machine) else { return nil }
    let parts = ThisMachine.program().split(separator: "/").dropLast()
    let folder = parts.reduce("") { "\($0)/\($1)" }
    let parent = parts.dropLast().reduce("") { "\($0)/\($1)" }
    let folders =
      (machine == ownMachine ? [folder] : []) + ["\(folder)/\(machine)", "\(parent)/lib/easel/agents/\(machine)"]
    return folders.map { "\($0)/\(name)" }.first { access($0, R_OK) == 0 }
  }

  /// The agent for a host.
  ///
  /// - Parameters:
  ///   - own: the one for this program's architecture.
  ///   - bits: of the host's programs, which can differ from its kernel's.
  /// - Throws: `WrongArchitecture`.
  package static func path(for machine: String, bits: String = "64", on host: String, own: String) throws -> String {
    if ["armv6l", "armv7l", "armv8l", "i686"].contains(machine) || bits == "32" {
      var error = HostFailure.wrongArchitecture.error(host, "it runs a 32-bit system (\(machine))")
      error.remedy = "install a 64-bit system; for a Raspberry Pi, choose \"Raspberry Pi OS Lite (64-bit)\""
      throw error
    }
    if let path = machine == ownMachine ? own : path(for: machine) { return path }
    var error = HostFailure.wrongArchitecture.error(host, "uname -m prints \(machine)")
    if machines.contains(machine) {
      error.remedy =
        "this installation has no agent for it: install a package with the agents of both architectures, as make cross builds them"
    }
    throw error
  }
}
