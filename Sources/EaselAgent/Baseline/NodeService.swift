import CSys
import EaselHostPlan
import EaselModel
import Glibc

/// A service of a member, with the files that it reads when it starts.
struct NodeService {
  static let all: [NodeService] = [
    NodeService(name: "containerd", configuration: [containerdConfig], usersFiles: ["/etc/containerd/*.d/*.toml"]),
    NodeService(
      name: "kubelet",
      configuration: ["/var/lib/kubelet", "/etc/kubernetes/kubelet.conf", "/etc/kubernetes/pki/ca.crt"],
      usersFiles: ["/etc/default/kubelet", "/etc/sysconfig/kubelet"]),
  ]
  static let containerdConfig = "/etc/containerd/config.toml"

  let name: String
  private let configuration: [String]
  /// Patterns for those that no baseline has.
  private let usersFiles: [String]

  var unitFile: String { "/etc/systemd/system/\(name).service" }
  /// Those of the baseline.
  var files: [String] { configuration + [unitFile, "\(unitFile).d"] }

  /// A file of the user's that was written after the running service had started, so that nobody knows whether it starts with it.
  func unreadFile(on host: HostReader, _ unit: UnitStatus?) -> String? {
    guard let unit, unit.state == "active" else { return nil }
    // systemd's time is rounded to seconds.
    let start = Timestamp.wallClock().milliseconds - 1000 * (unit.activeSeconds - 1)
    return (usersFiles + ["\(unitFile).d/*.conf"]).flatMap(host.paths).first {
      !MemberDeclaration.owned.contains($0) && Files.status(host.root + $0, followLinks: true)?.modified_ms ?? 0 > start
    }
  }
}

extension HostReader {
  /// As the shell expands it. glob(3) would need the system's user database, which a static program cannot load.
  func paths(matching pattern: String) -> [String] {
    pattern.split(separator: "/").reduce([""]) { parents, part in
      parents.flatMap { parent in
        guard part.contains(where: "*?".contains) else { return ["\(parent)/\(part)"] }
        return (Files.names(in: root + parent) ?? []).filter { fnmatch(String(part), $0, 0) == 0 }.sorted().map {
          "\(parent)/\($0)"
        }
      }
    }.filter(exists)
  }

  /// containerd's configuration after the files that it imports, which override it.
  func withImports(_ config: [UInt8]) -> [UInt8] {
    let text = String(decoding: config, as: UTF8.self)
    guard let start = text.firstRange(of: "imports")?.upperBound else { return config }
    let patterns = String(text[start...].drop { $0 != "[" }.prefix { $0 != "]" }).words
    let files = patterns.flatMap { paths(matching: $0.hasPrefix("/") ? String($0) : "/etc/containerd/\($0)") }
    return files.reversed().flatMap { (content($0) ?? []) + [10] } + config
  }
}
