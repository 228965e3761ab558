import FoundationEssentials
import Testing

@testable import EaselClusterAPI

@Suite struct CredentialsPathTests {
  @Test func `a clouds file is searched for in gophercloud's order`() throws {
    let home = "\(FileManager.default.temporaryDirectory.path)/easel-\(UUID())"
    defer { try? FileManager.default.removeItem(atPath: home) }
    func found(named: String = "") -> String? {
      CredentialsFile.openstack.usualPath(
        environment: ["HOME": home, "OS_CLIENT_CONFIG_FILE": named], workingDirectory: "\(home)/project")
    }
    for folder in ["\(home)/.config/openstack", "\(home)/project"] {
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      try Data().write(to: URL(filePath: "\(folder)/clouds.yaml"))
      #expect(found() == "\(folder)/clouds.yaml")
    }
    #expect(found(named: "\(home)/missing.yaml") == nil)
  }
}
