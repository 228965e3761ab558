import EaselModel
import Testing

@Suite struct VersionTableTests {
  private func table(_ edit: (inout JSON) -> Void) throws -> VersionTable {
    var file = try JSON(parsing: VersionTable.builtIn.bytes)
    edit(&file)
    return try VersionTable(bytes: Array(file.text.utf8))
  }

  private func adding(_ row: JSON) throws -> VersionTable {
    try table { ($0["minors"], $0["revision"]) = (.array(($0.minors.array ?? []) + [row]), 9000) }
  }

  private var next: JSON { .int(KubernetesMinor.newest.number + 1) }

  @Test func `every row of the built-in table is understood`() throws {
    let rows = try JSON(parsing: VersionTable.builtIn.bytes).minors.array ?? []
    #expect(VersionTable.builtIn.minors.map { JSON.int($0.number) } == rows.map(\.minor))
    #expect(rows.last?.minor.int ?? 0 >= 38)
  }

  @Test func `a step of etcd reaches the minimum, and belongs to one minor`() throws {
    let minors = VersionTable.builtIn.minors
    for (before, minor) in zip(minors, minors.dropFirst()) where !minor.etcdStep.isEmpty {
      let step = try #require(KubernetesVersion("v" + minor.etcdStep.prefix { $0 != "-" }))
      #expect(try step >= #require(KubernetesVersion("v" + minor.etcdMinimum)))
      #expect(before.etcdStep.isEmpty && before.etcd.hasPrefix("\(step.major).\(step.minor)."))
    }
  }

  @Test func `every pinned containerd is one that its minor accepts`() throws {
    for minor in VersionTable.builtIn.minors {
      #expect(
        try #require(minor.tools["containerd"].flatMap { KubernetesVersion($0) }) >= #require(minor.minimumContainerd))
    }
  }

  @Test func `a row inherits what it does not state`() throws {
    let table = try adding(["minor": next, "pause": "3.11"])
    #expect(table.minors.last?.pause == "3.11" && table.minors.last?.tools == KubernetesMinor.newest.tools)
    #expect(table.supersedes(.builtIn) && !VersionTable.builtIn.supersedes(table))
  }

  @Test(arguments: [("futureRule", JSON.bool(true)), ("configAPI", "v1"), ("containerd", "new")])
  func `a minor with a rule that this build does not know is left out`(name: String, value: JSON) throws {
    #expect(try adding(["minor": next, name: value]).minors.count == VersionTable.builtIn.minors.count)
  }

  @Test(arguments: ["3.10; reboot", "$(id)", "a\nb", "--flag"])
  func `a value that could be misread on a host is refused`(text: String) {
    #expect(throws: EaselError.self) { try adding(["minor": next, "pause": .string(text)]) }
  }

  @Test func `a table that drops a minor supersedes nothing`() throws {
    #expect(
      try !table { ($0["minors"], $0["revision"]) = (.array(Array(($0.minors.array ?? []).dropLast())), 9000) }
        .supersedes(.builtIn))
  }

  @Test(arguments: 1...4 as ClosedRange<UInt64>)
  func `a damaged table is refused, or has minors without a gap`(seed: UInt64) throws {
    let clean = Array(try table { $0["schemas"] = [] }.bytes)
    var state = seed
    func random(below limit: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % limit
    }
    for _ in 0..<100 {
      var bytes = clean
      bytes[random(below: bytes.count)] = Array(#"09a"-:,[{} "#.utf8)[random(below: 11)]
      guard let numbers = try? VersionTable(bytes: bytes).minors.map(\.number) else { continue }
      #expect(numbers == Array(numbers[0]..<numbers[0] + numbers.count))
    }
  }

  @Test func `a newer table moves a pin only to another patch`() throws {
    let (core, own) = ("kubernetes-sigs/cluster-api", VersionTable.builtIn)
    let series = try #require(own.pin(of: core)).split(separator: ".").dropLast().joined(separator: ".")
    #expect(try table { $0.providers = .object([core: .string(series + ".99")]) }.pin(of: core) == series + ".99")
    for version in ["v99.0.0", series + ".1/../x", series + ".1 x"] {
      #expect(try table { $0.providers = .object([core: .string(version)]) }.pin(of: core) == own.pin(of: core))
    }
    #expect(try table { $0.packs = .object(["flannel@v0.28.99": "v1.30-v1.38"]) }.pin(of: "flannel") == "v0.28.99")
    #expect(try table { $0.packs = .null }.pin(of: "flannel") == own.pin(of: "flannel"))
  }
}
