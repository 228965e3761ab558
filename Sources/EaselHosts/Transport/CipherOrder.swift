import EaselProcess
import Synchronization

/// OpenSSH offers ChaCha20 first, which takes several times the processor time of AES-GCM on a processor with AES instructions.
/// Easel changes only the order of what the user's configuration allows.
enum CipherOrder {
  private static let preferred = "aes256-gcm@openssh.com"
  private static let known = Mutex<[[String]: [String]]>([:])

  /// The options for ssh, from what `ssh -G` prints for a destination.
  static func options(from configuration: String) -> [String] {
    let line = configuration.split(separator: "\n").first { $0.hasPrefix("ciphers ") } ?? ""
    let allowed = line.dropFirst("ciphers ".count).split(separator: ",").map(String.init)
    guard allowed.first?.hasPrefix("chacha20") == true, allowed.contains(preferred) else { return [] }
    return ["-c", ([preferred] + allowed.filter { $0 != preferred }).joined(separator: ",")]
  }

  /// ssh is asked once for each destination.
  static func options(for target: SSHTarget, program: String) async -> [String] {
    let key = [program] + target.selection + [target.destination]
    if let options = known.withLock({ $0[key] }) { return options }
    guard let options = await target.configuration(program: program).map(options(from:)) else { return [] }
    known.withLock { $0[key] = options }
    return options
  }
}
