import EaselAppliance
import EaselModel
import FoundationEssentials
import Testing

@Suite final class BoxUserTests {
  private let folder = FileManager.default.temporaryDirectory.path + "/easel-users-\(UUID().uuidString)"
  private let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl"
  private var users: BoxUsers { BoxUsers(folder: folder) }

  /// A box as the images of f395692d leave it, with the password `long enough`.
  init() throws {
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    let hash = "$argon2id$v=19$m=19456,t=2,p=1$HM5tLX3JBHcWWPO2hsoqKw$zjlOn+oO1pmS95a+rcM/QrKimZgjkS9G4USNerd62z0"
    try Data(hash.utf8).write(to: URL(filePath: folder + "/password"))
  }

  deinit { try? FileManager.default.removeItem(atPath: folder) }

  private func text(_ name: String) throws -> String {
    try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
  }

  private func logIn(_ name: String, _ password: String, waited: inout [Int]) -> Bool {
    (try? users.logIn(name, password: password) { waited.append($0) }) != nil
  }

  @Test func `the box's password is the first administrator's, and stays where earlier images read it`() throws {
    var waited: [Int] = []
    #expect(users.all == [.first] && logIn("admin", "long enough", waited: &waited))
    let old = try text("password")
    try users.put(BoxUser(name: "anna", role: .viewer), password: "her own one")
    #expect(try text("password") == old && logIn("anna", "her own one", waited: &waited) && waited.isEmpty)
    #expect(!logIn("anna", "long enough", waited: &waited) && !logIn("admin", "her own one", waited: &waited))
    try users.put(.first, password: "another one")
    #expect(try text("password") != old && logIn("admin", "another one", waited: &waited))
    #expect(throws: EaselError.self) { try users.remove("admin") }
    #expect(throws: EaselError.self) { try users.put(BoxUser(name: "admin", role: .operator), password: nil) }
    try users.remove("anna")
    try users.put(BoxUser(name: "anna", role: .viewer), password: nil)
    #expect(!logIn("anna", "her own one", waited: &waited) && !logIn("anna", "", waited: &waited))
  }

  @Test(arguments: ["admin", "nobody", "../password"])
  func `each wrong password doubles the delay, also for the right one`(name: String) throws {
    var waited: [Int] = []
    for _ in 0..<8 { #expect(!logIn(name, "wrong", waited: &waited)) }
    #expect(waited == [2, 4, 8, 16, 32, 60, 60])
    waited = []
    #expect(logIn("admin", "long enough", waited: &waited) && logIn("admin", "long enough", waited: &waited))
    #expect(waited == (name == "admin" ? [60] : []))
  }

  @Test func `a key opens only the console of its user, whatever else was typed`() throws {
    try users.put(BoxUser(name: "anna", role: .operator, keys: [" \(key) anna@laptop\r\n\(key)"]), password: nil)
    #expect(
      try text("authorized_keys")
        == "restrict,pty,command=\"/usr/bin/easel box console --logged-in --user anna\" \(key)\n")
    let refused = [
      BoxUser(name: "bob", role: .viewer, keys: [key]),
      BoxUser(name: "bob", role: .viewer, keys: ["command=\"sh\" \(key)"]),
      BoxUser(name: "bob\" x", role: .viewer), BoxUser(name: "", role: .viewer), BoxUser(name: "-bob", role: .viewer),
    ]
    for user in refused { #expect(throws: EaselError.self) { try users.put(user, password: nil) } }
    try users.remove("anna")
    #expect(try text("authorized_keys").isEmpty && users.all == [.first])
  }
}
