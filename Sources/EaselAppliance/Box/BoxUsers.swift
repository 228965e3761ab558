import CSodium
import EaselFiles
import EaselModel
import FoundationEssentials
import Glibc

/// Someone who can log in to a box: on its screen with a password, and over SSH with a key.
package struct BoxUser: Codable, Sendable, Hashable {
  /// The first administrator, who has the box's own password and the keys of its image.
  package static let first = BoxUser(name: "admin", role: .administrator)

  package var name: String
  package var role: UserRole
  /// Lines of .pub files.
  package var keys: [String]

  package init(name: String, role: UserRole, keys: [String] = []) {
    (self.name, self.role, self.keys) = (name, role, keys)
  }

  package static func nameProblem(_ name: String) -> String? {
    let isValid =
      name.utf8.count <= 32 && name.utf8.first.map { (97...122).contains($0) } == true
      && name.utf8.allSatisfy { "abcdefghijklmnopqrstuvwxyz0123456789-_.".utf8.contains($0) }
    return isValid
      ? nil : "a name starts with a lower-case letter, and has up to 32 of them, digits, dots, dashes and underscores"
  }

  package static func keyProblem(_ line: String) -> String? {
    ApplianceDefinition.publicKey(line) == nil
      ? "this is not the text of a public key, such as: ssh-ed25519 AAAA..." : nil
  }
}

/// The users in a box's state folder. The first administrator's password stays in the file `password`, where earlier images read it.
package struct BoxUsers: Sendable {
  private struct Stored: Codable {
    var users = [BoxUser.first]
    /// Argon2id hashes by name.
    var passwords: [String: String] = [:]
  }

  private let folder: String

  package init(folder: String) { self.folder = folder }

  /// If the file is damaged, the first administrator can still log in.
  private var stored: Stored {
    TextFile.read(folder + "/users.json").flatMap { try? Stored(json: Array($0.utf8)) }
      ?? Stored()
  }

  package var all: [BoxUser] { stored.users }

  /// - Throws: `NoRole` (refused).
  package func user(named name: String) throws -> BoxUser {
    guard let user = all.first(where: { $0.name == name }) else {
      throw EaselError(.refused, .noRole, "this box has no user \(name.escapingControls)")
    }
    return user
  }

  /// Adds or changes a user.
  ///
  /// - Parameter password: nil keeps the present one. Without any, the user logs in only over SSH.
  package func put(_ user: BoxUser, password: String?) throws {
    var stored = stored
    let keys = (stored.users.filter { $0.name != user.name } + [user]).flatMap(\.keys).map(
      ApplianceDefinition.publicKey)
    if let problem = BoxUser.nameProblem(user.name) ?? user.keys.compactMap(BoxUser.keyProblem).first
      ?? password.flatMap(BoxSettings.passwordProblem)
      ?? (Set(keys).count < keys.count ? "a user of this box has this key already" : nil)
    {
      throw EaselError(.usage, .invalidSetting, problem)
    }
    if user.role < .administrator { try requireOther(user.name) }
    if let password {
      if user.name == BoxUser.first.name {
        try TextFile.write(Self.hash(password), to: folder + "/password", mode: 0o600)
      } else {
        stored.passwords[user.name] = try Self.hash(password)
      }
      _ = unlink(failureFile(of: user.name))
    }
    if let index = stored.users.firstIndex(where: { $0.name == user.name }) {
      stored.users[index] = user
    } else {
      stored.users.append(user)
    }
    try store(stored)
  }

  package func remove(_ name: String) throws {
    try requireOther(name)
    var stored = stored
    stored.users.removeAll { $0.name == name }
    stored.passwords[name] = nil
    try store(stored)
  }

  /// Each wrong password doubles the delay before the next check, up to a minute. The delay comes first, and the count is on the disk,
  /// so neither hanging up nor a reboot saves time.
  ///
  /// - Throws: `WrongPassword` (refused), also for an unknown name.
  package func logIn(_ name: String, password: String, delay: (_ seconds: Int) -> Void) throws {
    let file = failureFile(of: all.contains { $0.name == name } ? name : "?")
    let failures = TextFile.read(file).flatMap { Int($0) } ?? 0
    if failures > 0 { delay(min(60, 1 << min(failures, 6))) }
    // A full disk must not lock everyone out.
    let isCounted = (try? TextFile.write("\(min(failures, 6) + 1)", to: file, mode: 0o600)) != nil
    if !isCounted { delay(2) }
    let hash = name == BoxUser.first.name ? TextFile.read(folder + "/password") : stored.passwords[name]
    guard let hash, sodium_init() >= 0, crypto_pwhash_str_verify(hash, password, UInt64(password.utf8.count)) == 0
    else {
      throw EaselError(
        .refused, .wrongPassword, all.count > 1 ? "the name or the password is wrong" : "the password is wrong")
    }
    _ = unlink(file)
  }

  private func failureFile(of name: String) -> String { "\(folder)/failed-logins/\(name)" }

  private func requireOther(_ name: String) throws {
    guard name == BoxUser.first.name else { return }
    throw EaselError(.refused, .notApplicable, "\(name) stays an administrator, so that the box always has one")
  }

  private func store(_ stored: Stored) throws {
    try TextFile.write(
      String(decoding: try JSONEncoder().encode(stored), as: UTF8.self), to: folder + "/users.json", mode: 0o600)
    let lines = stored.users.flatMap { user in
      user.keys.compactMap(ApplianceDefinition.publicKey).map {
        "restrict,pty,command=\"/usr/bin/easel box console --logged-in --user \(user.name)\" \($0)\n"
      }
    }
    try TextFile.write(lines.joined(), to: folder + "/authorized_keys", mode: 0o600)
  }

  private static func hash(_ password: String) throws -> String {
    var hash = [CChar](repeating: 0, count: Int(crypto_pwhash_STRBYTES))
    // Argon2id with OWASP's limits: 19 MiB, two passes.
    guard sodium_init() >= 0, crypto_pwhash_str(&hash, password, UInt64(password.utf8.count), 2, 19 << 20) == 0 else {
      throw EaselError(.failed, .outOfMemory, "there is not enough memory to store the password")
    }
    return String(decoding: hash.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }
}
