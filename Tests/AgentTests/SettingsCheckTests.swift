import EaselModel
import Testing

@testable import EaselAgent

@Suite struct SettingsCheckTests {
  private let wanted = ClusterConfiguration([
    "apiVersion": "kubeadm.k8s.io/v1beta4",
    "apiServer": [
      "certSANs": ["k8s.example"], "extraArgs": [["name": "v", "value": "2"]],
      "extraVolumes": [["name": "audit", "hostPath": "/etc/audit", "mountPath": "/etc/audit"]],
    ],
    "etcd": ["local": ["extraArgs": [["name": "quota-backend-bytes", "value": "6"]]]],
  ])

  @Test func `an older file of kubeadm lacks the settings that a control plane has`() {
    let older = ClusterConfiguration([
      "apiVersion": "kubeadm.k8s.io/v1beta3", "apiServer": ["extraArgs": ["v": "1", "profiling": "false"]],
      "etcd": ["local": ["extraArgs": ["quota-backend-bytes": "6"]]],
    ])
    #expect(SettingsCheck.settings(of: wanted, missingFrom: wanted) { _ in true } == [])
    #expect(
      SettingsCheck.settings(of: wanted, missingFrom: older) { _ in true }
        == ["--v of kube-apiserver", "the name k8s.example", "the volume /etc/audit"])
    #expect(SettingsCheck.settings(of: wanted, missingFrom: older) { $0 == .volume("/etc/audit") }.count == 1)
  }

  @Test(arguments: [(["6"], true), (["4", "6"], true), (["6", "4"], false), ([], false)])
  func `a patch overrides a flag unless its last value is the setting`(values: [String], isKept: Bool) {
    let command = JSON.array((["etcd"] + values.map { "--quota-backend-bytes=\($0)" }).map(JSON.string))
    let manifest: JSON = ["metadata": ["name": "etcd"], "spec": ["containers": [["command": command]]]]
    #expect(
      SettingsCheck.flags(of: wanted, overriddenIn: [manifest]) == (isKept ? [] : ["--quota-backend-bytes of etcd"]))
  }
}
