import EaselContent
import EaselModel
import EaselPlans
import EaselProcess
import EaselSiteAPI
import EaselTerminal
import Glibc
import Synchronization
import Testing

@testable import EaselConsole

/// What the site's hosts are supplied from: looked at, verified, downloaded and brought in.
struct ContentTests {
  private static let old = KubernetesVersion("v1.31.4")!
  private static let new = KubernetesVersion("v1.35.6")!

  /// A console on a real site.
  private func player(
    _ size: Size = Size(width: 80, height: 24), _ versions: [KubernetesVersion] = [old, new],
    _ site: (inout SiteSnapshot) -> Void = { _ in }, _ furnish: @escaping (inout ConsoleEnvironment) -> Void = { _ in }
  ) async -> (Player, FrozenSite) {
    var snapshot = Fixture.site.snapshot
    snapshot.site.spec.simulation = nil
    site(&snapshot)
    var index = versions.isEmpty ? ContentIndex() : ContentIndex.synthetic(versions: versions)
    index.items.removeAll { $0.name == "kubectl" && $0.version == "\(Self.old)" }
    let content = SiteContent(path: "/var/lib/easel/content", index: index, signer: versions.isEmpty ? nil : "alice")
    let frozen = FrozenSite(SiteView(snapshot))
    let player = Player(frozen, size: size) { environment in
      environment.fake.contentFolder = { $0.site.spec.contentDirectory ?? "/var/lib/easel/content" }
      environment.fake.content = { _ in content }
      environment.fake.versions = { _ in versions }
      environment.fake.verify = { path in
        if path.contains("kubelet") { throw EaselError(.failed, reported: "WrongDigest", "has another digest") }
      }
      furnish(&environment)
    }
    await player.user.settle()
    return (player, frozen)
  }

  @Test func `the content looks as it did`() async throws {
    for size in GoldenTests.sizes {
      let (player, _) = await player(size)
      await player.press(.c("9"))
      try Golden.compare(player.user.grid, with: "content.\(size.width)x\(size.height)")
      await player.press(.enter, .c("v"))
      try Golden.compare(player.user.grid, with: "content-verified.\(size.width)x\(size.height)")
    }
  }

  @Test func `versions are listed with what they lack and whose key has signed them`() async {
    let (player, _) = await player()
    await player.press(.c("9"))
    #expect(player.shows("signed by alice") && player.shows("complete") && player.shows("1 file missing"))
    await player.press(.down)
    #expect(player.shows("missing: binary kubectl v1.31.4"), "\(player.screen)")
  }

  @Test func `files are compared with their digests, and what is wrong is named`() async {
    let (player, _) = await player()
    await player.press(.c("9"), .enter)
    #expect(player.shows("Files of v1.35.6") && player.shows("not yet"))
    await player.press(.c("C"))
    #expect(player.shows("1 file does not match the index"))
    await player.press(.c("/"))
    await player.type("kubelet")
    #expect(player.shows("has another digest"))
    await player.press(.enter, .escape, .escape, .enter)
    #expect(player.shows("2026-09-21 14:21:07"), "when it was verified is remembered: \(player.screen)")
  }

