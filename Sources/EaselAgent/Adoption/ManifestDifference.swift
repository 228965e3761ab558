import EaselModel

/// How the manifest of a static pod differs from the one that kubeadm writes, in the forms in which that survives an upgrade.
struct ManifestDifference {
  /// They say how the member joined, and matter only while it has no data.
  private static let joinFlags = ["initial-cluster", "initial-cluster-state"]
  /// kubeadm adds these volumes for the folders of trusted certificates that the host has at that moment.
  static let systemVolumes = [
    "ca-certs", "etc-ca-certificates", "etc-pki", "etc-pki-ca-trust", "etc-pki-tls-certs", "usr-share-ca-certificates",
    "usr-local-share-ca-certificates", "flexvolume-dir",
  ]
  /// By which a strategic merge patch tells the items of a list apart.
  private static let mergeKeys = [
    "containers": "name", "initContainers": "name", "volumes": "name", "volumeMounts": "mountPath", "env": "name",
    "ports": "containerPort", "hostAliases": "ip",
  ]

  /// Those that were added or changed.
  private(set) var flags: [String: String] = [:]
  /// Those that were added to the API server.
  private(set) var volumes: [Cluster.Settings.Volume] = []
  /// What no setting and no patch can keep, as clauses about the manifest.
  private(set) var obstacles: [String] = []
  /// A strategic merge patch with all else; null for nothing.
  private(set) var patch = JSON.null

  init(_ part: NodeSettings.Part, rendered: JSON, live: JSON) {
    var (rendered, live) = (rendered, live)
    var (expected, actual) = (Self.takeContainer(of: &rendered), Self.takeContainer(of: &live))
    compareFlags(of: part, expected: Self.flags(of: expected), actual: Self.flags(of: actual))
    // kubeadm keeps a newer etcd, and upgrades an older one.
    func image(_ container: JSON) -> Substring {
      part == .etcd
        ? container.image.orEmpty.split(separator: ":").dropLast().joined()[...] : container.image.orEmpty[...]
    }
    if image(expected) != image(actual) {
      obstacles.append(
        "has the image \(actual.image.orEmpty), and kubeadm's configuration says \(expected.image.orEmpty)")
    }
    if part == .apiServer { takeVolumes(of: &live, &actual, besides: rendered) }
    for field in ["command", "args", "image"] { (expected[field], actual[field]) = (.null, .null) }
    rendered.spec.containers = .array([expected] + (rendered.spec.containers.array ?? []))
    live.spec.containers = .array([actual] + (live.spec.containers.array ?? []))
    live.status = rendered.status
    patch = Self.patch(from: rendered, to: live, mergesLists: true) ?? .null
  }

  private static func takeContainer(of pod: inout JSON) -> JSON {
    let containers = pod.spec.containers.array ?? []
    pod.spec.containers = .array(Array(containers.dropFirst()))
    return containers.first ?? .null
  }

  static func flags(of container: JSON) -> [String: [String]] {
    flags(in: ((container.command.array ?? []) + (container.args.array ?? [])).dropFirst().map(\.orEmpty))
  }

  /// All values of each flag on a command line. One without a value is a switch.
  static func flags(in words: [String]) -> [String: [String]] {
    var flags: [String: [String]] = [:]
    var rest = words[...]
    while let word = rest.popFirst() {
      let parts = word.drop { $0 == "-" }.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let follows = parts.count == 1 && rest.first?.hasPrefix("-") == false
      flags[String(parts[0]), default: []].append(
        parts.dropFirst().first.map(String.init) ?? (follows ? rest.removeFirst() : "true"))
    }
    return flags
  }

