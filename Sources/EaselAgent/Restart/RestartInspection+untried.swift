import EaselHostPlan
import EaselModel
import Glibc

/// No rule knows all that a program rejects. So a person's file counts as good only once its reader has started with it.
extension RestartInspection {
  /// A file that a person has written after its reader started; nil if there is none.
  func untriedFile(units: [String: UnitStatus], baseline: Baseline.Stored) async -> String? {
    let byHand = Set(differences.filter { $0.kind == .changed }.map(\.subject)).union(baseline.accepted ?? []).sorted()
    if units.isEmpty { unjudged.append("the units of systemd") }
    for service in NodeService.all {
      guard let unit = units[service.name], unit.state == "active" else { continue }
      let files = byHand.filter {
        MemberDeclaration.isPath($0, in: service.files) || $0.hasSuffix("/bin/\(service.name)")
      }
      if let file = first(of: files, youngerThan: unit.activeSeconds) ?? service.unreadFile(on: host, unit) {
        return file
      }
    }
    for (pod, manifest) in manifests.sorted(by: { $0.key < $1.key }) {
      let files = manifest.requiredPaths.filter {
        [".yaml", ".yml", ".json", ".conf"].contains(where: $0.hasSuffix)
          && (byHand.contains($0) || baseline.state.items[$0] == nil)
      }
      if let file = await first(of: files, unreadBy: pod) { return file }
    }
    return nil
  }

  /// A file that was put back equals the baseline, while the running API server still writes with the key of the edit.
  func droppedKeys() async -> [Defect] {
    let path = NodeSettings.encryptionFile
    guard !differences.map(\.subject).contains(path),
      !host.paths(matching: "\(MemberDeclaration.history)\(path).*").isEmpty,
      let config = text(path), await first(of: [path], unreadBy: "kube-apiserver") != nil
    else { return [] }
    // It reads all Secrets, so only every five minutes.
    return await judge(path, by: [config, "\(time(nil) / 300)"]) {
      let prefix = manifests["kube-apiserver"]?.value(of: "etcd-prefix") ?? "/registry"
      guard let used = await host.output(["/bin/sh", "-c", Self.listUsedKeys, "easel", prefix]) else { return nil }
      let lacking = Set(used.split(separator: "\n").map(String.init)).subtracting(config.encryptionKeys.map(\.name))
      return lacking.min().map { "stored Secrets need the key \($0); take it from \(MemberDeclaration.history)" } ?? ""
    }
  }

  /// A key without a name stands for a failure of etcdctl, whose status the pipe would lose.
  static let listUsedKeys = #"""
    cd /etc/kubernetes/pki/etcd
    { etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=healthcheck-client.crt --key=healthcheck-client.key \
        get --consistency=s --prefix --print-value-only "$1/secrets/" || printf '\nk8s:enc:aescbc:v1::\n'; } |
      LC_ALL=C sed -nE 's,^k8s:enc:(secretbox|aescbc|aesgcm):v1:([^:]*):.*,\1/\2,p' | sort -u |
      awk '/\/$/ { exit 1 } { print }'
    """#

  private func first(of files: [String], unreadBy pod: String) async -> String? {
    guard !files.isEmpty else { return nil }
    let age = await host.runningSeconds(of: pod)
    if age == nil { unjudged += files }
    return first(of: files, youngerThan: age ?? 0)
  }

  /// By the time of the inode, which `mv` and `chmod` change too.
  private func first(of files: [String], youngerThan seconds: Int64) -> String? {
    files.first { path in
      var status = stat()
      guard stat(host.root + path, &status) == 0 else { return false }
      let age = Int64(time(nil) - status.st_ctim.tv_sec)
      return age >= 0 && age < seconds - 1
    }
  }
}

extension HostReader {
  /// 0 if the program does not run; nil if that is unknown.
  func runningSeconds(of program: String) async -> Int64? {
    // The kernel keeps 15 characters of a program's name.
    await output(["/bin/sh", "-c", #"ps -o etimes= -C "$1"; true"#, "easel", String(program.prefix(15))]).map {
      $0.words.first.flatMap { Int64($0) } ?? 0
    }
  }
}
