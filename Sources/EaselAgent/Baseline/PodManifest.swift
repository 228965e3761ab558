import EaselHostPlan
import EaselModel
import EaselYAML

/// The manifest of a static pod.
struct PodManifest {
  private let container: JSON
  private let volumes: [JSON]

  /// Nil unless it has a container with an image.
  init?(_ bytes: [UInt8]) {
    guard let spec = JSON(yaml: bytes)?.spec, let first = spec.containers.array?.first, first.image.string != nil else {
      return nil
    }
    container = first
    volumes = spec.volumes.array ?? []
  }

  /// As the host has it.
  init?(pod: String) { self.init((try? Files.read(Self.path(of: pod), limit: HostReader.copyLimit)) ?? []) }

  /// The pod that the kubelet would run for a file.
  static func podName(in bytes: [UInt8]) -> String? { JSON(yaml: bytes)?.metadata.name.string }

  static func path(of pod: String) -> String { "\(MemberDeclaration.manifests)/\(pod).yaml" }

  var image: String { container.image.orEmpty }
  var hasVolumes: Bool { !volumes.isEmpty }
  var dataDirectory: String? { hostPath(of: "data-dir") }

  private var words: [String] { ((container.command.array ?? []) + (container.args.array ?? [])).map(\.orEmpty) }

  /// The host's files and directories that must exist when it starts.
  var requiredPaths: [String] {
    let flags = words.filter { $0.hasPrefix("--") }.map { String($0.dropFirst(2).prefix { $0 != "=" }) }.filter {
      ["file", "config", "certificate", "client-key"].contains(where: $0.hasSuffix) && $0 != "log-file"
    }
    let mounted = volumes.map(\.hostPath).filter { ["File", "Directory"].contains($0.type.orEmpty) }
    return flags.compactMap(hostPath) + mounted.compactMap(\.path.string)
  }

  /// Its volumes on the host, by their names.
  var hostPaths: [String: String] {
    Dictionary(volumes.compactMap { volume in volume.hostPath.path.string.map { (volume["name"].orEmpty, $0) } }) {
      first, _ in first
    }
  }

  /// The value of a flag's last occurrence.
  func value(of flag: String) -> String? {
    zip(words, words.dropFirst() + [""]).compactMap { word, next in
      word == "--\(flag)" ? next : word.hasPrefix("--\(flag)=") ? String(word.dropFirst(flag.count + 3)) : nil
    }.last
  }

  /// Where the host has the file that a flag names; nil without the flag, or without a volume for it.
  func hostPath(of flag: String) -> String? {
    guard let inside = value(of: flag)?.split(separator: "/") else { return nil }
    let mounts = (container.volumeMounts.array ?? []).map {
      (point: $0.mountPath.orEmpty.split(separator: "/"), json: $0)
    }
    guard let mount = mounts.filter({ inside.starts(with: $0.point) }).max(by: { $0.point.count < $1.point.count }),
      let outside = volumes.first(where: { $0["name"] == mount.json["name"] })?.hostPath.path.string
    else { return nil }
    let parts = "\(outside)/\(mount.json.subPath.orEmpty)".split(separator: "/") + inside.dropFirst(mount.point.count)
    return "/" + parts.joined(separator: "/")
  }
}
