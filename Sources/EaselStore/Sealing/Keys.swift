import CSodium
import EaselModel
import Glibc

/// The site's two keys: files of 32 random bytes that only the owner can read, created with the site.
struct Keys {
  let directory: StoreFolder

  static let size = 32

  /// Creates missing keys.
  static func create(in directory: StoreFolder) throws {
    try startSodium()
    for file in [directory.sealKey, directory.auditKey] where try directory.contents(of: file) == nil {
      var key = [UInt8](repeating: 0, count: size)
      randombytes_buf(&key, size)
      try directory.replace(file, with: key)
      sodium_memzero(&key, size)
    }
  }

  func seal() throws -> [UInt8] { try load(directory.sealKey, without: "its secrets cannot be read") }
  func audit() throws -> [UInt8] { try load(directory.auditKey, without: "its audit log cannot be written or checked") }

  private func load(_ file: String, without: String) throws -> [UInt8] {
    try Self.startSodium()
    try refuseExposed(file)
    guard let key = try directory.contents(of: file), key.count == Self.size else {
      throw EaselError(
        .failed, .keyMissing, "reading \(file): the site's key is missing or damaged, \(without)",
        advice: "restore the key file from a backup of the state directory")
    }
    return key
  }

  /// A key that others can read, or that another user created, protects nothing: refuse it until the user has checked
  /// it.
  private func refuseExposed(_ file: String) throws {
    var status = stat()
    guard lstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return }
    guard status.st_uid == geteuid() else { throw StoreFailure.notOwner(file) }
    guard status.st_mode & 0o077 != 0 else { return }
    throw EaselError(
      .refused, .keyExposed, "reading \(file): other users may read or change the site's key",
      advice: "check who could read it, then: chmod 600 \(file.shellWord)")
  }

  static func startSodium() throws {
    if sodium_init() < 0 {
      throw EaselError(.failed, .storeFailed, "starting libsodium: found no source of random numbers")
    }
  }
}
