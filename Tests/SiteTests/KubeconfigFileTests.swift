import EaselFiles
import FoundationEssentials
import Testing

@testable import EaselCLI

/// `easel kubeconfig --file` may be pointed at kubectl's own file.
@Suite struct KubeconfigFileTests {
  private static func config(_ names: String..., token: String = "new") -> String {
    "contexts:\n" + names.map { "- {name: \($0)}\n" }.joined() + "users:\n- {name: admin, user: {token: \(token)}}\n"
  }

  @Test(arguments: [
    (config("other"), true), (config("shop", "other"), true), ("my notes\n", true), ("{ malformed", true),
    (config("shop") + "clusters:\n- {name: shop, cluster: {certificate-authority-data: b3RoZXI=}}\n", true),
    (config("shop", token: "old"), false), ("", false),
  ])
  func `a file is kept as a copy unless it is of the same cluster`(old: String, isKept: Bool) throws {
    let folder = try TemporaryFolder(prefix: "/tmp/easel-test-")
    try TextFile.write(old, to: folder.path + "/config")
    try keepOtherContent(of: folder.path + "/config", besides: Self.config("shop"))
    let copies = try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { $0 != "config" }
    #expect(copies.map { TextFile.read("\(folder.path)/\($0)") } == (isKept ? [old] : []))
  }
}
