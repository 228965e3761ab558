import EaselHostPlan
import EaselModel

@testable import EaselPlans

/// The fifth is the one whose plans are written down whole.
let goldenVersions = [
  "v1.20.2", "v1.24.17", "v1.28.5", "v1.31.4", "v1.34.0", "v1.30.3", "v1.35.1", "v1.36.2", "v1.38.0",
]
.compactMap { KubernetesVersion($0) }
let agent = ClusterAgentSpec(
  image: "easel.dev/easel:0.1.0-aabbccdd", images: ["easel.dev/easel:0.1.0-aabbccdd", "registry.example/web:1"],
  definition: ClusterAgentSpec.Definition(
    cluster: Cluster.Spec(
      profile: Cluster.ProfileReference(name: "stack", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 0), variables: ["port": "80"]),
    profile: Profile.Spec(
      version: "1.0.0", distribution: "kubeadm",
      layers: [
        Profile.Layer(
          name: "web", kind: .addon, version: "1.0.0",
          manifests: [
            Profile.File(path: "web.yaml", text: "kind: Service\n")
          ])
      ], variables: [Profile.Variable(name: "port"), Profile.Variable(name: "key", masked: true)]),
    deleteData: ["metrics"], masked: ["key"]))
let fullContent = ContentIndex.synthetic().including(agent).including(osImages: OSImage.demos)
let plannedVerbs = TaskType.all.filter { $0.plan != nil }.map(\.verb)

/// An ordinary server.
func server(cgroupMode: String = "v2", kernelModules: Bool = true, swap: Int64 = 0, skew: Double? = 0.2) -> Inventory {
  Inventory(
    hostname: "one", architecture: "x86_64", operatingSystem: "Debian GNU/Linux 12", kernel: "6.1.0", cpuCount: 4,
    memoryBytes: 8 << 30, cgroupMode: cgroupMode, canSetOOMScore: kernelModules, swapBytes: swap,
    hasKernelModules: kernelModules, machineID: "0123", productUUID: "4567", disks: [], interfaces: [],
    clockSkewSeconds: skew)
}

func context(_ version: KubernetesVersion, role: Machine.Role = .controlPlane) -> TaskContext {
  TaskContext(
    clusterName: "edge", clusterUID: "c-1", distribution: "kubeadm", version: version,
    endpoint: "api.edge.easel.internal:6443", clusterPodCIDR: "10.244.0.0/16", serviceCIDR: "10.96.0.0/12",
    member: .init(nodeName: "one", address: "192.0.2.1", podCIDR: "10.244.1.0/24", role: role),
    others: [
      .init(nodeName: "three", address: "192.0.2.3", podCIDR: "10.244.3.0/24", role: .worker),
      .init(nodeName: "two", address: "192.0.2.2", podCIDR: "10.244.2.0/24", role: .worker),
    ], endpointAddress: "192.0.2.1")
}

let subject = TaskContext.Member(nodeName: "two", address: "192.0.2.2", podCIDR: "10.244.2.0/24", role: .worker)

