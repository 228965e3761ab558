import EaselModel
import FoundationEssentials
import Testing

/// Scripts depend on the fields of `-o json` and `-o yaml`: see docs/reference/output.md.
@Suite struct PublicOutputTests {
  /// The path and type of every scalar, list and empty object.
  private func fields(_ value: JSON, at path: String = "") -> [String] {
    switch value {
    case .object(let members):
      members.isEmpty ? ["\(path) object"] : members.flatMap { fields($1, at: "\(path).\($0)") }
    case .array(let elements): ["\(path) list"] + elements.flatMap { fields($0, at: "\(path)[]") }
    case .string: ["\(path) string"]
    case .number: ["\(path) number"]
    case .bool: ["\(path) boolean"]
    case .null: []
    }
  }

  /// Runs `commands.txt` on a new site: each command after `$ `, then its fields.
  private func transcript() async throws -> [String] {
    let site = try TestSite()
    var lines: [String] = []
    for command in try Fixtures.lines("commands.txt") {
      let arguments = command.split(separator: " ").map { $0.contains("/") ? "\(Fixtures.checkout)/\($0)" : String($0) }
      let run = try await site.easel(arguments + ["-o", "json"])
      try await site.eventually("the engine exits") { site.enginePIDs().isEmpty }
      let text = run.output.isEmpty ? run.errors : run.output
      // Some commands print one document per line.
      let document = try #require(
        (try? JSON(text)) ?? (try? JSON(String(text.prefix { $0 != "\n" }))), "\(command): \(text)")
      lines += ["$ \(command)"] + Set(fields(document)).sorted()
    }
    return lines
  }

  /// The fields of a transcript, each after its command.
  private func qualified(_ transcript: [String]) -> Set<String> {
    var command = ""
    return Set(
      transcript.map { line in
        if line.hasPrefix("$ ") { command = line }
        return "\(command): \(line)"
      })
  }

  @Test func `the fields match the golden file and include those of every earlier build`() async throws {
    let lines = try await transcript()
    if TestSite.environment["EASEL_UPDATE_GOLDENS"] != nil {
      try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: URL(filePath: Fixtures.path("output.txt")))
    }
    let current = qualified(lines)
    let changed = current.symmetricDifference(qualified(try Fixtures.lines("output.txt"))).sorted()
    #expect(changed.isEmpty, "if this is intended, run the test with EASEL_UPDATE_GOLDENS=1")
    for build in Fixtures.builds {
      let lost = qualified(try Fixtures.lines("\(build)/output.txt")).subtracting(current).filter { field in
        // An object that was empty can have members now.
        !(field.hasSuffix(" object") && current.contains { $0.hasPrefix(field.dropLast(" object".count) + ".") })
      }
      #expect(lost.sorted() == [], "\(build) printed these")
    }
    let unnamed = current.filter { field in
      field.contains("._0") && ![".ref", ".id"].contains { current.contains(field.replacing("._0", with: $0)) }
    }
    #expect(unnamed.sorted() == [], "_0 needs a sibling with a real name")
  }

  @Test(arguments: Fixtures.builds)
  func `objects that an earlier build stored have the derived fields`(build: String) async throws {
    let site = try await TestSite.fixture(build)
    let machine = try #require(
      try await site.items(of: "machines").first { $0["spec.cluster.name"] == .string("edge") })
    let yaml = try await site.output(of: "get machine \(machine["metadata.name"]?.string ?? "") -o yaml")
    for field in ["address", "podCIDR"] {
      let value = try #require(machine["spec.binding.host.\(field)"]?.string)
      #expect(machine["spec.\(field)"]?.string == value && yaml.contains("\n  \(field): \(value)\n"))
    }
    #expect(
      machine["spec.binding.host.ref.kind"] == .string("Host")
        && machine["spec.binding.host.ref"] == machine["spec.binding.host._0"])
    let profile = try JSON(try await site.output(of: "get profile kubeadm -o json"))
    #expect(profile["spec.oldestMinor"] == .number(Double(KubernetesMinor.oldest.number)))
    #expect(profile["spec.newestMinor"] == .number(Double(KubernetesMinor.newest.number)))
  }

  @Test(arguments: ["yaml", "json"])
  func `printed objects can be applied`(format: String) async throws {
    let site = try await TestSite.fixture("f52f45e")
    func apply(_ objects: String) async throws -> Run {
      try await site.easel(
        ["apply", "-f", "-", "--yes"], input: try await site.output(of: "get \(objects) -o \(format)"))
    }
    for objects in ["profile kubeadm", "cluster cloud", "hosts"] {
      let run = try await apply(objects)
      #expect(run.status == 0 && (run.output + run.errors).contains("unchanged"), "\(run)")
    }
    for objects in ["machines", "tasks"] {
      #expect(try await apply(objects).errors.contains("cannot be applied from files"))
    }
  }

  @Test func `a profile's minors follow its Kubernetes layer and cannot be set`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let directory = site.path + ".profile"
    try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: false)
    func apply(oldestMinor: Int) async throws -> Run {
      let text = """
        {apiVersion: easel.internal/v1, kind: Profile, metadata: {name: narrow}, spec: {version: 1.0.0, oldestMinor: \(oldestMinor),
          layers: [{name: kubernetes, kind: kubernetes, version: v1.33-v1.34}]}}
        """
      try Data(text.utf8).write(to: URL(filePath: directory + "/profile.yaml"))
      return try await site.easel("apply", "-f", directory, "--yes")
    }
    #expect(try await apply(oldestMinor: 30).errors.contains("cannot be set"))
    #expect(try await apply(oldestMinor: 33).status == 0)
    #expect(try await site.output(of: "get profile narrow -o yaml").contains("  oldestMinor: 33\n  newestMinor: 34\n"))
  }
}
