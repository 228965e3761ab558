import EaselHostPlan
import EaselModel
import Foundation
import TestFiles
import Testing

@testable import EaselPlans

@Suite struct AnyHostTests {
  private let folder = ScriptFolder()
  private let version = KubernetesVersion(major: 1, minor: 36, patch: 2)

  /// Runs a script with stand-ins for programs, and returns what it printed on both streams.
  private func run(_ script: Script, _ arguments: [String], programs: [String: String]) throws -> String {
    try folder.write("bin/.keep", "")
    for (name, text) in programs { writeTestFile("\(folder.path)/bin/\(name)", "#!/bin/sh\n\(text)\n", mode: 0o755) }
    let wrapped = Script("PATH=\(folder.path)/bin:$PATH\n(\n\(script.text)\n) 2>&1; true")
    return try folder.run(wrapped, arguments)?.joined(separator: "\n") ?? ""
  }

  @Test func `a host is told only what its version needs, in its own package names`() {
    var inventory = server()
    (inventory.missing, inventory.kernel) = (["conntrack", "ebtables", "ip", "br_netfilter"], "6.12.0-55.el10.x86_64")
    inventory.packageManager = "dnf"
    #expect(
      HostNeeds(inventory, for: version).installation?.commandLine
        == "dnf install -y iproute kernel-modules-extra-6.12.0-55.el10.x86_64")
    #expect(
      HostNeeds(inventory, for: .init(major: 1, minor: 31, patch: 0)).installation?.packages.first == "conntrack-tools")
    inventory.kernel = "6; reboot"
    #expect(HostNeeds(inventory).installation == nil && HostNeeds(inventory).blocksJoining)
    inventory.missing = ["ping"]
    #expect(!HostNeeds(inventory).blocksJoining)
  }

  @Test(arguments: [
    ("echo k8s:enc:secretbox:v1:key1:x; echo plain", ""), ("echo k8s:enc:secretbox:v1:key2:x", "lacks the key key2"),
    ("echo k8s:enc:aescbc:v1:key1:x", "lacks the key key1 of aescbc"), ("exit 1", "does not list"),
  ])
  func `a backup needs each key that a Secret names`(etcdctl: String, error: String) throws {
    try folder.write("keys", "- secretbox:\n    keys:\n    - name: key1 # not key2\n    - name: key22\n")
    try folder.write("manifest", "    - --encryption-provider-config=\(folder.path)/keys\n")
    let output = try run(
      KubeadmPlan.hasKeysOfSecrets, ["\(folder.path)/manifest", "/registry", "etcdctl"], programs: ["etcdctl": etcdctl])
    #expect(error.isEmpty ? output.isEmpty : output.contains(error))
  }

  @Test func `the check names all that is missing`() throws {
    #expect(
      try run(KubeadmPlan.hasRequirements, ["sh no-such-a no-such-b"], programs: [:]) == "it lacks no-such-a no-such-b")
  }

  @Test(arguments: [
    (
      "",
      "firewall-cmd --permanent --zone=trusted --add-source=10.244.0.0/16 --add-source=192.0.2.0/24 && firewall-cmd --reload"
    ),
    ("10.244.0.0/16", "firewall-cmd --permanent --zone=trusted --add-source=192.0.2.0/24 && firewall-cmd --reload"),
    (
      "10.244.0.0/24 192.0.2.2",
      "firewall-cmd --permanent --zone=trusted --add-source=10.244.0.0/16 && firewall-cmd --reload"
    ),
    ("10.0.0.0/8 192.0.0.0/16", ""),
  ])
  func `the advice for firewalld names the networks that it does not trust`(trusted: String, advice: String) throws {
    let programs = [
      "systemctl": "true", "ufw": "false",
      "firewall-cmd": "case $* in *list-sources) echo \(trusted) ;; *) exit 1 ;; esac",
    ]
    #expect(
      try run(KubeadmPlan.firewallIsOpen, ["10.244.0.0/16", "", "192.0.2.2=192.0.2.0/24"], programs: programs) == advice
    )
  }

  @Test(arguments: [("true", "--permanent --add-port=6443/tcp && "), ("false", " && ufw allow 6443/tcp && ")])
  func `the advice for a control plane lets kubectl in`(hasFirewalld: String, advice: String) throws {
    let programs = ["systemctl": hasFirewalld, "ufw": "echo Status: active", "firewall-cmd": "false"]
    #expect(try run(KubeadmPlan.firewallIsOpen, ["10.244.0.0/16", "6443/tcp"], programs: programs).contains(advice))
  }

  @Test(arguments: [
    ("#http_proxy=old", "cluster"), ("http_proxy=$(own)\r\n", "$(own)"), ("A=b\n export HTTP_PROXY=\"own\"", "own"),
  ])
  func `packages come through the host's proxy, or else the cluster's`(file: String, proxy: String) throws {
    try folder.write("environment", file)
    let arguments = ["\(folder.path)/environment", "cluster", "", "", "printenv", "http_proxy"]
    #expect(try run(KubeadmPlan.withProxy, arguments, programs: [:]) == proxy)
  }

  @Test func `a patch names what apt has kept back`() throws {
    let said =
      "The following packages have been kept back:\n  linux-image-amd64 a\n  b\nThe following packages will be upgraded:\n  c"
    #expect(try run(PatchInput.keptBack, [], programs: ["apt-get": "echo '\(said)'"]) == "linux-image-amd64 a b")
  }

  @Test(arguments: [1280, 1281, 1399, 1450, 1499, 1500])
  func `the probe finds the largest packet that passes`(mtu: Int) throws {
    let programs = [
      "ip":
        #"case $* in *"link show"*) echo "2: eth0: <UP> mtu 1500 qdisc" ;; *"route get"*) echo "192.0.2.1 dev eth0 src" ;; *) echo route ;; esac"#,
      "ping": #"while [ $# -gt 0 ]; do [ "$1" != -s ] || exit $(($2 + 28 > \#(mtu))); shift; done"#,
    ]
    let said = try run(
      KubeadmPlan.measurePath, ["192.0.2.2", "192.0.2.1", "10.244.1.0", "10.244.0.0"], programs: programs)
    #expect(said == "routes \(mtu)")
  }

  @Test func `two members agree on how they reach each other, and old members keep their routes`() throws {
    let links: [Machine.Link?] = [
      nil, .init(tunnel: false, mtu: 1500), .init(tunnel: false, mtu: 9000), .init(tunnel: true, mtu: 1400),
    ]
    func route(_ own: Machine.Link?, _ other: Machine.Link?) throws -> [Substring] {
      var (place, peer) = (context(version), subject)
      (place.member.link, peer.link) = (own, other)
      place.others = [peer]
      return try KubeadmPlan(context: place, inventory: server(), content: fullContent).route(to: peer).split(
        separator: " ")
    }
    for (one, other) in links.flatMap({ one in links.map { (one, $0) } }) {
      let (there, back) = (try route(one, other), try route(other, one))
      #expect(there.contains("onlink") == (one?.tunnel == true || other?.tunnel == true))
      if one != nil, other != nil { #expect(there.drop { $0 != "mtu" } == back.drop { $0 != "mtu" }) }
    }
    #expect(try route(nil, nil).joined(separator: " ") == "route replace 10.244.2.0/24 via 192.0.2.2 proto 73\n")
  }

  @Test func `a member without the first control plane's resolver file uses its own`() throws {
    try folder.write("kubelet/config.yaml", "resolvConf: \(folder.path)/resolved.conf\n")
    let own = try folder.write("resolv.conf", "nameserver 192.0.2.53\n")
    try folder.run(KubeadmPlan.chooseResolver, ["out", "upstreams", "kubelet"].map { "\(folder.path)/\($0)" } + [own])
    #expect(folder.read("out/environment") == "KUBELET_RESOLVER_ARGS=--resolv-conf=\(own)\n")
  }

  @Test func `what a file of the definition has replaced returns when it leaves`() throws {
    let (top, old, new) = ("\(folder.path)/state", try folder.write("etc/a b", "original"), "\(folder.path)/etc/new")
    for _ in 1...2 {
      try folder.run(KubeadmPlan.trackFiles, [top, old, new])
      for name in ["etc/a b", "etc/new"] { try folder.write(name, "ours") }
    }
    try folder.run(KubeadmPlan.trackFiles, [top, new])
    #expect(folder.read("etc/a b") == "original" && folder.read("etc/new") == "ours")
    try folder.run(KubeadmPlan.trackFiles, [top])
    #expect(folder.read("etc/new") == nil && !FileManager.default.fileExists(atPath: top))
  }

  @Test func `a new key is only read with at first, and stays the same when it encrypts`() throws {
    let file = "\(folder.path)/pki/encryption.yaml"
    try folder.run(KubeadmPlan.generateKey, [file])
    let before = try #require(folder.read("pki/encryption.yaml"))
    try folder.run(KubeadmPlan.moveIdentityLast, [file])
    let after = try #require(folder.read("pki/encryption.yaml"))
    #expect(
      before.contains("providers:\n  - identity") && after.contains("providers:\n  - secretbox")
        && after.hasSuffix("- identity: {}\n"))
    #expect(before.split(separator: "\n").sorted() == after.split(separator: "\n").sorted())
  }

  @Test func `a restored key is in place before a new one could be made`() throws {
    var place = context(version)
    place.settings = NodeSettings()
    place.settings?.values.encryptSecrets = true
    let input = EtcdInput(stamp: "a", usesOwnData: false, revision: 1, renewsCertificates: false)
    let steps = try KubeadmPlan(context: place, inventory: server(), content: fullContent).initializeFromSnapshot(input)
      .map(\.name)
    let order = ["clear-half-made", "restore-files", "create-encryption-key", "init"]
    #expect(steps.filter(order.contains) == order)
  }

  @Test(arguments: [#"a: 1\ncgroupDriver: systemd\n"#, #"cgroupDriver: \"cgroupfs\" # ours\r\na: 1\n"#, #"a: 1\n"#])
  func `the cgroup driver leaves the cluster's kubelet configuration`(text: String) throws {
    let file = try folder.write("map.json", #"  "kubelet": "\#(text)z: 2\n""#)
    let kubectl = "case $1 in get) cat \(file) ;; *) cat ;; esac"
    let replaced = try run(KubeadmPlan.dropCgroupField, ["kubectl"], programs: ["kubectl": kubectl])
    #expect(replaced == (text.contains("cgroup") ? #"  "kubelet": "a: 1\nz: 2\n""# : ""))
  }

  @Test func `only an upgrade to a kubelet that refuses a cgroup driver removes it`() throws {
    let flags = try folder.write("flags", #"ARGS="--cgroup-driver=systemd --node-ip=192.0.2.1""#)
    try folder.run(KubeadmPlan.dropCgroupFlag, [flags])
    #expect(folder.read(flags) == #"ARGS="--node-ip=192.0.2.1""#)
    for minor in KubernetesMinor.known {
      let place = context(KubernetesVersion(major: 1, minor: minor.number, patch: 0))
      let steps = try KubeadmPlan(context: place, inventory: server(), content: fullContent).dropCgroupDriver(
        fromCluster: true)
      #expect(steps.count == (minor.number >= 38 ? 2 : 0))
    }
  }

  @Test(arguments: HostTrait.allCases) func `each trait of a host is a warning`(trait: HostTrait) {
    var inventory = server()
    inventory.traits = [trait.rawValue, "of a newer agent"]
    let warnings = HostNeeds(inventory).warnings(host: "n1")
    #expect(warnings.count == 1 && warnings[0].contains("n1"))
    let words: [HostTrait: String] = [
      .largePages: "pages", .swapReturns: "swap", .noMemoryCgroup: "memory cgroup", .noClock: "no clock",
    ]
    #expect(warnings[0].lowercased().contains(words[trait] ?? trait.rawValue))
  }
}
