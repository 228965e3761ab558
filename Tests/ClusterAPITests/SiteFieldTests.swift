import EaselModel
import Foundation
import Testing

@testable import EaselClusterAPI

/// Fields and patches for sites that the defaults do not fit.
@Suite struct SiteFieldTests {
  private func object(_ kind: JSON, in blueprint: Blueprint) throws -> JSON {
    try #require(blueprint.objects.first { $0.kind == kind })
  }
  private func templates(_ blueprint: Blueprint) -> [[String]] {
    blueprint.objects.map(\.templateNames).filter { !$0.isEmpty }
  }

  @Test func `a pool's own value or patch gives only that pool another template`() throws {
    let before = templates(try Samples.blueprint(.aws))
    let patch: JSON = [
      "kind": "AWSMachineTemplate", "metadata": ["name": "cloud-batch"],
      "spec": ["template": ["spec": ["instanceType": "g5.xlarge"]]],
    ]
    let sized = try Samples.blueprint(.aws, values: ["batch.workerInstanceType": "g5.xlarge"])
    #expect(zip(before, templates(sized)).map { $0 == $1 } == [true, true, false])
    #expect(try Samples.blueprint(.aws) { $0.infrastructure?.patches = [patch] }.objects == sized.objects)
    for key in ["gpu.diskGiB", "batch.region"] {
      #expect(throws: EaselError.self) { try Samples.blueprint(.aws, values: [key: "100"]) }
    }
  }

  @Test(
    arguments: [
      ["kind": "AWSClutser"], ["kind": "Cluster", "$patch": "delete"],
      ["kind": "MachineDeployment", "spec": ["replicas": 9]],
    ] as [JSON])
  func `a patch that matches nothing or takes Easel's part is refused`(patch: JSON) throws {
    #expect(
      try Samples.blueprint(.aws) { $0.infrastructure?.patches = [patch] }.problems(replacing: nil).map(\.code) == [
        "InvalidPatch"
      ])
  }

  @Test func `the firewall follows the pod network, and Azure refuses IP in IP`() throws {
    func rules(_ ports: [String]?) throws -> [String] {
      let cluster = try object("AWSCluster", in: Samples.blueprint(.aws) { $0.infrastructure?.networkPorts = ports })
      return (cluster.spec.network.cni.cniIngressRules.array ?? []).map {
        "\($0["protocol"].string ?? "") \($0.fromPort.text)"
      }
    }
    #expect(try rules(["8472/udp (VXLAN)", "IP protocol 4"]) == ["udp 8472", "4 -1"])
    #expect(try rules(nil) == ["-1 -1"])
    let azure = try Samples.blueprint(.azure) { $0.infrastructure?.networkPorts = ["IP protocol 4"] }
    #expect(azure.problems(replacing: nil).map(\.code) == ["NetworkNotSupported"])
  }

  @Test func `a new thumbprint changes no template, and reaches the cloud provider and the CSI driver`() throws {
    let (old, new) = (
      try Samples.blueprint(.vsphere),
      try Samples.blueprint(
        .vsphere, account: ["thumbprint": "sha256 Fingerprint=" + String(repeating: "ab", count: 32)])
    )
    let thumbprint = Array(repeating: "AB", count: 32).joined(separator: ":")
    #expect(templates(old) == templates(new) && new.accountObjects.map(\.spec.thumbprint) == [.string(thumbprint)])
    let objects = try new.addOnConfiguration(
      for: new.environment.packs, credentials: ["username": #"lab\me"#, "password": #"a"b;c"#])
    #expect(objects[1].data["vsphere.conf"].string?.contains(thumbprint) == true)
    let config = String(
      decoding: try #require(Data(base64Encoded: objects[2].data["csi-vsphere.conf"].string ?? "")), as: UTF8.self)
    #expect([#"user = "lab\\me""#, #"password = "a\"b;c""#, thumbprint].allSatisfy(config.contains))
    #expect(try new.addOnConfiguration(for: ["my-own"], credentials: [:]).isEmpty)
  }

  @Test(arguments: ["192.0.2.20-192.0.2.22", "10.0.0.1-10.0.0.99", "192.0.2.60-192.0.2.20", "-"])
  func `static addresses must be enough and in their network`(addresses: String) throws {
    let values = ["addresses": addresses, "gateway": "192.0.2.1/24", "dnsServers": "192.0.2.2"]
    #expect(
      try Samples.blueprint(.vsphere, values: values).problems(replacing: nil).map(\.field) == [
        "spec.infrastructure.values.addresses"
      ])
  }

  @Test(arguments: Environment.all) func `the samples for schemas are valid definitions`(environment: Environment)
    throws
  {
    #expect(try Samples.all(environment).flatMap { $0.problems(replacing: nil) } == [])
  }
}
