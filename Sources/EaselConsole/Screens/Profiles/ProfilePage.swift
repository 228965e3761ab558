internal import EaselClusterAPI
internal import EaselContent
internal import EaselModel
internal import EaselTerminal

/// The text of a profile's page.
enum ProfilePage {
  static func lines(_ profile: Profile, _ site: SiteView) -> [[Span]] {
    var page = PageText()
    page.fact(tr("Distribution"), profile.spec.distribution)
    page.fact(tr("Kubernetes"), profile.kubernetesWords)
    layers(profile, &page)
    versions(profile, site, &page)
    variables(profile, &page)
    machineImages(profile, site, &page)
    return page.lines
  }

  /// As a stack: Kubernetes is at the bottom.
  private static func layers(_ profile: Profile, _ page: inout PageText) {
    page.heading(tr("Layers"), tr("installed from the bottom to the top"))
    if profile.spec.layers.isEmpty { page.text(tr("only Kubernetes"), .muted) }
    let name = CellText.widest(of: profile.spec.layers.map(\.name), least: 14)
    let version = CellText.widest(of: profile.spec.layers.map(\.version), least: 7)
    for layer in profile.spec.layers.reversed() {
      let contents =
        layer.isPlaceholder
        ? [tr("simulated")] : (layer.chart.map { [tr("chart \($0.path)")] } ?? []) + layer.manifests.map(\.path)
      page.spans([
        .padded(layer.name, name, .accent), Span(" "), .padded(layer.version, version), Span("  "),
        .padded(Words.word(layer.kind), 10, .muted), Span(" "), Span(contents.joined(separator: ", "), .muted),
      ])
    }
  }

  private static func machineImages(_ profile: Profile, _ site: SiteView, _ page: inout PageText) {
    guard let images = profile.spec.machineLayer?.machineImages else { return }
    page.heading(tr("Machine images"), tr("elsewhere, the provider's published image"))
    for (place, image) in images.sorted(by: <) { page.text("\(place): \(image)") }
    guard
      let version = site.snapshot.clusters.filter({ $0.spec.profile.name == profile.stack }).map(
        \.spec.kubernetesVersion
      ).max()
    else { return }
    page.heading(tr("Variables for image-builder"))
    for (name, value) in profile.spec.imageBuilderVariables(for: version).sorted(by: <) {
      page.text("\(name): \(value)")
    }
  }

  private static func versions(_ profile: Profile, _ site: SiteView, _ page: inout PageText) {
    page.heading(tr("Versions"))
    for row in ProfileRow.rows(site) where row.profile.stack == profile.stack {
      let isThis = row.profile.name == profile.name
      page.spans([
        Span(isThis ? "> " : "  ", .accent), .padded(row.profile.spec.version, 18, isThis ? .accent : .plain),
        Span(" "),
        row.clusters.isEmpty
          ? Span(tr("no cluster"), .muted) : Span(tr("used by \(row.clusters.joined(separator: ", "))")),
      ])
    }
  }

  private static func variables(_ profile: Profile, _ page: inout PageText) {
    guard !profile.spec.variables.isEmpty else { return }
    page.heading(tr("Variables"), tr("each cluster has its own values"))
    let name = CellText.widest(of: profile.spec.variables.map(\.name), least: 14)
    for variable in profile.spec.variables {
      let value =
        variable.masked
        ? tr("secret") : variable.default ?? (variable.required ? tr("required") : tr("empty"))
      page.spans([.padded(variable.name, name), Span(" "), Span(value)])
      if !variable.description.isEmpty {
        page.spans([.padded("", name), Span(" "), Span(variable.description, .muted)])
      }
    }
  }
}
