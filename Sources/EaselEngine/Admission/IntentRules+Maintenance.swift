internal import EaselModel

/// Changes of a cluster that need no operation: `spec.maintenance` and the labels.
extension IntentRules {
  func checkMaintenance(of spec: Cluster.Spec) throws {
    guard TimeZoneRules.named(spec.maintenance.zoneName) != nil else {
      let example = TimeZoneRules.names(like: spec.maintenance.zoneName).first ?? "Europe/Berlin"
      throw EaselError(
        .usage, .invalidSetting, "the site's machine does not know the time zone \"\(spec.maintenance.zoneName)\"",
        advice: "use a name such as \(example); if it is one, install the package tzdata",
        field: "spec.maintenance.timeZone")
    }
    guard let command = spec.maintenance.patchCommand else { return }
    let field = "spec.maintenance.patchCommand"
    guard spec.has(.hosts), !spec.has(.images) else {
      throw EaselError(
        .refused, .notApplicable, "machines in \(spec.mode.words) mode are patched by a new image, not by a command",
        field: field)
    }
    guard !command.allSatisfy(\.isWhitespace), command.utf8.count <= 65_536, !command.utf8.contains(0) else {
      throw EaselError(.usage, .invalidSetting, "the patch command must be a text of 1 to 65536 bytes", field: field)
    }
  }

  /// Applies at once, also to an operation that waits for a window. Nil unless nothing else differs.
  func changeMaintenance(of known: Cluster, to spec: Cluster.Spec) -> Admitted? {
    var cluster = known
    cluster.spec.maintenance = spec.maintenance
    guard cluster.spec == spec, spec != known.spec, sealed?.isEmpty ?? true else { return nil }
    if cluster.status.observedGeneration == cluster.metadata.generation { cluster.status.observedGeneration += 1 }
    cluster.metadata.generation += 1
    let command = spec.maintenance.patchCommand
    var sentence = "the windows of cluster \(cluster.name) are: \(spec.maintenance.windowsText)"
    if spec.runsCheckPods != known.spec.runsCheckPods {
      let keepsWindows = spec.maintenance.windowsText == known.spec.maintenance.windowsText
      sentence =
        "the check's pods are \(spec.runsCheckPods ? "on" : "off")"
        + (keepsWindows ? " in cluster \(cluster.name)" : "; \(sentence)")
    }
    if command != known.spec.maintenance.patchCommand { sentence += "; its patch command is: \(command ?? "none")" }
    var admitted = nothing(ObjectReference(cluster), "change", sentence)
    admitted.writes = [Record(cluster)]
    // An abort returns to the spec from before.
    for var operation in site.operations where operation.scope == cluster.uid && !operation.status.phase.isFinal {
      operation.spec.before?.maintenance = spec.maintenance
      admitted.writes.append(Record(operation))
    }
    return admitted
  }

  func setLabels(of name: String, _ labels: [String: String], expecting: [String: String]?) throws -> Admitted {
    var cluster = try cluster(name)
    guard expecting == nil || expecting == cluster.metadata.labels || labels == cluster.metadata.labels else {
      throw EaselError(
        .conflict, .conflict, "the labels of cluster \(name) were changed since they were read",
        advice: "reload them and repeat the change")
    }
    try throwAll(LabelValidation.check(labels))
    cluster.metadata.labels = labels
    let text = labels.isEmpty ? "none" : labels.map { "\($0)=\($1)" }.sorted().joined(separator: ", ")
    var admitted = nothing(ObjectReference(cluster), "label", "the labels of cluster \(name) are: \(text)")
    admitted.writes = [Record(cluster)]
    return admitted
  }
}
