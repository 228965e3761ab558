/// The change that an object in a file requests, compared with the stored object.
package struct DefinedChange: Sendable {
  package let kind: Kind
  package let name: String
  /// Empty if the object already matches the file. The labels of an existing cluster have an intent of their own.
  package let intents: [Intent]

  /// - Parameter generation: the generation that the file was created from.
  /// - Throws: `EaselError` for changes that files cannot request.
  package init(_ record: Record, generation: Int64?, in site: SiteSnapshot) throws {
    (kind, name) = (record.kind, record.name)
    let change = try record.object.change(in: site, generation: generation)
    let old = record.kind == .cluster ? site.clusters.first(named: record.name)?.metadata.labels : nil
    let new = old?.merging(record.object.metadata.labels) { $1 }
    let labelling = new == old ? nil : new.map { Intent.setLabels(cluster: record.name, labels: $0, expecting: old) }
    intents = [change, labelling].compactMap(\.self)
  }
}
