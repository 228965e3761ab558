import EaselAppliance
import EaselModel
import EaselProcess
import FoundationEssentials
import Testing

/// What box.yaml says about disks, interfaces and the keyboard.
final class BoxHardwareTests {
  private let file = FileManager.default.temporaryDirectory.path + "/easel-box-\(UUID().uuidString).yaml"
  /// Lines of `install disks`.
  private let disks = LocalBoxService.disks(
    in: """
      /dev/nvme0n1|256060514304|used|Windows SSD|00123|/dev/disk/by-id/nvme-a|nvme|
      /dev/sda|2000398934016|empty|HDD|wd-1|/dev/disk/by-id/ata-b|sata|
      /dev/sdb|500107862016|used|SSD|wd-2|/dev/disk/by-id/ata-c|sata|mptsas
      /dev/sdc|4000000000|used|Stick||/dev/disk/by-id/usb-d|usb
      """.replacing("|", with: "\t"))

  deinit { try? FileManager.default.removeItem(atPath: file) }

  private func answers(_ text: String, password: String = "long enough") throws -> BoxAnswers {
    try Data("password: \(password)\n\(text)".utf8).write(to: URL(filePath: file))
    return try BoxAnswers.read(file)
  }

  @Test func `a disk has its bus, and the driver that it could not boot without`() {
    #expect(disks.map(\.bus) == ["nvme", "sata", "sata", "usb"])
    #expect(disks.map(\.missingDriver) == [nil, nil, "mptsas", nil])
  }

  @Test(arguments: [
    ("serial: 00123", "nvme-a"), ("serial: WD-1", "ata-b"), ("bus: NVMe", "nvme-a"), ("minSize: 2TB", "ata-b"),
    ("bus: sata, maxSize: 500GB", "ata-c"), ("minSize: 466 GiB, maxSize: 466Gi", "ata-c"), ("maxSize: 0.3T", "nvme-a"),
    ("bus: sata", nil), ("serial: 123", nil), ("bus: usb", nil), ("serial: wd-1, bus: nvme", nil),
  ])
  func `properties select a disk only if exactly one has them`(properties: String, name: String?) throws {
    let answers = try answers("disk: {\(properties)}")
    guard let name else {
      #expect(#expect(throws: EaselError.self) { try answers.target(among: disks) }?.code == "NoDisk")
      return
    }
    #expect(try answers.target(among: disks) == "/dev/disk/by-id/" + name)
  }

