internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// What an API server would refuse, besides what `SchemaValidator` finds.
struct ManifestRules {
  /// Of the profile; nil if it allows any.
  let oldestMinor: Int?
  /// Texts that stand for the values of variables.
  let markers: [String]

  /// No add-on can extend these.
  private static let closedVersions = ["v1", "apps/v1", "batch/v1", "rbac.authorization.k8s.io/v1"]

  static func kustomization(file: String) -> EaselError {
    EaselError(
      .usage, .kustomization, "this is a file of Kustomize, which Easel does not run",
      advice: "render it, and name the result in manifests: kubectl kustomize DIR > objects.yaml", file: file)
  }

  /// - Parameter isRendered: it comes from a chart, which chooses its API versions for the cluster and may generate names.
  func check(
    _ object: ManifestObject, file: String, isRendered: Bool = false
  ) -> (problems: [EaselError], warnings: [EaselError]) {
    var check = Check(object: object, file: file, markers: markers)
    let json = object.json
    let (apiVersion, kind) = (json.apiVersion.string ?? "", json.kind.string ?? "")
    if apiVersion.hasPrefix("kustomize.config.k8s.io/") || file.hasSuffix("/kustomization.yaml") && kind.isEmpty {
      return ([Self.kustomization(file: file)], [])
    }
    for (field, value) in [("apiVersion", json.apiVersion), ("kind", json.kind), ("metadata.name", json.metadata.name)]
    where (value.string ?? "").isEmpty && !isRendered {
      let place = (field == "metadata.name" ? object.node["metadata"] : object.node[field])?.mark ?? object.node.mark
      check.add(at: place, "an object has no \(field)", "every object needs apiVersion, kind and a name, as texts")
    }
    guard check.problems.isEmpty else { return (check.problems, []) }
    let removals = VersionTable.current.removedAPIs
    if let minor = removals[apiVersion] ?? removals["\(apiVersion) \(kind)"], !isRendered {
      check.add(
        "apiVersion", "Kubernetes v1.\(minor) and later do not serve \(kind) in \(apiVersion)",
        "use its current version")
      if oldestMinor ?? KubernetesMinor.oldest.number < minor { return ([], check.problems) }
    }
    let isClosed = Self.closedVersions.contains(apiVersion)
    if isClosed, Schema.builtIn["\(apiVersion)/\(kind)"] == nil {
      check.add("kind", "\(apiVersion) has no kind \(kind)", "check apiVersion and kind")
    }
    check.metadata(hasDomainName: isClosed && !apiVersion.hasPrefix("rbac."))
    if apiVersion == "v1", kind == "ConfigMap" || kind == "Secret" { check.data() }
    if let path = json.podSpecPath { check.pod(at: path) }
    return (check.problems, isRendered ? [] : check.warnings)
  }

  private struct Check {
    let object: ManifestObject
    let file: String
    let markers: [String]
    var problems: [EaselError] = []
    var warnings: [EaselError] = []

    mutating func add(at mark: Mark, _ message: String, _ advice: Advice) {
      problems.append(
        EaselError(.usage, .invalidManifest, message, advice: advice, file: file, line: mark.line, column: mark.column)
      )
    }

    mutating func add(_ path: String, _ message: String, _ advice: Advice) {
      add(at: object.node.mark(of: path[...]), message, advice)
    }

    /// A marker can be longer than the variable's values.
    private func withShortValues(_ text: String) -> String { markers.reduce(text) { $0.replacing($1, with: "0") } }

    private mutating func labels(of metadata: YAMLNode?) {
      for field in metadata?["labels"]?.fields ?? [] {
        let (key, value) = (withShortValues(field.key), withShortValues(field.value.json.string ?? ""))
        guard let problem = Syntax.keyProblem(key) ?? Syntax.valueProblem(value) else { continue }
        add(at: field.mark, "the label \(field.key) is not valid: \(problem)", "change it, or make it an annotation")
      }
    }

    mutating func metadata(hasDomainName: Bool) {
      let metadata = object.json.metadata
      if hasDomainName, let name = metadata.name.string, !name.isEmpty, let problem = Syntax.subdomainProblem(name) {
        add("metadata.name", "\"\(name)\" is not a name of a \(object.json.kind.string ?? ""): \(problem)", "rename it")
      }
      labels(of: object.node["metadata"])
    }

