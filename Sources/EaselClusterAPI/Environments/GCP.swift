internal import EaselModel

extension Environment {
  static let gcp = Environment(
    "gcp", "Google Cloud",
    provider: Provider(
      version: "v1beta1", prefix: "GCP", namespace: "capg-system",
      repository: "kubernetes-sigs/cluster-api-provider-gcp",
      // An empty line: only clusters without a Secret of their own would use it.
      variables: ["GCP_B64ENCODED_CREDENTIALS": "Cg=="], emptyCredentials: ["credentials.json": "\n"],
      reportsCapacity: false,
      moves: MoveBehavior()),
    accountFields: [.required("project", "The project's ID", example: "example-project")],
    fields: [
      .required("region", "The region", example: "europe-west3", permanent: true).chosen(from: GCPAPI.regions),
      .optional(
        "network", "The VPC network; one that does not exist is created with a NAT (default: the cluster's name)",
        permanent: true
      )
      .chosen(from: GCPAPI.networks),
      .required(
        "image", "The image with Kubernetes; {version} stands for v1-35-2",
        example: "projects/example-project/global/images/ubuntu-2404-kube-{version}"
      ).chosen(from: GCPAPI.images).image,
      .standard("controlPlaneInstanceType", "The size of control-plane machines", "n2-standard-2")
        .chosen(from: GCPAPI.machineTypes),
      .standard("workerInstanceType", "The size of workers", "n2-standard-2").chosen(from: GCPAPI.machineTypes).perPool,
      .number("diskGiB", "The size of each machine's disk", 80, in: 20...65_536).perPool,
      .sshPublicKey, .zone, .controlPlaneZones,
      .extra("subnet", "The machines' subnet in an existing network", permanent: true),
    ],
    credentials: Credentials(keys: ["credentials"], file: .gcp, check: GCPAPI.permissions),
    cloudProvider: "cloud-provider-gcp",
    notes: [
      "The project needs an image with Kubernetes, made with image-builder.",
      "An existing network needs a Cloud NAT in the region.",
    ],
    addOns: [
      CloudAddOn("cloud-provider-gcp", configuration: cloudConfiguration), CloudAddOn("calico"),
      CloudAddOn("gcp-pd-csi") { _, credentials in
        [CloudAddOn.secret("cloud-sa", in: "gce-pd-csi-driver", ["cloud-sa.json": credentials["credentials"] ?? ""])]
      },
    ], rules: { $0.require("network", with: "subnet") }, preflight: GCPAPI.preflight, leftovers: GCPAPI.leftovers,
    machineQueries: GCPAPI.machineQueries
  ) { cluster in
    func machine(_ type: String) -> JSON {
      [
        "instanceType": cluster[type], "image": .string(cluster.image("image", dot: "-")),
        "rootDeviceSize": cluster.number("diskGiB"), "subnet": cluster["subnet"],
      ]
    }
    return Infrastructure(
      cluster: [
        "project": cluster["project"], "region": cluster["region"],
        "network": ["name": .string(GCPAPI.network(of: cluster))],
        "failureDomains": cluster.strings("controlPlaneZones"),
        "credentialsRef": ["name": .string(cluster.credentialsSecret), "namespace": .string(Blueprint.namespace)],
      ], controlPlane: machine("controlPlaneInstanceType"), workers: machine("workerInstanceType"),
      node: Node(
        name: "{{ ds.meta_data.local_hostname.split(\".\")[0] }}",
        controlPlaneTimeoutSeconds: cluster.machineRevision < 2 ? nil : 1200))
  }
}

@Sendable private func cloudConfiguration(_ cluster: Blueprint, _ credentials: [String: String]) -> [JSON] {
  // The provider tags every machine with the cluster's name. With the token URL "nil", the key is used instead of the machine's account.
  let config = CloudAddOn.section(
    "global", nil,
    [
      "project-id": cluster.text("project"), "network-name": GCPAPI.network(of: cluster),
      "subnetwork-name": cluster.text("subnet"),
      "node-tags": cluster.name, "multizone": "true", "token-url": "nil",
    ])
  return [
    CloudAddOn.secret(
      "easel-gcp", ["cloud.conf": config, "key.json": credentials["credentials"] ?? "", "cluster": cluster.name])
  ]
}
