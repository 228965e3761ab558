import EaselModel
import Foundation
import Testing

@testable import EaselClusterAPI

/// SSH keys, hardening, encryption and logins in controller mode.
@Suite struct SettingsTests {
  static func secure(_ spec: inout Cluster.Spec) {
    spec.settings.hardened = true
    spec.settings.encryptSecrets = true
    spec.settings[login: "harbor.example"].login = true
  }

  private func configuration(_ blueprint: Blueprint) throws -> JSON {
    try #require(blueprint.objects.first { $0.kind == "KubeadmControlPlane" }).spec.kubeadmConfigSpec
  }

  @Test(arguments: [
    "ssh-ed25519 AAAAa ann\nssh-rsa AAAAb bob, at home", "ssh-ed25519 AAAAa ann, ssh-rsa AAAAb bob, at home",
    "\u{FEFF}# keys\r\nssh-ed25519 AAAAa ann\r\n\r\nssh-rsa AAAAb bob, at home\r\n",
  ])
  func `several keys are taken as people write them`(text: String) throws {
    let users = try configuration(Samples.blueprint(.aws, values: ["sshPublicKey": text])).users
    #expect(users.array?.first?.sshAuthorizedKeys == ["ssh-ed25519 AAAAa ann", "ssh-rsa AAAAb bob, at home"])
  }

  @Test func `a line that is no key is refused`() {
    #expect(throws: EaselError.self) { try Samples.blueprint(.aws, values: ["sshPublicKey": "ssh-rsa AAAAb\nbob.pub"]) }
  }

  @Test(arguments: Environment.all)
  func `each file comes from a Secret that Easel writes, and only control planes get the key`(environment: Environment)
    throws
  {
    let blueprint = try Samples.blueprint(environment, change: Self.secure)
    let login = try #require(blueprint.loginSecret(["harbor.example.registry-login": "YTpi"]))
    let key = blueprint.encryptionSecret(Blueprint.newEncryptionConfiguration())
    func sources(_ files: JSON) -> [JSON] { (files.array ?? []).map(\.contentFrom.secret.name).filter { $0 != .null } }
    #expect(Array(try sources(configuration(blueprint).files).suffix(2)) == [key.metadata.name, login.metadata.name])
    for template in blueprint.objects where template.kind == "KubeadmConfigTemplate" {
      let names = sources(template.spec.template.spec.files)
      #expect(names.contains(login.metadata.name) && !names.contains(key.metadata.name))
    }
    #expect(
      Data(base64Encoded: login.data["value"].string ?? "")
        == Data(#"{"auths":{"harbor.example":{"auth":"YTpi"}}}"#.utf8))
    let flags = try configuration(blueprint).clusterConfiguration.apiServer.extraArgs.array?.map(\.name) ?? []
    #expect(flags.contains("encryption-provider-config") && flags.contains("audit-log-path"))
  }

  @Test func `another login replaces all machines, and a site without it leaves the Secret alone`() throws {
    let before = try Samples.blueprint(.aws, change: Self.secure)
    var after = before
    after.spec.settings[login: "harbor.example"].loginRevision += 1
    #expect(after.replacedGroups(since: before.spec) == [nil, "workers", "batch"])
    #expect(after.loginSecret([:]) == nil)
  }
}