    mutating func data() {
      var size = 0
      let isSecret = object.json.kind == "Secret"
      for name in ["data", "stringData", "binaryData"] {
        for field in object.node[name]?.fields ?? [] {
          guard let text = field.value.json.string else { continue }
          guard name == "binaryData" || name == "data" && isSecret else {
            size += text.utf8.count
            continue
          }
          size += text.utf8.count / 4 * 3
          // Go's decoder skips line breaks, and is lenient about the last bits.
          let digits = text.utf8.filter { $0 != 10 && $0 != 13 }
          let isValid = digits.count % 4 == 0 && Data(base64Encoded: Data(digits)) != nil
          if !isValid {
            add(
              at: field.value.mark, "the value of \(field.key) is not base64",
              "encode it, or move it to \(isSecret ? "stringData" : "data")")
          }
        }
      }
      if size > (1 << 20) + 2 {
        add("metadata.name", "its data has \(size) bytes, and Kubernetes stores 1 MiB", "split it")
      }
    }

    mutating func pod(at path: [String]) {
      let pod = path.reduce(Optional(object.node)) { $0?[$1] }
      let template = path.dropLast().reduce(Optional(object.node)) { $0?[$1] }
      if path.count > 1 { labels(of: template?["metadata"]) }
      for field in object.node["spec"]?["selector"]?["matchLabels"]?.fields ?? []
      where field.value.json != .null && template?["metadata"]?["labels"]?[field.key]?.json != field.value.json {
        add(
          at: field.mark, "the pod's template lacks the label \(field.key) of the selector", "give both the same value")
      }
      for container in JSON.containerLists.flatMap({ pod?[$0]?.elements ?? [] }) {
        var names: Set<String> = []
        for variable in container["env"]?.elements ?? [] {
          let name = variable["name"]?.writtenText ?? ""
          guard !names.insert(name).inserted else { continue }
          warnings.append(
            EaselError(
              .usage, .duplicateField, "the variable \(name) is set twice; the last one counts", file: file,
              line: variable.mark.line))
        }
        requireUnique(container["ports"], by: "containerPort")
      }
      if let pod { warnIfIncomplete(pod) }
      requireUnique(pod?["hostAliases"], by: "ip")
      requireUnique(pod?["imagePullSecrets"], by: "name")
    }

    /// Only warnings, as a manifest may add some fields to a workload that exists.
    private mutating func warnIfIncomplete(_ pod: YAMLNode) {
      var missing: [(mark: Mark, field: String)] = []
      let (json, containers) = (object.json, JSON.containerLists.flatMap { pod[$0]?.elements ?? [] })
      if json.apiVersion == "apps/v1", json.spec.selector == .null { missing.append((object.node.mark, "a selector")) }
      if json.apiVersion == "batch/v1", pod["restartPolicy"] == nil { missing.append((pod.mark, "a restartPolicy")) }
      missing += containers.filter { $0["image"] == nil }.map { ($0.mark, "an image") }
      let volumes =
        (pod["volumes"]?.elements ?? []).map { $0["name"]?.writtenText }
        + (json.spec.volumeClaimTemplates.array ?? []).map(\.metadata.name.string)
      for mount in containers.flatMap({ $0["volumeMounts"]?.elements ?? [] }) {
        guard let name = mount["name"]?.writtenText, !volumes.contains(name) else { continue }
        missing.append((mount.mark, "a volume \(name)"))
      }
      warnings += missing.map { mark, field in
        EaselError(
          .usage, .incompleteManifest, "Kubernetes does not create this \(json.kind.string ?? "") without \(field)",
          file: file, line: mark.line)
      }
    }

    /// Server-side apply refuses such a list, and no entry can be left out without changing its meaning.
    private mutating func requireUnique(_ list: YAMLNode?, by key: String) {
      var keys: Set<String> = []
      for entry in list?.elements ?? [] {
        guard let value = entry[key]?.writtenText,
          !keys.insert("\(value) \(entry["protocol"]?.writtenText ?? "TCP")").inserted
        else {
          continue
        }
        add(at: entry.mark, "the \(key) \(value) is listed twice, which server-side apply refuses", "merge the entries")
      }
    }
  }
}