/// The input that each verb's plan is printed with.
func input(for verb: TaskVerb, role: Machine.Role = .controlPlane, about subject: TaskContext.Member = subject)
  -> any TaskInput
{
  let taints = [Cluster.Taint(key: "gpu", value: "yes", effect: .noSchedule)]
  return switch verb {
  case .cordon, .uncordon, .removeEtcdMember, .deleteNode: NodeInput(subject: subject)
  case .drain: DrainInput(subject: subject, drainTimeoutSeconds: 300)
  case .describeNode:
    DescribeNodeInput(subject: subject, labels: ["disk": "fast", "example.org/rack": "r1"], taints: taints)
  case .join: JoinInput(taints: role == .worker ? taints : [])
  case .checkCluster: CheckInput(nodes: ["one", subject.nodeName])
  case .restoreHost, .restoreObjects, .acceptChanges, .acceptObjects:
    RestoreInput(
      items: [
        "/usr/local/bin/kubelet", "/etc/containerd/config.toml", "kube-scheduler", "ConfigMap kube-system/kube-proxy",
      ], digests: ["/etc/containerd/config.toml": "0a1b"])
  case .renewKey: KeyInput(name: "key-1", round: .receive)
  case .publish: PublishInput(definition: "{\"a\":1}")
  case .upgradeComponents: ComponentsInput(fromVersion: nil, isFirst: role == .controlPlane)
  case .upgradeKubelet: KubeletInput(fromVersion: nil)
  case .patchHost: PatchInput(command: "apt-get -y upgrade")
  case .reboot, .powerOff: PowerInput(bootID: "6ba7b810-9dad-11d1-80b4-00c04fd430c8")
  case .stageImage: StageImageInput(image: OSImage.demos[1].reference)
  case .bootImage: BootImageInput(image: OSImage.demos[1].reference, trial: "trial-1", bootID: "boot-1")
  case .importImages, .installAgent: AgentInput(agent: agent)
  case .backup: BackupInput(members: ["one"], requiresQuorum: true)
  case .installPackages: PackagesInput(manager: "apt-get", packages: ["iptables"])
  case .provideNeeds: NeedsInput(needs, on: nil)
  case .bindVolumes: TransferInput([.init(claim: "shop/db", volume: "pv-db", path: "/srv/db", host: "one")])
  case .readMemberFiles: MemberFilesInput(roles: [role])
  case .releaseCluster: ReleaseInput(hasAgent: false)
  case .expectProbes, .probeNetwork: ProbeInput(peers: [subject])
  case .fence: FenceInput(servingSeconds: 600)
  case .stopControlPlane, .rebuildEtcd: etcdInput(usesOwnData: true)
  case .initializeFromSnapshot: etcdInput(usesOwnData: false)
  case .stageSnapshot:
    SnapshotInput(
      backup: "edge-1", etcd: etcdInput(usesOwnData: false),
      files: ["etcd.db", "pki.tar"].map { .init(name: $0, sha256: String(repeating: "ab", count: 32), size: 4096) })
  case .rejoinEtcd: RejoinInput(etcd: etcdInput(usesOwnData: true), peerAddress: "192.0.2.2", staleMembers: ["one"])
  case .reconcileObjects: ReconcileInput(joinedNodes: ["one", "two"], retiredNodes: ["four"], isFromBackup: true)
  case _ where settingsVerbs.contains(verb): SettingsInput(parts: NodeSettings.Part.allCases, isFirst: true)
  default: NoInput()
  }
}

private var needs: [HostNeed] {
  var needs = [HostNeed](repeating: HostNeed(), count: 4)
  needs[0].program = "iscsiadm"
  needs[1].module = "iscsi_tcp"
  needs[2].service = "iscsid"
  needs[3].freePort = 80
  return needs
}

private func etcdInput(usesOwnData: Bool) -> EtcdInput {
  EtcdInput(
    stamp: "20260101T000000Z-restore-edge-2", usesOwnData: usesOwnData, revision: 4711, renewsCertificates: false)
}

extension KubeadmDistribution {
  /// - Parameter given: nil for the sample input of the verb.
  func plan(
    for verb: TaskVerb, context: TaskContext, _ given: (any TaskInput)? = nil, inventory: Inventory?,
    content: ContentIndex
  ) throws -> HostPlan {
    try plan(
      for: verb, context: context, input: TaskValue(given ?? input(for: verb, role: context.member.role)),
      inventory: inventory, content: content)
  }

  /// All queries of a poll.
  func pollPlans(context: TaskContext, hasAgent: Bool = false, inventory: Inventory? = nil) throws -> [HostPlan] {
    try [
      PollPart.member, .etcd, .api(hasAgent: hasAgent, includesPods: true), .inspectedMember,
      .inspectedAPI(hasAgent: hasAgent, includesPods: true),
    ].flatMap {
      try pollPlans($0, context: context, inventory: inventory)
    }
  }
}
