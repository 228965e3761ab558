import EaselHostPlan
import EaselModel
import Glibc

/// No rule knows all that a program rejects. So a person's file counts as good only once its reader has started with it.
extension RestartInspection {
  /// A file that a person has written after its reader started; nil if there is none.
  func untriedFile(units: [String: UnitStatus], baseline: Baseline.Stored) async -> String? {
    let byHand = Set(differences.filter { $0.kind == .changed }.map(\.subject)).union(baseline.accepted ?? []).sorted()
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
      // The kernel keeps 15 characters of a program's name.
      guard !files.isEmpty,
        let age = await host.output(["ps", "-o", "etimes=", "-C", String(pod.prefix(15))])?.words.first,
        let file = first(of: files, youngerThan: Int64(age) ?? 0)
      else { continue }
      return file
    }
    return nil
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