  @Test func `a download says how much it is before it begins, then how it goes`() async throws {
    let (player, _) = await player(Size(width: 80, height: 24), []) { _ in
    } _: { environment in
      environment.fake.size = { version in
        if version != "v1.36" { throw EaselError(.usage, reported: "InvalidVersion", "\(version) is no version") }
        return DownloadEstimate(
          version: "v1.36.1", description: "Kubernetes v1.36.1 for amd64: about 430 MB from dl.k8s.io, registry.k8s.io")
      }
      environment.blocking = { onOwnThread($0) }
      environment.fake.transfer = { _, observer in
        while observer(.progress(line: "120 MB of 430 MB  12 MB/s  25s left  kubelet v1.36.1 amd64")) == true {
          usleep(1000)
        }
        throw EaselError(.interrupted, .transferStopped, "was stopped")
      }
    }
    await player.press(.c("9"))
    try Golden.compare(player.user.grid, with: "content-none.80x24")
    await player.press(.c("c"))
    await player.type("next")
    await player.press(.enter)
    #expect(player.shows("next is no version"))
    for _ in "next" { await player.press(.backspace) }
    await player.type("1.36")
    await player.press(.enter)
    #expect(player.shows("about 430 MB from dl.k8s.io"))
    await player.press(.tab, .enter)
    for _ in 0..<10_000 where !player.shows("120 MB") { await player.look() }
    #expect(player.shows("Kubernetes v1.36.1: 120 MB of 430 MB  12 MB/s  25s left"), "\(player.screen)")
    try Golden.compare(player.user.grid, with: "content-download.80x24")
    await player.press(.c("A"))
    for _ in 0..<10_000 where !player.shows("was stopped") { await player.look() }
    #expect(player.shows("was stopped"), "\(player.screen)")
  }

  @Test func `a folder is read before it is imported`() async throws {
    let begun = Shared()
    let index = ContentIndex.synthetic(versions: [Self.new])
    let (player, _) = await player(Size(width: 80, height: 24), []) { _ in
    } _: { environment in
      environment.fake.readContent = { path in
        if path != "/media/stick" {
          throw EaselError(.failed, reported: "ContentUnreadable", "there is no content.json in it")
        }
        return SiteContent(path: path, index: index)
      }
      environment.fake.transfer = { request, _ in
        begun.value.withLock { $0 = (request as? AddContent)?.from }
        throw FakeServices.unavailable
      }
    }
    await player.press(.c("9"), .c("<"))
    await player.type("/nowhere")
    await player.press(.enter)
    #expect(player.shows("there is no content.json in it"))
    for _ in "/nowhere" { await player.press(.backspace) }
    await player.type("/media/stick")
    await player.press(.enter)
    #expect(player.shows("It is complete for Kubernetes v1.35.6."))
    try Golden.compare(player.user.grid, with: "content-import.80x24")
    await player.press(.tab, .enter)
    #expect(begun.value.withLock { $0 } == "/media/stick")
  }

  @Test func `the wizard offers what is here, and what is published once somebody asks`() async throws {
    let (player, _) = await player(Size(width: 80, height: 24), [Self.old]) { _ in
    } _: { environment in
      environment.fake.published = { _ in [Self.old, Self.new] }
    }
    await player.press(.c("2"), .c("c"), .enter)
    await player.type("plant")
    #expect(player.shows("v1.31.4") && !player.shows("v1.35.6"))
    await player.press(.control("f"))
    #expect(player.shows("v1.35.6") && player.shows("to be downloaded"), "\(player.screen)")
    try Golden.compare(player.user.grid, with: "wizard-published.80x24")
  }

  @Test(arguments: [Site.Downloads.allow, .forbid])
  func `a site says whether newer versions are looked for`(downloads: Site.Downloads) async {
    let (player, _) = await player(Size(width: 80, height: 24), [Self.old]) { site in
      site.site.spec.downloads = downloads
    } _: { environment in
      environment.fake.published = { _ in [Self.new] }
    }
    await player.press(.c("2"), .c("c"), .enter)
    #expect(player.shows("v1.35.6") == (downloads == .allow))
    await player.press(.control("f"))
    #expect(player.shows("v1.35.6") == (downloads == .allow))
  }

  private final class Shared: Sendable { let value = Mutex<String?>(nil) }

  @Test func `the page shows the allowed sources`() async {
    let (player, _) = await player(
      Size(width: 80, height: 24), [Self.new], { _ in },
      { environment in
        environment.fake.reply = { request in
          var trust = try TrustList(state: "/nonexistent")
          trust.sources = ["a.example", "b.example"]
          return request is GetContentSettings ? ContentSettings(folder: "", trust: trust, site: nil) : nil
        }
      })
    await player.go("content")
    #expect(player.shows("allowed sources: a.example, b.example"))
  }
}
