import EaselModel
import Testing

@testable import EaselClusterAPI

/// A cluster in each environment, with the values that a simulated site takes.
enum Samples {
  static func blueprint(
    _ environment: Environment, values: [String: String] = [:], account: [String: String] = [:],
    revision: Int = Blueprint.latestRevision, change: (inout Cluster.Spec) -> Void = { _ in }
  ) throws -> Blueprint {
    let account = try Field.settle(
      account, environment.accountFields, of: environment, at: "spec.values", isSimulated: true)
    var spec = Cluster.Spec(
      mode: .controller, profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 35, patch: 2),
      controlPlane: Cluster.ControlPlane(replicas: 3),
      pools: [
        Cluster.Pool(name: "workers", replicas: 3),
        Cluster.Pool(
          name: "batch", replicas: 0, labels: ["tier": "batch"],
          taints: [Cluster.Taint(key: "dedicated", value: "batch", effect: .noSchedule)]),
      ])
    spec.infrastructure = Cluster.Infrastructure(
      environment: environment.name, account: "demo",
      values: try Field.settle(
        values, environment.fields, of: environment, at: "", pools: spec.pools.map(\.name), isSimulated: true))
    spec.infrastructure?.revision = revision
    spec.infrastructure?.machineRevision = revision
    change(&spec)
    return try Blueprint(
      name: "cloud", spec: spec, account: Account.Spec(environment: environment.name, values: account))
  }

  /// The same with each choice that its fields offer, and with what may be left out.
  static func all(_ environment: Environment) throws -> [Blueprint] {
    var samples = [try blueprint(environment), try blueprint(environment, change: SettingsTests.secure)]
    if environment.fields.contains(where: { $0.name == "sshPublicKey" }) {
      samples.append(try blueprint(environment, values: ["sshPublicKey": "ssh-ed25519 AAAA someone"]))
    }
    for field in environment.fields {
      guard case .choice(let choices) = field.form else { continue }
      // The extras have that one, with the fields that it needs.
      samples += try choices.filter { $0 != extras[environment.name]?[field.name] }.map {
        try blueprint(environment, values: [field.name: $0])
      }
    }
    let everywhere = ["imageRegistry": "harbor.example/k8s", "proxy": "http://proxy.example:3128"]
    let account = environment.name == "aws" ? ["roleARN": "arn:aws:iam::1:role/easel", "externalID": "easel"] : [:]
    return samples + [
      try blueprint(environment, values: everywhere.merging(extras[environment.name] ?? [:]) { $1 }, account: account)
    ]
  }

  private static let extras = [
    "aws": ["vpc": "vpc-1", "subnets": "subnet-1, subnet-2", "batch.zone": "eu-central-1a"],
    "azure": [
      "image": "/subscriptions/1/image", "identity": "/subscriptions/1/identity", "vnet": "v", "vnetResourceGroup": "g",
      "controlPlaneSubnet": "a", "workerSubnet": "b",
    ],
    "gcp": ["network": "n", "subnet": "s", "controlPlaneZones": "a,b"],
    "vsphere": ["addresses": "192.0.2.20-192.0.2.60", "gateway": "192.0.2.1/24", "dnsServers": "192.0.2.2"],
    "openstack": [
      "externalNetwork": "none", "network": "n", "subnet": "s", "loadBalancer": "none",
      "controlPlaneAddress": "192.0.2.10",
      "bootVolumeGiB": "50", "bootVolumeType": "ssd", "controlPlaneZones": "a",
    ],
    "maas": ["controlPlaneZones": "a,b"],
  ]
}

extension Environment: CustomTestStringConvertible {
  public var testDescription: String { name }
}
