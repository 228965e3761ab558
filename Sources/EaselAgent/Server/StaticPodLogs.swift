import CSys
import EaselAgentProtocol
import Glibc

/// The logs of the static pods' containers, read from the kubelet's files: no API, kubelet or runtime has to run.
///
/// The files are `NAMESPACE_POD_UID/CONTAINER/RUN.log`. A restart begins the next run, a changed manifest another directory, and the
/// kubelet rotates a large file to `RUN.log.TIME`. A container's log is all of these in order, so it includes why the last run ended.
struct StaticPodLogs {
  struct File {
    /// Below `pods`.
    var name: String
    var pod: String
    var run: Int
    var isRotated: Bool
    var status: csys_status

    /// Stays the same when the file is rotated. An inode alone can be used again by a later run.
    var identity: String { "\(pod.suffix(32)):\(run):\(status.inode)" }
  }

  private static let controlPlane = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]

  var pods = "/var/log/pods"

  /// The files of each container by its name, oldest first.
  func files() -> [String: [File]] {
    var byContainer: [String: [[File]]] = [:]
    for pod in (Files.names(in: pods) ?? []).sorted() {
      // The uid of a static pod is the hash of its manifest; other pods have a UUID, with dashes.
      let uid = pod.split(separator: "_").last ?? ""
      let isStatic = uid.count == 32 && uid.allSatisfy(\.isHexDigit)
      guard isStatic || pod.hasPrefix("kube-system_") else { continue }
      for container in Files.names(in: "\(pods)/\(pod)") ?? [] where isStatic || Self.controlPlane.contains(container) {
        let files = files(of: container, in: pod)
        if !files.isEmpty { byContainer[container, default: []].append(files) }
      }
    }
    func written(_ files: [File]) -> Int64 { files.map(\.status.modified_ms).max() ?? 0 }
    return byContainer.mapValues { $0.sorted { written($0) < written($1) }.flatMap { $0 } }
  }

  private func files(of container: String, in pod: String) -> [File] {
    (Files.names(in: "\(pods)/\(pod)/\(container)") ?? []).compactMap { name -> File? in
      let parts = name.split(separator: ".")
      guard (2...3).contains(parts.count), parts[1] == "log", parts.last != "gz", let run = Int(parts[0]),
        let status = Files.status("\(pods)/\(pod)/\(container)/\(name)"), status.is_file
      else { return nil }
      return File(name: "\(pod)/\(container)/\(name)", pod: pod, run: run, isRotated: parts.count == 3, status: status)
    }.sorted { ($0.run, $0.isRotated ? 0 : 1, $0.name) < ($1.run, $1.isRotated ? 0 : 1, $1.name) }
  }

  /// The newest lines after a cursor; nil if no static pod has such a container.
  func read(_ container: String, after cursor: String?, count: Int) throws -> LinesReply? {
    guard let files = files()[container] else { return nil }
    // The kubelet deletes the oldest files first: if the cursor's file is gone, all others are newer.
    let first = files.firstIndex { cursor?.hasPrefix($0.identity + ":") == true }
    let offset = first.flatMap { _ in cursor?.split(separator: ":").last }.flatMap { Int64($0) } ?? 0
    var lines: [String] = []
    var end: String?
    for index in ((first ?? 0)..<files.count).reversed() where lines.count < count {
      let file = files[index]
      // It may have been rotated or deleted since it was listed; the next request finds it.
      guard let fd = try? Files.open(file.name, below: pods) else {
        if end == nil, cursor != nil { return LinesReply(lines: [], cursor: cursor) }
        continue
      }
      defer { _ = close(fd) }
      let tail = try LogTail(fd, file.name, from: index == first ? offset : 0, size: file.status.size, count: count)
      end = end ?? "\(file.identity):\(tail.end)"
      let previous = index > 0 ? files[index - 1] : nil
      let isNewRun = index != first && previous.map { $0.pod != file.pod || $0.run != file.run } ?? false
      lines = (isNewRun ? ["-- \(container) was restarted --"] : []) + tail.lines.map(Self.readable) + lines
    }
    return LinesReply(lines: Array(lines.suffix(count)), cursor: end ?? cursor)
  }

  /// `TIME STREAM TAG TEXT`, the format of CRI, as `TIME TEXT` in whole seconds. Any other line is returned as it is.
  static func readable(_ line: String) -> String {
    let parts = line.utf8.split(separator: 32, maxSplits: 3, omittingEmptySubsequences: false).map {
      String(decoding: $0, as: UTF8.self)
    }
    guard parts.count == 4, ["stdout", "stderr"].contains(parts[1]), ["F", "P"].contains(parts[2]) else { return line }
    let seconds = parts[0].prefix { $0 != "." }
    return "\(seconds)\(parts[0].dropFirst(seconds.count + 1).drop(while: \.isNumber)) \(parts[3])"
  }
}
