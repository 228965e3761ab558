internal import EaselModel

extension Environment {
  static let maas = Environment(
    "maas", "MAAS",
    provider: Provider(
      version: "v1beta1", prefix: "Maas", namespace: "capmaas-system",
      repository: "spectrocloud/cluster-api-provider-maas", reportsCapacity: false,
      // It writes the addresses of the control planes that it sees into the API servers' DNS record, also if it sees none.
      moves: MoveBehavior(pauseIgnoringKinds: ["MaasCluster"])),
    accountFields: [
      .required("endpoint", "The address of MAAS", example: "http://maas.example.com:5240/MAAS"), .authority,
    ],
    fields: [
      .standard("dnsDomain", "The DNS domain, in which the API servers get a name", "maas", permanent: true)
        .chosen(from: MAASAPI.names("domains", of: "domains", examples: ["maas"])),
      .required("image", "The image with Kubernetes; {version} stands for v1.35.2", example: "custom/kube-{version}")
        .chosen(from: MAASAPI.images).image,
      .number("cpus", "The least number of processors that a machine must have", 4, in: 1...1024).perPool,
      .number("memoryMiB", "The least memory that a machine must have", 8192, in: 2048...16_777_216).perPool,
      .optional("resourcePool", "Use only machines of this resource pool")
        .chosen(from: MAASAPI.names("resource pools", of: "resourcepools", examples: ["default"])).perPool,
      .optional("tag", "Use only machines with this tag").chosen(
        from: MAASAPI.names("tags", of: "tags", examples: ["rack-1"])
      ).perPool,
      .sshPublicKey, .zone, .controlPlaneZones,
    ],
    credentials: Credentials(
      providerVariables: ["MAAS_ENDPOINT": "endpoint", "MAAS_API_KEY": "apiKey"], keys: ["apiKey"], file: .maas,
      check: MAASAPI.permissions),
    notes: [
      "MAAS needs an image with Kubernetes, and the key must be an administrator's.",
      "This machine and the management cluster must resolve names in MAAS's DNS domain.",
      "MAAS's provider verifies no certificate: the field ca protects only Easel's own requests.",
      "Upgrades, and the yearly renewal of the control planes' certificates, need a spare machine in MAAS.",
    ], addOns: [CloudAddOn("calico")], preflight: MAASAPI.preflight, machineQueries: MAASAPI.machineQueries
  ) { cluster in
    let machine: JSON = [
      "image": .string(cluster.image("image")), "minCPU": cluster.number("cpus"),
      "minMemory": cluster.number("memoryMiB"), "resourcePool": cluster["resourcePool"],
      "tags": cluster["tag"] == .null ? .null : [cluster["tag"]],
    ]
    let waitForContainerd = "timeout 600 sh -c 'until [ -S /run/containerd/containerd.sock ]; do sleep 1; done'"
    // The provider itself gives the nodes their provider IDs. Servers take their time to start.
    return Infrastructure(
      cluster: ["dnsDomain": cluster["dnsDomain"], "failureDomains": cluster.strings("controlPlaneZones")],
      controlPlane: machine, workers: machine,
      node: Node(
        name: "{{ v1.local_hostname }}", kubeletArguments: [:],
        setupCommands: cluster.machineRevision < 2 ? [] : [waitForContainerd], startupSeconds: 3600),
      kept: ["the API servers' name in the DNS domain \(cluster.text("dnsDomain"))"], needsSpareMachine: true)
  }
}
