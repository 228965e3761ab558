import EaselEngine
import EaselModel

/// A line about the site on a box's own screen. Anyone can read it there, so it has no details of a finding.
package struct SiteLine: Sendable, Hashable {
  package var text: String
  /// Nil if nothing is wrong.
  package var severity: Finding.Severity?

  package init(text: String, severity: Finding.Severity? = nil) { (self.text, self.severity) = (text, severity) }

  /// A line for each cluster and each running operation, and one that counts what needs attention.
  package static func all(of site: SiteSnapshot) -> [SiteLine] {
    let findings = SiteFindings(site)
    let entries = findings.entries
    var lines = site.clusters.map { cluster in
      let severities = findings.entriesOf[cluster.name, default: []].map(\.finding.severity)
      return line(of: cluster, severity: severities.min(), in: site)
    }
    for operation in site.operations where !operation.status.phase.isFinal {
      lines.append(SiteLine(text: "\(operation.name): \(operation.waitWords ?? operation.status.phase.words)"))
    }
    if let worst = entries.map(\.finding.severity).min() {
      let count = entries.count == 1 ? "1 problem needs" : "\(entries.count) problems need"
      lines.append(SiteLine(text: "\(count) attention: log in, and open the site", severity: worst))
    }
    return lines
  }

  private static func line(of cluster: Cluster, severity: Finding.Severity?, in site: SiteSnapshot) -> SiteLine {
    guard !site.isStale(site.observedAt(cluster)) else {
      return SiteLine(text: "\(cluster.name): not observed", severity: severity ?? .warning)
    }
    let ready = cluster.status.controlPlaneReady + cluster.status.workersReady
    let word = cluster.status.phase.word(during: site.operations.first { $0.name == cluster.status.operation })
    let text = "\(cluster.name): \(word), \(ready) of \(cluster.spec.machineCount) nodes ready"
    return SiteLine(text: text, severity: severity)
  }
}
