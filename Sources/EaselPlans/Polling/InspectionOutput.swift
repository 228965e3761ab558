internal import EaselModel

/// Parses what `easel-agent member inspect` and `observe` print: rows of tab-separated fields, the first of which names a section.
struct InspectionOutput {
  /// Of one host, and of the cluster.
  static let defectLimit = 200

  private var sections: [Substring: [Substring]] = [:]

  init(_ text: String) {
    for line in text.split(separator: "\n") {
      guard let tab = line.firstIndex(of: "\t") else { continue }
      sections[line[..<tab], default: []].append(line[line.index(after: tab)...])
    }
  }

  var isComplete: Bool { sections["inspected"] != nil }

  /// As the kubectl commands for older agents print them.
  var outputs: [String: String] {
    var outputs = ["agent": sections["agent"]?.joined() ?? ""]
    for name in ["api", "nodes", "dns", "pending"] {
      outputs[name] = sections[name[...]]?.joined(separator: "\n") ?? ""
    }
    return outputs
  }

  /// Of a member that is in order; nil for any other.
  var etcdStatus: MemberReport.EtcdStatus? {
    guard let numbers = rows("etcd").first?.compactMap({ UInt64($0) }), numbers.count == 5 else { return nil }
    var status = MemberReport.EtcdStatus(
      clusterID: numbers[0], memberID: numbers[1], leader: numbers[2], revision: Int64(min(numbers[3], 1 << 60)),
      databaseBytes: Int64(clamping: numbers[4]))
    for fields in rows("etcd-member").prefix(Self.defectLimit) where fields.count == 2 {
      status.members[UInt64(fields[0]) ?? 0] = ProbeOutput.plain(fields[1])
    }
    return status
  }

  /// The last error of a kubelet that keeps restarting; nil if it does not.
  var kubeletError: Substring? { rows("restarting").first?.last }

  /// - Parameter node: the host that has printed them, which cannot speak for another.
  func defects(of node: String?) -> [ClusterObservation.Defect] {
    let details = Dictionary(grouping: rows("about").filter { $0.count >= 3 }, by: { $0[0] })
    return rows("defect").prefix(Self.defectLimit).compactMap { fields in
      guard fields.count == 4, let kind = ClusterObservation.Defect.Kind(rawValue: String(fields[0])) else {
        return nil
      }
      func text(_ index: Int) -> String? { fields[index].isEmpty ? nil : ProbeOutput.plain(fields[index]) }
      var defect = ClusterObservation.Defect(kind, ProbeOutput.plain(fields[2]), on: node ?? text(1), detail: text(3))
      for row in details[fields[2], default: []].prefix(30) {
        Self.add(row.dropFirst().map(ProbeOutput.plain), to: &defect)
      }
      if kind == .changed, defect.digest == nil, defect.mayHoldData {
        defect.mismatch = Mismatch(.unknown, "an agent before 1.0.0 cannot tell what depends on that")
      }
      return defect
    }
  }

  private static func add(_ detail: [String], to defect: inout ClusterObservation.Defect) {
    switch detail[0] {
    case "digest": defect.digest = detail[1]
    case "successor": defect.successor = detail[1]
    case "damaged": defect.isDamaged = true
    case "line": defect.difference = (defect.difference ?? []) + [detail[1]]
    case "mismatch" where detail.count >= 4:
      defect.mismatch = Mismatch(
        .init(rawValue: detail[2]) ?? .unknown, detail[1], version: KubernetesVersion(detail[3]))
    default: break
    }
  }

  var sharedKeys: [String: String] {
    let pairs = rows("keys").prefix(10).filter { $0.count == 2 }.map { (ProbeOutput.plain($0[0]), String($0[1])) }
    return Dictionary(pairs) { first, _ in first }
  }

  func value(_ section: Substring) -> String? { sections[section]?.first.map(ProbeOutput.plain) }

  /// The labels and taints that nodes lack. A node that does not exist is reported otherwise.
  func missingMarks(of desired: [String: NodeMarks]) -> [ClusterObservation.Defect] {
    let observed = Dictionary(grouping: rows("marks"), by: { $0[0] }).mapValues { Set($0.compactMap(\.last)) }
    let missing = desired.sorted { $0.key < $1.key }.flatMap { node, marks -> [ClusterObservation.Defect] in
      guard let present = observed[node[...]] else { return [] }
      return marks.required.filter { !present.contains($0[...]) }.map { mark in
        var defect = ClusterObservation.Defect(.nodeMark, mark, on: node)
        let key = mark.prefix { $0 != "=" } + "="
        defect.difference = present.sorted().first { $0.hasPrefix(key) }.map {
          ["- \(mark)", "+ \(ProbeOutput.plain($0))"]
        }
        return defect
      }
    }
    return Array(missing.prefix(Self.defectLimit))
  }

  func rows(_ section: Substring) -> [[Substring]] {
    sections[section, default: []].map { $0.split(separator: "\t", omittingEmptySubsequences: false) }
  }
}