  @Test func `data disks are all found before one is erased, and none is erased twice`() throws {
    func actions(_ first: String, _ second: String, existing: [String] = []) throws -> [BoxAction] {
      try answers("dataDisks:\n- {disk: \(first), mount: /var/mnt/a}\n- {disk: \(second), mount: /var/lib/b}")
        .dataDiskActions(besides: existing.map { BoxStatus.DataDisk(mount: $0, serial: "", isMounted: false) }) {
          disks
        }
    }
    let second = BoxAction.addDataDisk(disk: "/dev/disk/by-id/usb-d", mount: "/var/lib/b")
    #expect(
      try actions("auto", "{bus: usb}") == [.addDataDisk(disk: "/dev/disk/by-id/ata-b", mount: "/var/mnt/a"), second])
    #expect(try actions("auto", "{bus: usb}", existing: ["/var/mnt/a"]) == [second])
    #expect(try actions("auto", "{bus: usb}", existing: ["/var/mnt/chosen"]).isEmpty)
    for wrong in ["{serial: other}", "{serial: wd-1}", "/dev/sdb"] {
      #expect(throws: EaselError.self) { try actions("auto", wrong) }
    }
  }

  @Test(arguments: [
    ("disk: {}", "disk"), ("disk: {serial: \"\"}", "disk"), ("disk: {bus: pci}", "disk"),
    ("disk: {minSize: 500}", "disk"),
    ("disk: {maxSize: \"1,5 TB\"}", "disk"), ("disk: {size: 1TB}", "disk.size"), ("disk: [a]", "disk"),
    ("dataDisks: [{disk: sdb, mount: /var/mnt/a}]", "dataDisks[0].disk"),
    ("dataDisks: [{disk: auto, mount: /mnt/a}]", "dataDisks[0].mount"),
    ("dataDisks: [{disk: auto, mount: /var/lib/../../etc}]", "dataDisks[0].mount"),
    ("dataDisks: [{disk: auto, mount: /var/lib/easel}]", "dataDisks[0].mount"),
    ("dataDisks: [{disk: auto, mount: /var/mnt/a}, {disk: auto, mount: /var/mnt/a}]", "dataDisks[1].mount"),
    ("keyboard: german", "keyboard"), ("bond: [a]", "bond"), ("bond: [a, a]", "bond"), ("bond: [a, \"b\\nc\"]", "bond"),
    ("bond: [a, b]\ninterface: c", "interface"), ("bondMode: 802.3ad", "bondMode"),
    ("bond: [a, b]\nbondMode: lacp", "bondMode"), ("bond: [a, b]\nsecondInterface: b", "secondInterface"),
    ("secondAddress: 10.0.0.1/8", "secondAddress"),
    ("address: 10.0.0.1/8\nsecondInterface: b\nsecondAddress: 10.1.0.1/24", "secondAddress"),
    ("routes: [10.0.0.0/8]", "routes"), ("address: 192.0.2.1/24\nroutes: [10.0.0.0/8 via 198.51.100.1]", "routes"),
  ])
  func `a wrong answer is refused with its field`(text: String, field: String) {
    #expect(#expect(throws: EaselError.self) { try answers(text) }?.field == field)
  }

  @Test func `every line of the example is a valid answer`() throws {
    let lines = ApplianceAssets.text("box.yaml").split(separator: "\n").dropFirst()
      .filter { $0.hasPrefix("# ") && !$0.hasPrefix("# join") && !$0.hasPrefix("# interface") }
    #expect(try answers(lines.map { $0.dropFirst(2) }.joined(separator: "\n")).settings.bond?.count == 2)
  }

  @Test func `every layout is an answer, and a password that the keyboard cannot type gets a warning`() throws {
    for layout in KeyboardLayout.all {
      let answers = try answers("keyboard: \(layout.name)", password: "zürich zoo")
      #expect(answers.keyboardLayout == layout.name && answers.warnings.isEmpty == (layout.name != "us"))
    }
    #expect(try answers("", password: "zürich zoo").warnings.count == 1)
  }

  @Test func `a bond carries the VLAN, and a route leaves by the interface of its gateway`() throws {
    let text = """
      bond: [eno1, eno2]
      bondMode: 802.3ad
      vlan: 20
      address: 192.0.2.5/24
      secondInterface: eno3
      secondAddress: 198.51.100.5/24
      routes: [10.1.0.0/16 via 192.0.2.1, 10.2.0.0/16 via 198.51.100.1]
      """
    let files = try answers(text).settings.files(firstInterface: "eno1").compactMapValues { $0 }
    func names(with line: String) -> [String] {
      files.filter { $0.value.contains(line + "\n") }.map { String($0.key.dropFirst("systemd/network/".count)) }
    }
    for (name, lines) in [
      "10-easel.network": ["Name=eno1 eno2", "Bond=bond0"], "15-easel-bond.netdev": ["Mode=802.3ad"],
      "15-easel-bond.network": ["VLAN=vlan20"], "20-easel-vlan.network": ["=192.0.2.5/24", "=10.1.0.0/16"],
      "05-easel-second.network": ["Name=eno3", "=198.51.100.5/24", "=10.2.0.0/16", "UseGateway=no"],
    ] {
      for line in lines { #expect(names(with: line) == [name]) }
    }
  }

  private let network = BoxNetwork(
    addresses: [("cni0", "10.244.0.1"), ("eno1", "198.51.100.5"), ("eno2", "192.0.2.5")].map {
      InterfaceAddress(interface: $0, address: $1, prefixLength: 24)
    },
    routeTable: """
      Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
      eno1\t00000000\t016433C6\t0003\t0\t0\t1024\t00000000\t0\t0\t0
      eno2\t00000000\t010200C0\t0003\t0\t0\t100\t00000000\t0\t0\t0
      eno1\t006433C6\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
      """)

  @Test(arguments: [
    ("", "192.0.2.5"), ("interface: eno1", "198.51.100.5"), ("secondInterface: eno2", "198.51.100.5"),
    ("address: 198.51.100.5/24", "198.51.100.5"), ("address: 192.0.2.50/24", nil), ("vlan: 20", nil),
  ])
  func `the node has the address of the named interface, or else of the default route`(text: String, address: String?)
    throws
  {
    #expect(network.nodeAddress(try answers(text).settings)?.address == address)
  }

  @Test func `a link that the image's files configure has the node's address`() {
    let addresses = ["cni0", "br0"].map { InterfaceAddress(interface: $0, address: "192.0.2.5", prefixLength: 24) }
    #expect(BoxNetwork(addresses: addresses, routeTable: "").nodeAddress(BoxSettings())?.interface == "br0")
  }

  @Test func `a lease becomes static settings`() throws {
    let kept = try answers("interface: eno2\naddress: 192.0.2.5/24\ngateway: 192.0.2.1\ndns: [192.0.2.2]").settings
    #expect(network.keepingLease(BoxSettings(), resolvers: "# comment\nnameserver 192.0.2.2\nsearch .\n") == kept)
    #expect(network.keepingLease(kept, resolvers: "") == nil)
  }

  @Test func `the clock is unset while the hardware's is far behind and no time server has responded`() throws {
    let now = try #require(Timestamp("2030-01-31T14:05:00Z"))
    func isUnset(hoursBehind: Int64?, isSynchronized: Bool = false) -> Bool {
      BoxStatus.isClockUnset(
        now: now, hardwareClock: hoursBehind.map { now.milliseconds / 1000 - 3600 * $0 }, isSynchronized: isSynchronized
      )
    }
    #expect(isUnset(hoursBehind: 100_000) && !isUnset(hoursBehind: 100_000, isSynchronized: true))
    #expect(!isUnset(hoursBehind: 12) && !isUnset(hoursBehind: nil))
  }
}
