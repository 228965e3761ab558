import EaselModel
import Testing

@testable import EaselAgent

@Suite struct KeyRotationTests {
  private let folder = TestFolder()

  private func plane(_ name: String, providers: String = "aescbc: {keys: [{name: '1', secret: AA==}]}") throws
    -> KeyRotation
  {
    let text = "resources:\r\n- {resources: [secrets], providers: [\(providers), identity: {}]} # mine\r\n"
    try Files.replace("\(folder.path)/\(name)", mode: 0o600, bytes: Array(text.utf8))
    return KeyRotation(path: "\(folder.path)/\(name)")
  }

  private func names(_ plane: KeyRotation) -> [Substring] {
    Files.text(plane.path)!.encryptionKeys.map { $0.name.dropFirst("aescbc/".count) }
  }

  @Test func `a renewal after an aborted one leaves all with the same keys, and loses none`() throws {
    let planes = try [plane("a"), plane("b")]
    for name in ["aborted", "new", "new"] { try planes[0].add(name, from: []) }
    try planes[1].add("new", from: Files.read(planes[0].path))
    #expect(names(planes[1]) == ["1", "aborted", "new"])
    for plane in planes + planes { try plane.use("new") }
    #expect(names(planes[1]) == ["new", "1", "aborted"] && Files.text(planes[0].path) == Files.text(planes[1].path))
    #expect(Files.text(planes[0].path)?.contains("identity: {}") == true)
  }

  @Test(arguments: ["kms: {name: vault}", "aescbc: {keys: [{name: '1', secret: BB==}]}", "["])
  func `a file that does not fit stays as it is`(providers: String) throws {
    let (first, other) = try (plane("a"), plane("b", providers: providers))
    let before = Files.text(other.path)
    try first.add("new", from: [])
    #expect(throws: EaselError.self) { try other.add("new", from: Files.read(first.path)) }
    #expect(throws: EaselError.self) { try other.use("new") }
    #expect(Files.text(other.path) == before)
  }
}
