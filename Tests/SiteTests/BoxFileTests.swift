import EaselAppliance
import EaselContent
import EaselModel
import FoundationEssentials
import Testing

/// appliance.yaml and box.yaml, as people write them.
final class BoxFileTests {
  private let folder = FileManager.default.temporaryDirectory.path + "/easel-box-\(UUID().uuidString)"
  private let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl"

  deinit { try? FileManager.default.removeItem(atPath: folder) }

  private func write(_ text: String, to name: String) throws {
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    try Data(text.utf8).write(to: URL(filePath: "\(folder)/\(name)"))
  }

  private func definition(_ more: String) throws -> ApplianceDefinition {
    try write("name: shop-os\nversion: 2\nkubernetes: v1.33\nkeys: ../keys\n" + more, to: "appliance.yaml")
    return try ApplianceDefinition.read(folder: folder)
  }

  private func answers(_ text: String) throws -> BoxAnswers {
    try write(text, to: "box.yaml")
    return try BoxAnswers.read(folder + "/box.yaml")
  }

  @Test func `a new definition is valid, and its keys are outside it and are kept`() throws {
    let (path, keys) = (folder + "/shop-os", folder + "/my \"keys\"")
    #expect(throws: EaselError.self) { try ApplianceDefinition.create(folder: path, keys: path + "/keys") }
    #expect(try ApplianceDefinition.create(folder: path, keys: keys))
    #expect(try ApplianceDefinition.read(folder: path).keys == keys)
    #expect(throws: EaselError.self) { try ApplianceDefinition.create(folder: path, keys: keys) }
    #expect(try !ApplianceDefinition.create(folder: folder + "/other-os", keys: keys))
  }

  @Test(arguments: [
    "packages: [\"a\\n[Validation]\"]", "packages: [a b]", "packages: [-o]", "kernel: a,b", "kernelOptions: [a b]",
    "healthTimeout: 1",
    "sshKeys: [~/.ssh/id_ed25519.pub]", "mirror: \"http://a/\\nTrusted: yes\"", "images: [A B]", "pakages: []",
    "keyboard: \"de\\nA=b\"",
  ])
  func `a value that would become configuration is refused`(line: String) {
    #expect(throws: EaselError.self) { try definition(line) }
  }

