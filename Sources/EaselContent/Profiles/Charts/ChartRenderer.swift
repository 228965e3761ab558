internal import EaselFiles
internal import EaselModel

/// Renders a chart without a cluster, with `helm template`.
struct ChartRenderer {
  let helm: TemporaryProgram
  let chart: PackedChart
  let release: String
  let namespace: String
  /// The minors of Kubernetes to try, until one fits the chart's `kubeVersion`.
  let minors: [Int]
  /// What the layers before it define, as `GROUP/VERSION` and `GROUP/VERSION/KIND`.
  let apiVersions: Set<String>

  /// - Throws: `InvalidChart` with the template's file and line; `HelmFailed` if the result says nothing about a cluster.
  func render(values: JSON) throws -> [UInt8] {
    let arguments =
      [
        "template", release, try helm.folder.write("chart.tgz", chart.archive), "--namespace", namespace,
        "--include-crds",
        "--skip-tests", "--values", try helm.folder.write("values.json", Array(values.text.utf8)),
      ] + apiVersions.sorted().flatMap { ["--api-versions", $0] }
    var reason = ""
    for minor in minors {
      let (status, output, errors) = try helm.run(arguments + ["--kube-version", "v1.\(minor).0"], timeoutSeconds: 300)
      if status == 0 { return output }
      guard status == 1 else {
        throw EaselError(
          .failed, .helmFailed, "running helm: \(errors.isEmpty ? "status \(status)" : HelmOutput.error(in: errors))")
      }
      reason = HelmOutput.error(in: errors)
      if !reason.contains("chart requires kubeVersion") { break }
    }
    throw failure(reason)
  }

  private func failure(_ reason: String) -> EaselError {
    var error = EaselError(.usage, .invalidChart, "helm cannot render the chart: \(reason)")
    guard
      let place = reason.split(whereSeparator: { " ()\"".contains($0) }).first(where: { $0.contains("/templates/") })
    else {
      return error
    }
    let parts = place.drop { $0 != "/" }.dropFirst().split(separator: ":")
    (error.file, error.line) = ("\(chart.shown)/\(parts[0])", parts.dropFirst().first.flatMap { Int($0) })
    // A template that asks the cluster may work there.
    let template = (try? ChartFiles(archive: chart.archive, named: "") { $0 == parts[0] })?[String(parts[0])] ?? []
    let text = String(decoding: template, as: UTF8.self)
    if text.contains("lookup ") || text.contains(".Capabilities.APIVersions") { error.code = ErrorCode.helmFailed.text }
    return error
  }
}
