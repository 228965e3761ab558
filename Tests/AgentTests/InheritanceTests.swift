import CSys
import EaselModel
import Testing

@testable import EaselAgent

/// What a new member of an adopted cluster gets from the others.
@Suite struct InheritanceTests {
  private static let dropIns = "/etc/systemd/system/kubelet.service.d"

  private func host(_ files: [String: String]) throws -> (TestFolder, InheritedFiles) {
    let folder = TestFolder()
    for (path, text) in files {
      try Files.makeDirectories(Files.parent(of: folder.path + path))
      try Files.replace(folder.path + path, mode: 0o644, bytes: Array(text.utf8))
    }
    return (folder, InheritedFiles(node: "n1", host: HostReader(root: folder.path) { _ in nil }))
  }

  @Test func `the additions to the kubelet's unit are shared, unless they describe one node`() throws {
    let shared = [
      "\(Self.dropIns)/30-proxy.conf": "EnvironmentFile=-/etc/proxy.env", "/etc/proxy.env": "NO_PROXY=x",
      "/etc/default/kubelet": "GOGC=77",
    ]
    let own = ["\(Self.dropIns)/40-rack.conf": "--node-labels=rack=1", "\(Self.dropIns)/50-name.conf": "NAME=n1"]
    let (folder, inherited) = try host(
      shared.merging(own) { $1 }.merging(["\(Self.dropIns)/10-kubeadm.conf": ""]) { $1 })
    withExtendedLifetime(folder) {
      #expect(inherited.paths(for: .worker) == shared.keys.sorted())
      #expect(inherited.kubeletFiles.own.sorted() == own.keys.sorted())
    }
  }

  @Test func `a file that is unpacked twice is written once`() throws {
    let path = "/etc/containerd/config.toml"
    let (folder, inherited) = try host([path: "version = 2"])
    let before = Files.status(folder.path + path)?.modified_ms
    while Timestamp.wallClock().milliseconds < (before ?? 0) + 20 { continue }
    try inherited.unpack(inherited.read(for: .worker), includesCluster: true)
    #expect(Files.status(folder.path + path)?.modified_ms == before)
  }

  @Test func `a node keeps every label that neither its kubelet nor a controller sets again`() {
    let kept = ["topology.kubernetes.io/zone": "b", "node-restriction.kubernetes.io/pci": "", "rack": "r1"]
    var labels: JSON = ["kubernetes.io/hostname": "n1", "beta.kubernetes.io/arch": "amd64", "feature": "avx"]
    for (key, value) in kept { labels[key] = .string(value) }
    let controller: JSON = ["manager": "nfd", "fieldsV1": ["f:metadata": ["f:labels": ["f:feature": [:]]]]]
    let node = ClusterDiscovery.node(["metadata": ["labels": labels, "managedFields": [controller]]], servers: [])
    #expect(node.labels == kept)
  }
}
