import EaselModel
import Testing

@testable import EaselAgent

@Suite struct ManifestDifferenceTests {
  private let rendered: JSON = [
    "metadata": ["name": "kube-apiserver"],
    "spec": [
      "containers": [
        ["name": "kube-apiserver", "image": "k:v1", "command": ["kube-apiserver", "--allow-privileged=true", "--v=1"]]
      ]
    ],
  ]

  private func difference(_ edit: (_ pod: inout JSON, _ container: inout JSON) -> Void) -> ManifestDifference {
    var (pod, container) = (rendered, rendered.spec.containers.array?[0] ?? .null)
    edit(&pod, &container)
    pod.spec.containers = [container]
    return ManifestDifference(.apiServer, rendered: rendered, live: pod)
  }

  @Test func `a second manifest of a pod is an obstacle, unless the kubelet ignores it`() {
    let folder = TestFolder()
    for (file, pod) in [("etcd.yaml", "etcd"), (".etcd.yaml.swp", "etcd"), ("haproxy.yaml", "haproxy")] {
      folder.write(file, "metadata: {name: \(pod)}")
    }
    #expect(HostDiscovery.secondManifests(in: folder.path) == [])
    folder.write("etcd.yaml.backup", #"{"metadata": {"name": "etcd"}}"#)
    #expect(HostDiscovery.secondManifests(in: folder.path).map(\.subject) == [folder.path + "/etcd.yaml.backup"])
  }

  @Test func `flags count in every spelling`() {
    let found = difference { _, container in
      container.command = ["kube-apiserver", "--allow-privileged"]
      container.args = ["--v", "4", "--audit-log-maxage=7"]
    }
    #expect(found.flags == ["v": "4", "audit-log-maxage": "7"] && found.obstacles == [] && found.patch == .null)
  }

  @Test func `what an upgrade would undo is an obstacle`() {
    let found = difference { _, container in
      container.command = ["kube-apiserver", "--v=1", "--v=2"]
      container.image = "mine:v1"
    }
    #expect(found.obstacles.map { $0.prefix(12) } == ["lacks --allo", "has --v 2 ti", "has the imag"])
  }

  @Test func `a mounted folder becomes a setting, and the rest a patch`() {
    let found = difference { pod, container in
      pod.spec.volumes = [["name": "audit", "hostPath": ["path": "/etc/audit"]]]
      container.volumeMounts = [["name": "audit", "mountPath": "/audit", "readOnly": true]]
      container.env = [["name": "TZ", "value": "UTC"]]
    }
    #expect(found.volumes.map(\.hostPath) == ["/etc/audit"] && found.volumes[0].readOnly)
    #expect(ManifestDifference.fields(of: found.patch) == ["spec.containers.env"])
  }

  @Test(arguments: 0..<200)
  func `a merge patch turns one document into the other`(seed: UInt64) {
    var random = Seeded(state: seed)
    func value(depth: Int) -> JSON {
      guard depth > 0, Bool.random(using: &random) else {
        return [1, 2, "x", true, ["y"]].randomElement(using: &random) ?? 1
      }
      return document(depth: depth - 1)
    }
    func document(depth: Int) -> JSON {
      let keys = ["a"] + ["b", "c"].filter { _ in Bool.random(using: &random) }
      return .object(Dictionary(uniqueKeysWithValues: keys.map { ($0, value(depth: depth)) }))
    }
    let (old, new) = (document(depth: 3), document(depth: 3))
    func applying(_ patch: JSON, to value: JSON) -> JSON {
      guard let changes = patch.object else { return patch }
      var fields = value.object ?? [:]
      for (key, change) in changes { fields[key] = change == .null ? nil : applying(change, to: value[key]) }
      return .object(fields)
    }
    #expect(applying(ManifestDifference.patch(from: old, to: new, mergesLists: false) ?? [:], to: old) == new)
  }

  @Test func `the IPv4 lines of a name count, without comments`() {
    let text = "# 192.0.2.9 api\r\n::1 api\r\n192.0.2.1\tcp1 API # old\r\n192.0.2.2 api\r\n"
    #expect(Resolver.addresses(of: "api", inHosts: text) == ["192.0.2.1", "192.0.2.2"])
    #expect(Resolver.addresses(of: "old", inHosts: text) == [])
  }
}
