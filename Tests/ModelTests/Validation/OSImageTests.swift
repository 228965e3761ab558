import EaselModel
import FoundationEssentials
import Testing

struct OSImageTests {
  @Test(arguments: [
    "", "shop", "shop@", "@1", "shop@0", "shop@01", "shop@+1", "shop@1.0", "Shop@1", "a@1@2", "a b@1", "a@1000000000",
  ])
  func `a reference is a name and a plain number`(text: String) { #expect(OSImage.Reference(text) == nil) }

  @Test func `the status file of a box is read, and a damaged one is not`() throws {
    let text = "image=shop-os@2\nkubernetes=v1.33.4\nblessed=no\nstaged=\nfailed=10 3\nsecureBoot=yes\nencrypted=no\n"
    let status = try #require(ApplianceStatus(lines: text))
    #expect(status.image.description == "shop-os@2" && !status.blessed && status.failedVersions == [3, 10])
    #expect(status.warnings.count == 1 && status.warnings[0].contains("not encrypted"))
    for length in 0..<"image=shop-os@2\nkubernetes=v1.33.".count {
      #expect(ApplianceStatus(lines: String(text.prefix(length))) == nil)
    }
  }

  @Test func `a box reports hidden files and missing disks, and an earlier image none`() throws {
    let text = "image=shop-os@2\nkubernetes=v1.33.4\nsecureBoot=yes\nencrypted=yes\n"
    let status = try #require(ApplianceStatus(lines: text + "hiddenFiles=/etc/a b\t/etc/c\nmissingDisks=/var/mnt/d\n"))
    #expect(status.hiddenFiles == ["/etc/a b", "/etc/c"] && status.missingDisks == ["/var/mnt/d"])
    #expect(status.warnings.count == 3)
    #expect(ApplianceStatus(lines: text + "hiddenFiles=\nmissingDisks=\n") == ApplianceStatus(lines: text))
  }

  @Test func `the image of a cluster and the tunnel of a host are stored`() throws {
    var cluster = Cluster.Spec(
      profile: .init(name: "kubeadm", version: "1.0.0"), kubernetesVersion: OSImage.demos[1].kubernetesVersion)
    cluster.use(OSImage.demos[0])
    #expect(try JSONDecoder().decode(Cluster.Spec.self, from: JSONEncoder().encode(cluster)) == cluster)
    var host = Host.Spec(transport: .ssh, address: "192.0.2.1")
    host.tunnel = Host.Tunnel(key: "key", gatewayPort: 7422)
    #expect(try JSONDecoder().decode(Host.Spec.self, from: JSONEncoder().encode(host)) == host)
  }
}
