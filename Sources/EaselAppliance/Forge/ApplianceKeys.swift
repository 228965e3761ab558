import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import Glibc

/// The keys of an image: one that the firmware and the boxes trust, and one that signs its content.
struct ApplianceKeys {
  let folder: String

  var certificate: String { folder + "/secure-boot.crt" }
  var contentKey: String { folder + "/content.key" }
  private var all: [String] { [folder + "/secure-boot.key", certificate, contentKey] }

  /// - Returns: whether it has created them.
  func ensure(name: String, outside definition: String) throws -> Bool {
    guard !(folder + "/").hasPrefix(definition + "/") else {
      throw EaselError(
        .usage, .keysInDefinition, "the keys would be inside the definition, and be shared with it",
        advice: "give --keys a folder outside \(definition)")
    }
    if all.contains(where: TextFile.exists) {
      try requireComplete()
      return false
    }
    guard findProgram("openssl") != nil else {
      throw EaselError(.failed, .toolMissing, "creating the keys needs openssl", advice: "install the package openssl")
    }
    try makeFolder(folder)
    _ = chmod(folder, 0o700)
    // All firmware verifies RSA with 2048 bits; none checks the certificate's dates.
    try Program.run([
      "openssl", "req", "-x509", "-newkey", "rsa:2048", "-sha256", "-nodes", "-days", "36500", "-subj", "/CN=\(name)",
      "-keyout", all[0], "-out", certificate,
    ])
    try Minisign.SecretKey().write(to: contentKey, password: "")
    return true
  }

  func requireComplete() throws {
    guard let missing = all.first(where: { access($0, R_OK) != 0 }) else { return }
    throw EaselError(
      .notFound, .keyNotFound, "\(missing) does not exist or cannot be read",
      advice: "restore the folder of the keys: installed boxes take no image that is signed with others")
  }
}
