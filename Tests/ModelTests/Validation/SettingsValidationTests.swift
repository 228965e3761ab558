import EaselModel
import EaselYAML
import FoundationEssentials
import Testing

@Suite struct SettingsValidationTests {
  private func spec(_ fields: String, version: String = "v1.33.4") throws -> Cluster.Spec {
    let text = """
      apiVersion: easel.internal/v1
      kind: Cluster
      metadata: {name: edge}
      spec: {profile: {name: kubeadm, version: "1.0.0"}, kubernetesVersion: \(version), \(fields)}
      """
    return try #require(try ManifestReader.read(text: text, file: "t").first?.record.as(Cluster.self)).spec
  }

  private func problems(_ spec: Cluster.Spec, insteadOf old: Cluster.Spec? = nil) -> [String] {
    ClusterValidation.check(name: "edge", spec: spec, insteadOf: old, profile: .builtIn(at: .zero)).map {
      "\($0.code) \($0.field ?? "")"
    }
  }

  @Test(arguments: [
    ("registries: [{host: 'https://r.example'}]", "InvalidRegistry registries[0].host"),
    ("registries: [{host: ../etc}]", "InvalidRegistry registries[0].host"),
    ("registries: [{host: r.example}, {host: r.example}]", "DuplicateRegistry registries[1].host"),
    ("registries: [{host: r.example, mirrors: [m.example]}]", "InvalidURL registries[0].mirrors[0]"),
    ("registries: [{host: r.example, mirrors: ['http://m', 'http://m']}]", "DuplicateMirror registries[0].mirrors[1]"),
    ("registries: [{host: r.example, ca: /etc/ca.pem}]", "InvalidCertificate registries[0].ca"),
    ("proxy: {https: 'http://a:b@proxy:3128'}", "SecretInDefinition proxy.https"),
    (#"proxy: {http: 'http://proxy/"%n'}"#, "InvalidURL proxy.http"),
    ("proxy: {noProxy: ['a, b']}", "InvalidName proxy.noProxy[0]"),
    ("dns: {upstreams: [127.0.0.53]}", "InvalidAddress dns.upstreams[0]"),
    ("dns: {upstreams: [10.96.0.10]}", "Overlap dns.upstreams[0]"),
    ("dns: {upstreams: [192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4]}", "TooManyUpstreams dns.upstreams"),
    ("kubelet: {extraArgs: {--v: '2'}}", "InvalidFlag kubelet.extraArgs.--v"),
    ("kubelet: {extraArgs: {node-ip: 192.0.2.1}}", "ReservedSetting kubelet.extraArgs.node-ip"),
    (#"kubelet: {extraArgs: {v: "2\nExecStart=x"}}"#, "InvalidValue kubelet.extraArgs.v"),
    ("kubelet: {config: {resolvConf: /x}}", "ReservedSetting kubelet.config.resolvConf"),
    ("kubelet: {config: {evictionHard: {a: null}}}", "MissingValue kubelet.config.evictionHard.a"),
    ("apiServer: {certSANs: ['api.example:6443']}", "InvalidName apiServer.certSANs[0]"),
    (
      "apiServer: {extraVolumes: [{name: a, hostPath: a, mountPath: /a}]}",
      "InvalidPath apiServer.extraVolumes[0].hostPath"
    ),
    (
      "apiServer: {extraVolumes: [{name: k8s-certs, hostPath: /a, mountPath: /a}]}",
      "InvalidName apiServer.extraVolumes[0].name"
    ),
    ("containerd: {config: {version: 3}}", "ReservedSetting containerd.config.version"),
    ("containerd: {config: {plugins: 1}}", "ReservedSetting containerd.config.plugins"),
    (
      "containerd: {config: {plugins: {io.containerd.cri.v1.images: {a: 1}}}}",
      "ReservedSetting containerd.config.plugins.io.containerd.cri.v1.images"
    ),
    (#"containerd: {config: {'plugins."a"': 1}}"#, "InvalidName containerd.config"),
    ("images: ['a b']", "InvalidImage images[0]"),
    (#"images: ['a".b/c']"#, "InvalidImage images[0]"),
  ])
  func `a wrong setting is refused at its field`(settings: String, expected: String) throws {
    #expect(problems(try spec("settings: {\(settings)}")) == [expected.replacing(" ", with: " spec.settings.")])
  }

  @Test(arguments: ["10.0.0.5/24", "10.0.0.5:6443", "2001:db8::1", "224.0.0.1", "vip", "10.244.0.9"])
  func `a virtual IP is an IPv4 address outside the cluster's networks`(address: String) throws {
    let found = problems(try spec("controlPlane: {virtualIP: '\(address)'}"))
    #expect(found.count == 1 && found.allSatisfy { $0.hasSuffix(" spec.controlPlane.virtualIP") })
  }

  @Test func `the example in the manual is valid, and is read back as it is printed`() throws {
    let manual =
      "/" + #filePath.split(separator: "/").dropLast(4).joined(separator: "/") + "/docs/reference/cluster-settings.md"
    let page = try String(contentsOfFile: manual, encoding: .utf8)
    let example = try #require(page.split(separator: "```").first { $0.hasPrefix("yaml\n") }).dropFirst(5)
    var cluster = try #require(try ManifestReader.read(text: String(example), file: "t").first?.record.as(Cluster.self))
    cluster.spec.profile.version = "1.0.0"
    #expect(problems(cluster.spec) == [])
    #expect(NodeSettings(cluster.spec).digests(for: .controlPlane)?.count == NodeSettings.Part.allCases.count)
    let printed = try ManifestReader.read(text: ManifestWriter.yaml(Record(cluster)), file: "t")
    #expect(printed.first?.record.as(Cluster.self)?.spec == cluster.spec)
  }

  @Test func `controller mode refuses all but schedulable`() throws {
    let fields = """
      mode: controller, infrastructure: {environment: aws, account: a}, settings: {images: [busybox]}, \
      controlPlane: {schedulable: true, virtualIP: 192.0.2.9}
      """
    #expect(
      problems(try spec(fields))
        == ["settings", "controlPlane.virtualIP"].map { "NotApplicable spec.\($0)" })
  }

  @Test func `what a running cluster depends on cannot be changed`() throws {
    let old = try spec("controlPlane: {virtualIP: 192.0.2.9, endpoint: '192.0.2.9:6443'}", version: "v1.30.3")
    let new = try spec(
      "settings: {containerd: {config: {root: /data}}, kubelet: {config: {maxPods: 9}}}", version: "v1.31.4")
    #expect(
      problems(new, insteadOf: old) == [
        "Permanent spec.controlPlane.virtualIP", "Permanent spec.settings.containerd.config.root",
        "VersionTooOld spec.settings.kubelet.config",
      ])
  }

  @Test(arguments: 1...50 as ClosedRange<UInt64>)
  func `certificates are read in any layout, and not with a line missing or beside a key`(seed: UInt64) throws {
    var random = SeededGenerator(state: seed)
    let certificates = (0..<Int.random(in: 1...3, using: &random)).map { _ in
      let size = Int.random(in: 256...1500, using: &random)
      let body = (0..<size).map { _ in UInt8.random(in: 0...255, using: &random) }
      return Data([0x30, 0x82, UInt8(size >> 8), UInt8(size & 255)] + body).base64EncodedString()
    }
    let text = PEM.text(of: certificates)
    #expect(PEM.certificates(in: text) == certificates)
    #expect(PEM.certificates(in: "subject=CN = a\n" + text.replacing("\n", with: " \r\n  ")) == certificates)
    var lines = text.split(separator: "\n")
    lines.remove(at: Int.random(in: lines.indices, using: &random))
    #expect(PEM.certificates(in: lines.joined(separator: "\n")) == nil)
    #expect(PEM.certificates(in: text + text.replacing("CERTIFICATE", with: "PRIVATE KEY")) == nil)
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `an accepted URL has nothing that a unit or TOML would interpret`(seed: UInt64) {
    var random = SeededGenerator(state: seed)
    let pieces = ["a", "b.example", ":8080", "/", "/v2", "-", "\"", "%n", "$A", " ", "\\", "\n", "@", "?", "#", "é"]
    let tails = (0..<200).map { _ in
      (0..<Int.random(in: 0...3, using: &random)).compactMap { _ in pieces.randomElement(using: &random) }
    }
    let accepted = tails.map { "https://m" + $0.joined() }.filter { WebAddress($0) != nil }
    #expect(!accepted.isEmpty)
    #expect(accepted.allSatisfy { $0.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || ":/.-".contains($0)) } })
  }
}