  @Test func `a key opens only the console, unless the definition grants a shell`() throws {
    let path = "mkosi.extra/usr/share/easel/authorized_keys"
    let version = OSImage.demos[0].kubernetesVersion
    let closed = try definition("sshKeys: [\"\(key) me\\nssh-rsa other\"]").configuration(kubernetes: version)
    #expect(closed[path]?.text == "restrict,pty,command=\"/usr/bin/easel box console --logged-in\" \(key)\n")
    #expect(
      try definition("shell: true\nsshKeys: [\(key)]").configuration(kubernetes: version)[path]?.text == key + "\n")
  }

  @Test func `the program has every asset as it is in the checkout`() throws {
    let assets = "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/") + "/assets/appliance/"
    let names = try FileManager.default.subpathsOfDirectory(atPath: assets).filter { $0.contains(".") }
    #expect(Set(names) == Set(ApplianceAssets.all.keys))
    for name in names {
      #expect(try String(contentsOfFile: assets + name, encoding: .utf8) == ApplianceAssets.all[name], "\(name)")
    }
  }

  @Test func `answers from Windows are the same, and a password of digits stays text`() throws {
    let clean = try answers("disk: auto\npassword: 00112233\nvlan: 20\n")
    #expect(
      try answers("\u{feff}disk: auto\r\npassword: 00112233\r\nvlan: 20\r\n") == clean && clean.secret == "00112233")
  }

  @Test(arguments: [
    "address: 10.0.0.5", "gateway: 10.0.0.1", "vlan: 0", "dns: [x]", "hostname: A", "join: x", "disk: sda",
    "proxy: a b", "disk: /dev/", "disk: /dev/disk/by-label/data", "disk: /dev/disk/by-id/",
    "disk: /dev/disk/by-id/ata-a-part1",
  ])
  func `a wrong answer is refused with its field`(line: String) {
    let error = #expect(throws: EaselError.self) { try answers("password: long enough\n" + line) }
    #expect(error?.field == String(line.prefix { $0 != ":" }))
  }

  @Test func `answers never erase an installation, or a disk that they do not name`() throws {
    func disks(_ contents: BoxStatus.Disk.Contents...) -> [BoxStatus.Disk] {
      contents.enumerated().map { BoxStatus.Disk(path: "/dev/d\($0)", bytes: 64 << 30, contents: $1, model: "") }
    }
    let (auto, named) = (
      try answers("password: long enough\ndisk: auto"), try answers("password: long enough\ndisk: /dev/d0")
    )
    #expect(try auto.target(among: disks(.used, .empty)) == "/dev/d1" && named.target(among: disks(.used)) == "/dev/d0")
    #expect(try auto.target(among: disks(.installed, .empty)) == nil && named.target(among: disks(.installed)) == nil)
    for unclear in [disks(.used), disks(.empty, .empty), []] {
      #expect(throws: EaselError.self) { try auto.target(among: unclear) }
    }
  }

  /// The disk that an answer erases, or the code of its refusal. The disks are lines of `install disks`, with "|" for a tab.
  private func target(_ answer: String, among lines: String...) throws -> String? {
    let answers = try answers("password: long enough\ndisk: \(answer)")
    let text = lines.joined(separator: "\n").replacing("|", with: "\t").replacing("BIG", with: "\(64 << 30)")
    let disks = LocalBoxService.disks(in: text.trimmed)
    try #require(disks.count == lines.count)
    do { return try answers.target(among: disks) } catch let error as EaselError { return error.code }
  }

  @Test(arguments: [
    ("sda", "sdb"), ("sda", "sdaa"), ("vdb", "vda"), ("xvda", "xvdb"), ("nvme0n1", "nvme1n1"), ("mmcblk0", "mmcblk1"),
  ])
  func `a kernel name erases data only where no other disk can get that name`(name: String, other: String) throws {
    let (path, used) = ("/dev/\(name)", "/dev/\(name)|BIG|used|||")
    for rest in ["BIG|used|||", "BIG|empty|||", "1024|used|||"] {
      #expect(try target(path, among: used, "/dev/\(other)|\(rest)") == "AmbiguousDisk")
    }
    #expect(try target(path, among: "\(path)|BIG|empty|||", "/dev/\(other)|BIG|used|||") == path)
    #expect(try target(path, among: used, "/dev/pmem0|BIG|used|||") == path)
    #expect(try answers("password: long enough\ndisk: \(path)").warnings.first?.contains("by-id") == true)
  }

  @Test func `a stable name erases its disk whatever the kernel calls it, unless two disks claim it`() throws {
    let (id, shared, port) = (
      "/dev/disk/by-id/ata-SSD_2", "/dev/disk/by-id/ata-0", "/dev/disk/by-path/pci-0000:00:17.0-ata-2"
    )
    for (first, second) in [("sda", "sdb"), ("sdb", "sda")] {
      let other = "/dev/\(first)|BIG|used|SSD|1|\(shared) /dev/disk/by-id/ata-SSD_1"
      let meant = "/dev/\(second)|BIG|used|SSD|2|\(shared) \(id) \(port)"
      for name in [id, port] { #expect(try target(name, among: other, meant) == id) }
      for name in [shared, id + "0"] { #expect(try target(name, among: other, meant) == "NoDisk") }
    }
    #expect(try target(id, among: "/dev/sda|1024|used|SSD|2|\(id)") == "NoDisk")
    #expect(try answers("password: long enough\ndisk: \(id)").warnings.isEmpty)
  }

  @Test func `another program's content.json on a stick does not stop an update`() throws {
    try write(#"{"pages": []}"#, to: "content.json")
    let content = "/" + #filePath.split(separator: "/").dropLast(2).joined(separator: "/") + "/Fixtures/content/v2"
    let (found, skipped) = try LocalBoxService.content(in: [folder, content])
    #expect(found.map(\.path) == [content] && skipped == [folder])
    let error = #expect(throws: EaselError.self) { try LocalBoxService.content(in: [folder]) }
    #expect(error?.message.contains(folder) == true)
  }

  @Test func `a stored image is removed only for later ones of its own name`() {
    let used = ["shop@3", "shop@5", "depot@9"].compactMap { OSImage.Reference($0) }
    let stored = ["shop@2", "shop@3", "shop@4", "depot@8", "kiosk@1"].compactMap { OSImage.Reference($0) }
    #expect(stored.filter { $0.isSuperseded(by: used) }.map(\.description) == ["shop@2", "depot@8"])
    #expect(!stored.contains { $0.isSuperseded(by: []) })
  }

  @Test func `with a VLAN the address is on the VLAN alone`() throws {
    let files = try answers("password: long enough\nvlan: 20\naddress: 192.0.2.5/24").settings.files(
      firstInterface: "enp1s0"
    )
    .compactMapValues { $0 }
    #expect(
      files.filter { $0.value.contains("Address=192.0.2.5/24") }.map(\.key) == ["systemd/network/20-easel-vlan.network"]
    )
    #expect(files["systemd/network/10-easel.network"]?.contains("Name=enp1s0\n") == true)
  }
}
