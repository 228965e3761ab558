import EaselModel
import EaselYAML

@testable import EaselFleet

/// Two specs of a site and two of a cluster. Each has every field, and the two differ in all of them.
enum OrderSamples {
  static func site(_ n: Int) -> String {
    let isFirst = n == 1
    return """
      simulation: {seed: \(n), faultRate: 0.\(n), appliance: \(isFirst)}
      contentDirectory: /content\(n)
      workerParallelism: \(n)
      history: {operations: \(n), days: \(n)}
      downloads: \(isFirst ? "allow" : "forbid")
      backupHours: \(n)
      backupVolumes: \(isFirst)
      automation:
        {renewCertificates: \(isFirst), repair: \(isFirst ? "drift" : "all"), repairAfterMinutes: \(n)0, enforce: [/e\(n)],
         followAddresses: \(isFirst), replaceAfterMinutes: \(n)0, healthGate: \(isFirst)}
      backupTargets: [/copies\(n)]
      backupKey: "\(BackupKey(bytes: Array(repeating: UInt8(n), count: 32)))"
      notify: ["https://notify\(n)"]
      heartbeat: ["https://heartbeat\(n)"]
      metricsFile: /m\(n).prom
      """
  }

  static func cluster(_ n: Int) -> String {
    let isFirst = n == 1
    let flags = "{extraArgs: {a: v\(n)}}"
    return """
      mode: \(isFirst ? "agent" : "appliance")
      infrastructure:
        {environment: e\(n), account: a\(n), management: m\(n), values: {a: v\(n)}, paused: \(isFirst),
         rolloutAfter: "202\(n)-01-01T00:00:00Z", patches: [{kind: K\(n), spec: {gone: null}}], revision: \(n),
         machineRevision: \(n), networkPorts: [p\(n)], osLayer: l\(n), osLayerImage: i\(n)}
      image: os@\(n)
      profile: {name: p\(n), version: \(n).0.0}
      addOnProfiles: [{name: a\(n), version: \(n).0.0}]
      kubernetesVersion: v1.33.\(n)
      allowUntested: \(isFirst)
      network: {podCIDR: 10.\(n).0.0/16, serviceCIDR: 11.\(n).0.0/16}
      controlPlane: {replicas: \(n), hosts: [h\(n)], endpoint: "e\(n):6443", schedulable: \(isFirst), virtualIP: 12.0.0.\(n)}
      pools:
      - {name: workers, replicas: \(n), maxReplicas: \(n)0, hosts: [w\(n)], labels: {a: v\(n)},
         taints: [{key: k\(n), value: v, effect: NoSchedule}], rollout: {maxUnavailable: \(n), drainTimeoutSeconds: \(n)}}
      variables: {a: v\(n), b: v\(n)}
      settings:
        registries: [{host: r\(n), mirrors: [m], ca: c, plainHTTP: true, login: true, loginRevision: 1}]
        proxy: {http: p\(n), https: p\(n), noProxy: [n\(n)], login: \(isFirst), loginRevision: \(n)}
        dns: {upstreams: [1.1.1.\(n)]}
        kubelet: {config: {a: {b: \(n), c: \(n)}}, extraArgs: {a: v\(n)}}
        apiServer: {extraArgs: {a: v\(n)}, extraVolumes: [{name: v\(n), hostPath: /a, mountPath: /b, pathType: File}], certSANs: [s\(n)]}
        controllerManager: \(flags)
        scheduler: \(flags)
        etcd: \(flags)
        kubeProxy: {config: {a: \(n)}}
        containerd: {config: {a: \(n)}}
        files: [{path: /f\(n), content: c, mode: "0600", role: worker}]
        encryptSecrets: \(isFirst)
        hardened: \(isFirst)
        images: [i\(n)]
      maintenance: {windows: ["Sat 0\(n):00-05:00"], timeZone: Z\(n), patchCommand: c\(n), checkPods: \(isFirst)}
      origin:
        {endpointAddress: 13.0.0.\(n), endpointFollowsMembers: \(isFirst), lacksEndpoint: \(isFirst), externalKeys: [k\(n)],
         patchDirectory: /p\(n), unsharedPatches: [u\(n)], oldestContainerd: \(n).0.0, apiPort: 844\(n)}
      """
  }

  static func json(_ text: String) throws -> JSON {
    try YAMLReader.documents(bytes: Array(text.utf8), file: "")[0].root.json
  }

  /// The manifests of an order with one object.
  static func manifests(_ kind: Kind, spec: JSON) throws -> [Manifest] {
    let object: JSON = [
      "apiVersion": .string(Manifest.apiVersion), "kind": .string(kind.rawValue), "metadata": ["name": "edge"],
      "spec": spec,
    ]
    return try ManifestLayers([("order.json", Array(object.text.utf8))]).manifests()
  }

  /// The fields of a value that are nil or empty, at any depth.
  static func gaps(in value: Any, at path: String = "") -> [String] {
    let mirror = Mirror(reflecting: value)
    let isContainer = [.optional, .collection, .dictionary].contains(mirror.displayStyle)
    if isContainer, mirror.children.isEmpty { return [path] }
    return value is JSON ? [] : mirror.children.flatMap { gaps(in: $0.value, at: "\(path).\($0.label ?? "")") }
  }
}
