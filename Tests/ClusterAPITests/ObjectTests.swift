import EaselModel
import EaselYAML
import Foundation
import Testing

@testable import EaselClusterAPI

@Suite struct ObjectTests {
  /// The files of a released revision must never change: clusters would replace their machines.
  @Test(arguments: Environment.all, 1...Blueprint.latestRevision)
  func `the objects are as they were`(environment: Environment, revision: Int) throws {
    let stored = revision == 1 && environment.name == "gcp" ? ["network": "default"] : [:]
    let objects = try Samples.blueprint(environment, values: stored, revision: revision).objects
    let text = try objects.map { try ManifestWriter.yaml(value: $0) }.joined(separator: "---\n")
    // Revision 4 changes only schedulable control planes.
    let folder = revision == 1 ? "" : "revision-\(revision == 4 ? 3 : revision)/"
    let file = URL(filePath: #filePath).deletingLastPathComponent().appending(
      path: "Goldens/\(folder)\(environment.name).yaml")
    if ProcessInfo.processInfo.environment["EASEL_UPDATE_GOLDENS"] == "1", revision == Blueprint.latestRevision,
      revision > 4
    {
      return try text.write(to: file, atomically: true, encoding: .utf8)
    }
    #expect(
      text == (try? String(contentsOf: file, encoding: .utf8)),
      "\(environment.name) differs; EASEL_UPDATE_GOLDENS=1 writes it anew, then read the diff")
  }

  @Test func `a template with another content has another name`() throws {
    func names(_ values: [String: String], _ change: (inout Cluster.Spec) -> Void = { _ in }) throws -> [String] {
      try Samples.blueprint(.aws, values: values, change: change).objects.compactMap(\.metadata.name.string)
    }
    let before = try names([:])
    #expect(try names([:]) == before)
    let changed = zip(before, try names(["workerInstanceType": "m5.large"])).filter { $0 != $1 }.map(\.0)
    #expect(changed.count == 1 && changed[0].hasPrefix("cloud-workers-"))
    #expect(try names([:]) { $0.pools[0].replicas = 9 } == before)
  }

  @Test func `the first control plane comes alone, from the same templates`() throws {
    let full = try Samples.blueprint(.vsphere)
    let first = full.withFirstControlPlaneOnly.objects
    #expect(first.first { $0.kind == "KubeadmControlPlane" }?.spec.replicas == 1)
    #expect(!first.contains { $0.kind == "MachineDeployment" })
    let templates = { (objects: [JSON]) in objects.first { $0.kind == "VSphereMachineTemplate" } }
    #expect(templates(first) == templates(full.objects))
  }
}

@Suite struct FieldTests {
  private func settle(_ given: [String: String], isSimulated: Bool) throws -> [String: String] {
    try Field.settle(
      given, Environment.vsphere.fields, of: .vsphere, at: "spec.infrastructure.values", isSimulated: isSimulated)
  }

  @Test func `what has no default is asked for by name, all at once`() throws {
    let error = #expect(throws: EaselError.self) { try settle(["network": "lab"], isSimulated: false) }
    let missing = try #require(error).each
    #expect(missing.allSatisfy { $0.code == "MissingValue" })
    #expect(
      missing.compactMap(\.field)
        == [
          "controlPlaneAddress", "datacenter", "datastore", "resourcePool", "template",
        ].map { "spec.infrastructure.values.\($0)" })
    #expect(
      missing[1].advice == "use --set datacenter=VALUE, for example --set 'datacenter=DC0'; "
        + "easel account choices ACCOUNT datacenter lists the values")
  }

  @Test func `a simulated site needs no values, but checks those that are given`() throws {
    #expect(try settle([:], isSimulated: true)["template"] == "ubuntu-2404-kube-{version}")
    let error = #expect(throws: EaselError.self) {
      try settle(["controlPlaneAddress": "\"", "cpus": "many", "zone": "a"], isSimulated: true)
    }
    #expect(error?.each.map(\.code) == ["InvalidValue", "InvalidValue", "UnknownField"])
  }

  @Test(arguments: Environment.all)
  func `defaults and examples are valid`(environment: Environment) throws {
    for fields in [environment.fields, environment.accountFields] {
      let examples = Dictionary(uniqueKeysWithValues: fields.map { ($0.name, $0.example) })
      _ = try Field.settle(examples, fields, of: environment, at: "", isSimulated: false)
    }
  }

  @Test(arguments: Environment.all, 3...4)
  func `load balancers may use control planes that run workloads`(environment: Environment, revision: Int) throws {
    let objects = try Samples.blueprint(environment, revision: revision) { $0.controlPlane.schedulable = true }.objects
    let commands = objects.flatMap { $0.spec.kubeadmConfigSpec.postKubeadmCommands.array ?? [] }.compactMap(\.string)
    #expect(commands.contains { $0.hasSuffix(" \(Cluster.ControlPlane.balancerLabel)-") } == (revision == 4))
  }
}
