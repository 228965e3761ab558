import EaselHostPlan
import Foundation
import Testing

@testable import EaselPlans

/// Runs the scripts of the settings on real files.
@Suite struct SettingsScriptTests {
  private let folder = ScriptFolder()
  private var places: [String] { ["sums", "saved", "logins", "joined", "upgraded"].map { "\(folder.path)/\($0)" } }

  @Test func `an edit is listed and saved once, without Easel's logins`() throws {
    try folder.write("logins", "[auth]\nauth = \"c2VjcmV0\"\n")
    let (config, other) = (try folder.write("config.toml", "a = 1\n"), try folder.write("other", "b"))
    try folder.run(HandEdits.record, [places[0], config, other])
    #expect(try folder.run(HandEdits.list, places + [config, other]) == [])

    try folder.write("config.toml", "a = 2\nauth = \"c2VjcmV0\"\nauth = \"own\"\n")
    #expect(try folder.run(HandEdits.list, places + [config, other]) == [config])
    let copies = try #require(try folder.run(HandEdits.save, places + [config, other]))
    #expect(copies.map(folder.read) == ["a = 2\nauth = \"own\"\n"])

    // What an interrupted plan has written is no hand edit.
    try folder.write("config.toml", "a = 3\n", age: -5)
    #expect(try folder.run(HandEdits.save, places + [config]) == [])
    #expect(copies.map(folder.read) == ["a = 2\nauth = \"own\"\n"])
  }

  @Test func `managing again stops at a flag or name servers that only Easel's earlier files have`() throws {
    let unit = try folder.write("20-easel.conf", #"ExecStart=kubelet "--first=1" "--second-flag=a b" $EXTRA"#)
    let script = KubeadmPlan.hasNoOtherSettings
    #expect(try folder.run(script, [unit, "", "first", "second-flag"]) == [])
    #expect(try folder.run(script, [unit + ".absent", ""]) == [])
    #expect(try folder.run(script, [unit, "", "first", "second"]) == nil)
    #expect(try folder.run(script, [unit, try folder.write("upstreams", ""), "first", "second-flag"]) == nil)
  }

  @Test(arguments: [
    ("true", true), ("echo usage >&2; exit 2", true), ("/absent/agent", true), ("echo --a-flag", false),
    ("echo connection refused >&2; exit 1", false), ("exit 137", false),
  ])
  func `only an agent that finds nothing or lacks the check passes it`(agent: String, passes: Bool) throws {
    #expect((try folder.run(KubeadmPlan.findsNothing, ["sh", "-c", agent]) != nil) == passes)
  }

  @Test func `without checksums, a file is edited if it is newer than the join and the upgrade`() throws {
    let files = [
      try folder.write("at-join", "", age: 400), try folder.write("at-upgrade", "", age: 250),
      try folder.write("edited", "", age: 100), try folder.write("hosts.toml", "", age: 900), "\(folder.path)/absent",
    ]
    try folder.write("upgraded", "", age: 200)
    #expect(try folder.run(HandEdits.list, places + files) == [files[3]])
    try folder.write("joined", "", age: 300)
    #expect(try folder.run(HandEdits.list, places + files) == [files[2], files[3]])
  }

  @Test(arguments: [true, false])
  func `files with which a component does not start are replaced by the former ones`(starts: Bool) throws {
    let (config, added, previous) = (
      try folder.write("config", "good"), "\(folder.path)/added", "\(folder.path)/previous"
    )
    try folder.run(Rollback.copyFiles, [previous, config, added])
    try folder.write("config", starts ? "good too" : "bad")
    try folder.write("added", "new")
    let script = Rollback.script(
      #"config=$1; start() { grep -q good "$config"; }; reason() { echo "it is $(cat "$config")"; }"#)
    #expect(try folder.run(script, [previous, config]) != nil)
    #expect(
      ["config", "added", "previous.rejected"].map(folder.read)
        == (starts ? ["good too", "new", nil] : ["good", nil, "it is bad\n"]))
    #expect(!FileManager.default.fileExists(atPath: previous))
  }

  @Test(arguments: [
    ("", false, "out/resolv.conf"), ("search example\n#nameserver 192.0.2.9\n", false, "out/resolv.conf"),
    ("nameserver 192.0.2.9\n", false, ""), ("nameserver 192.0.2.9\n", true, "upstreams"),
  ])
  func `CoreDNS always gets a name server`(host: String, hasUpstreams: Bool, chosen: String) throws {
    try folder.write("kubelet/config.yaml", "resolvConf: \(try folder.write("resolv.conf", host))\n")
    try folder.write("kubelet/kubeadm-flags.env", #"KUBELET_KUBEADM_ARGS="--node-ip=192.0.2.1 --v=1""#)
    if hasUpstreams { try folder.write("upstreams", "nameserver 192.0.2.53\n") }
    try folder.run(
      KubeadmPlan.chooseResolver, ["out", "upstreams", "kubelet", "absent"].map { "\(folder.path)/\($0)" })
    #expect(
      folder.read("out/environment")
        == (chosen.isEmpty ? "" : "KUBELET_RESOLVER_ARGS=--resolv-conf=\(folder.path)/\(chosen)\n"))
    #expect(folder.read("out/resolv.conf") == (chosen == "out/resolv.conf" ? "nameserver 192.0.2.1\n" : nil))
  }

  @Test func `only Easel's own files of unlisted registries are removed`() throws {
    let hosts = ["listed": "# Written by easel.\n", "former:5000": "# Written by easel.\n", "by-hand": "server = 1\n"]
    for (host, text) in hosts { try folder.write("certs.d/\(host)/hosts.toml", text) }
    try folder.run(KubeadmPlan.removeOtherRegistries, ["\(folder.path)/certs.d", "listed"])
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: "\(folder.path)/certs.d").sorted() == ["by-hand", "listed"])
  }

  @Test func `only root reads a configuration with logins`() throws {
    let paths = [
      "\(folder.path)/config.toml", try folder.write("base", "a\n"), "\(folder.path)/logins",
      try folder.write("stamp", "a\n"),
    ]
    func mode() throws -> Int? { try FileManager.default.attributesOfItem(atPath: paths[0])[.posixPermissions] as? Int }
    try folder.run(KubeadmPlan.installConfiguration, paths)
    #expect(try folder.read("config.toml") == "a\n" && mode() == 0o644)
    #expect(folder.read("stamp") == "")
    try folder.write("logins", "b\n")
    try folder.run(KubeadmPlan.installConfiguration, paths)
    #expect(try folder.read("config.toml") == "a\nb\n" && mode() == 0o600)
  }

  @Test func `only the API server's section of kubeadm's configuration is replaced`() throws {
    let stored = try folder.write("stored", "apiServer:\n  certSANs:\n  - old\napiVersion: v\netcd:\n  local: {}\n")
    let arguments = [
      try folder.write("section", "apiServer: {}\n"), "\(folder.path)/config", "\(folder.path)/saved", "apiServer",
    ]
    try folder.run(KubeadmPlan.compose, arguments + ["sh", "-c", #"cat "$0""#, stored])
    #expect(folder.read("config") == "apiVersion: v\netcd:\n  local: {}\napiServer: {}\n")
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: arguments[2]).map { folder.read("saved/\($0)") } == [
        folder.read(stored)
      ])
    #expect(try folder.run(KubeadmPlan.compose, arguments + ["false"]) == nil)
  }
}