  private mutating func compareFlags(
    of part: NodeSettings.Part, expected: [String: [String]], actual: [String: [String]]
  ) {
    for name in Set(expected.keys).union(actual.keys).sorted()
    where expected[name] != actual[name] && !Self.joinFlags.contains(name) {
      guard let values = actual[name] else {
        obstacles.append("lacks --\(name), which kubeadm would add again")
        continue
      }
      if Set(values).count > 1 {
        obstacles.append("has --\(name) \(values.count) times, and Easel keeps one value for each flag")
      } else if ClusterConfiguration.isSetting((name, values[0]), of: part) {
        flags[name] = values[0]
      } else {
        obstacles.append("has its own --\(name), which is not in kubeadm's configuration")
      }
    }
  }

  /// Only those that kubeadm's configuration can describe.
  private mutating func takeVolumes(of pod: inout JSON, _ container: inout JSON, besides rendered: JSON) {
    let known = (rendered.spec.volumes.array ?? []).map(\.["name"].orEmpty) + Self.systemVolumes
    for entry in pod.spec.volumes.array ?? [] where !known.contains(entry["name"].orEmpty) {
      let mounts = (container.volumeMounts.array ?? []).filter { $0["name"] == entry["name"] }
      guard let path = entry.hostPath.path.string, mounts.count == 1,
        Set(mounts[0].object?.keys ?? [:].keys).isSubset(of: ["name", "mountPath", "readOnly"])
      else { continue }
      var volume = Cluster.Settings.Volume(
        name: entry["name"].orEmpty, hostPath: path, mountPath: mounts[0].mountPath.orEmpty)
      volume.readOnly = mounts[0].readOnly == true
      volume.pathType = entry.hostPath.type.string.flatMap { $0.isEmpty ? nil : $0 }
      volumes.append(volume)
      pod.spec.volumes = .array((pod.spec.volumes.array ?? []).filter { $0 != entry })
      container.volumeMounts = .array((container.volumeMounts.array ?? []).filter { $0 != mounts[0] })
    }
  }

  /// Nil if they are alike. Go omits empty values, so these count as missing.
  ///
  /// - Parameter mergesLists: true for a strategic merge patch, false for a JSON merge patch (RFC 7386).
  static func patch(from old: JSON, to new: JSON, field: String = "", mergesLists: Bool) -> JSON? {
    if old == new || isEmpty(old) && isEmpty(new) && (mergesLists || new != false && new != 0) { return nil }
    if let fields = new.object, old.object != nil {
      var changes: [String: JSON] = [:]
      for key in Set(fields.keys).union(old.object?.keys ?? [:].keys) {
        changes[key] = patch(from: old[key], to: new[key], field: key, mergesLists: mergesLists)
      }
      return changes.isEmpty ? nil : .object(changes)
    }
    guard mergesLists, let key = mergeKeys[field] else { return new }
    let (before, after) = (old.array ?? [], new.array ?? [])
    var items: [JSON] = after.compactMap { item in
      guard let earlier = before.first(where: { $0[key] == item[key] }) else { return item }
      var change = patch(from: earlier, to: item, mergesLists: true)
      change?[key] = item[key]
      return change
    }
    for item in before where !after.contains(where: { $0[key] == item[key] }) {
      if !systemVolumes.contains(item["name"].orEmpty) { items.append([key: item[key], "$patch": "delete"]) }
    }
    return items.isEmpty ? nil : .array(items)
  }

  static func isEmpty(_ value: JSON) -> Bool {
    value.object?.values.allSatisfy(isEmpty) ?? [.null, "", "0s", "0", 0, false, []].contains(value)
  }

  /// The fields that a patch changes, down to a depth that a person can read.
  static func fields(of patch: JSON, depth: Int = 3) -> [String] {
    let entries = patch.array?.flatMap { $0.object ?? [:] } ?? Array(patch.object ?? [:])
    let paths = entries.filter { patch.array == nil || $0.key != "name" }.flatMap { key, value -> [String] in
      let below = depth > 1 && key != "volumes" ? fields(of: value, depth: depth - 1) : []
      return below.isEmpty ? [key] : below.map { "\(key).\($0)" }
    }
    return Set(paths).sorted()
  }
}
