internal import EaselModel

/// Parses what `HostProbe` prints. Lines that cannot be read are left out.
enum ProbeOutput {
  static func read(_ text: String, into report: inout MemberReport, now: Timestamp) {
    var (manifests, listening, devices) = (Set<Substring>(), Set<Substring>(), Set<Substring>())
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ")
      guard words.count >= 2 else { continue }
      switch words[0] {
      case "unit" where words.count == 3 && words[2] != "active":
        if words[1] == "kubelet" {
          report.probe.kubelet = plain(words[2])
        } else {
          report.probe.runtime = plain(words[2])
        }
      case "log" where words.count > 2 && (report.probe.logs?.count ?? 0) < 4:
        guard !isRoutine(line[words[2].startIndex...]) else { continue }
        var logs = report.probe.logs ?? [:]
        logs[plain(words[1])] = gist(of: line[words[2].startIndex...])
        report.probe.logs = logs
      case "filesystem" where words.count == 8 && devices.insert(words[2] == "0" ? words[4] : words[2]).inserted:
        guard let filesystem = filesystem(words), filesystem.isFull else { continue }
        report.probe.fullFilesystems = (report.probe.fullFilesystems ?? []).prefix(4) + [filesystem]
      case "missing-route":
        report.probe.missingRoutes = (report.probe.missingRoutes ?? []).prefix(9) + [plain(words[1])]
      case "manifest": manifests.insert(words[1])
      case "listening": listening.insert(words[1])
      case "certificate" where words.count == 3 && report.certificates.count < 64:
        if let found = certificate(words[1], words[2], on: report.probe.node, now: now) {
          report.certificates.append(found)
        }
      default: continue
      }
    }
    report.certificates.sort { $0.name < $1.name }
    guard report.role == .controlPlane, text.hasPrefix("unit ") else { return }
    report.probe.etcd = listening.contains("etcd") ? .notResponding : .notRunning
    if manifests.count < 2 || !report.certificates.contains(where: { $0.name == "ca" }) {
      report.probe.isIncomplete = true
    }
  }

  /// Path, ID, block size, all and available blocks, all and free inodes.
  private static func filesystem(_ words: [Substring]) -> ClusterObservation.Filesystem? {
    let numbers = words.dropFirst(3).compactMap { UInt64($0) }.map { Double($0) }
    guard numbers.count == 5, numbers[0] * max(numbers[1], numbers[2]) < 1e18 else { return nil }
    let lacksInodes = numbers[4] < numbers[3] * ClusterObservation.Filesystem.minimumFree.inodes
    return ClusterObservation.Filesystem(
      path: plain(words[1]), totalBytes: Int64(numbers[0] * numbers[1]), freeBytes: Int64(numbers[0] * numbers[2]),
      lacksInodes: lacksInodes ? true : nil)
  }

  /// Under the name that kubeadm uses. A kubelet rotates its own certificate before 90 % of its lifetime have passed, so that one is
  /// listed only if it has not.
  private static func certificate(
    _ path: Substring, _ text: Substring, on node: String, now: Timestamp
  ) -> ClusterObservation.Certificate? {
    guard let validity = CertificateValidity(base64: text) else { return nil }
    var name = plain(path).replacing("pki/", with: "").replacing(".crt", with: "").replacing("/", with: "-")
    if path.hasSuffix("kubelet-client-current.pem") {
      let lifetime = validity.notAfter.seconds(since: validity.notBefore)
      guard validity.notAfter.seconds(since: now) <= lifetime / 12 else { return nil }
      name = "kubelet-client"
    }
    return ClusterObservation.Certificate(node: node, name: name, expiresAt: validity.notAfter)
  }

  /// The last line of a process that was killed does not say why: etcd's and klog's levels below error.
  private static func isRoutine(_ line: Substring) -> Bool {
    ["info", "warn"].contains { line.hasPrefix("{\"level\":\"\($0)\"") }
      || (line.first == "I" || line.first == "W") && line.dropFirst().prefix(4).allSatisfy(\.isNumber)
  }

  /// The message and the error of one of etcd's JSON lines. Of other long lines both ends are kept, as Go puts the cause last.
  static func gist(of line: Substring) -> String {
    func field(_ name: String) -> Substring? {
      line.firstRange(of: "\"\(name)\":\"").map { line[$0.upperBound...].prefix { $0 != "\"" } }
    }
    let parts = [field("msg"), field("error")].compactMap(\.self)
    guard parts.isEmpty else { return plain(Substring(parts.joined(separator: ": "))) }
    let error = line.firstRange(of: " err=\"").map { line[$0.upperBound...] } ?? line
    return plain(error.count <= 300 ? error : error.prefix(120) + " ... " + error.suffix(170))
  }

  /// A host's text, limited and without control characters.
  static func plain(_ text: Substring) -> String {
    String(String.UnicodeScalarView(text.unicodeScalars.prefix(300).map { $0.drivesTerminals ? " " : $0 }))
  }
}
