/// The rules for a version of a profile. Each error contains the path of its field; one inside a file of the profile also that file and the
/// line.
package enum ProfileValidation {
  /// What a site can install.
  package static let distributions = ["kubeadm"]

  /// All errors in a profile; empty if it is valid.
  ///
  /// - Parameter name: without the version.
  package static func check(name: String, spec: Profile.Spec) -> [EaselError] {
    var findings = Findings()
    findings.form(
      "metadata.name", name, Syntax.labelProblem(name, limit: 40), code: .invalidName, what: "a profile name",
      advice: "use up to 40 lower-case letters, digits and \"-\", such as edge-stack")
    findings.form(
      "spec.version", spec.version, versionProblem(spec.version, limit: 20), code: .invalidVersion,
      what: "a version of a profile", advice: "use a version such as 1.0.0")
    if !distributions.contains(spec.distribution) {
      findings.add(
        "spec.distribution", .unknownDistribution, "there is no distribution \"\(spec.distribution)\"",
        advice: "use \(distributions.joined(separator: ", "))")
    }
    checkVariables(spec.variables, &findings)
    checkLayers(spec, &findings)
    return findings.errors
  }

  /// It becomes part of a label's value.
  private static func versionProblem(_ text: String, limit: Int) -> String? {
    if text.isEmpty { return "it is empty" }
    if text.utf8.count > limit { return "it has \(text.utf8.count) characters, at most \(limit) are allowed" }
    return Syntax.valueProblem(text)
  }

  // MARK: Layers

  private static func checkLayers(_ spec: Profile.Spec, _ findings: inout Findings) {
    var names: Set<String> = []
    var hasKubernetes = false
    let variables = Set(spec.variables.map(\.name))
    for (index, layer) in spec.layers.enumerated() {
      let field = "spec.layers[\(index)]"
      findings.form(
        "\(field).name", layer.name, Syntax.labelProblem(layer.name, limit: 50), code: .invalidName,
        what: "a layer name", advice: "use up to 50 lower-case letters, digits and \"-\", such as storage")
      if !names.insert(layer.name).inserted {
        findings.add(
          "\(field).name", .duplicateLayer, "there is another layer \"\(layer.name)\"",
          advice: "give each layer a unique name")
      }
      checkConditions(of: layer, field, after: spec.layers[..<index], spec.variables, &findings)
      if layer.kind != .os, layer.machineImages != nil {
        findings.add(
          "\(field).machineImages", .invalidLayer, "only a layer of the kind os has machine images",
          advice: "move them to such a layer")
      }
      if layer.kind == .os {
        checkSystem(layer, field, isFirst: index == 0, &findings)
      } else if layer.kind == .kubernetes {
        checkKubernetes(
          layer, field, isFirst: spec.layers[..<index].allSatisfy { $0.kind == .os }, hasAnother: hasKubernetes,
          &findings)
        hasKubernetes = true
      } else {
        if layer.kind == .network, spec.layers[..<index].contains(where: { $0.kind.isAddOn && $0.kind != .network }) {
          findings.add(
            field, .layerOrder, "the other layers need the pod network",
            advice: "move the layers of the kind network to the top, below Kubernetes")
        }
        checkAddOn(layer, field, variables, &findings)
      }
    }
  }

  private static func checkSystem(_ layer: Profile.Layer, _ field: String, isFirst: Bool, _ findings: inout Findings) {
    if !isFirst {
      findings.add(
        field, .layerOrder, "the system is below all other layers",
        advice: "move the only layer of the kind os to the top")
    }
    let isNamed =
      layer.machineImages == nil
      ? OSImage.Reference("\(layer.name)@\(layer.version)") != nil : versionProblem(layer.version, limit: 40) == nil
    if !isNamed || !layer.manifests.isEmpty || layer.chart != nil {
      findings.add(
        field, .invalidLayer, "a layer of the kind os has only the name and the version of an image",
        advice: "for shop-os@2 write: {name: shop-os, kind: os, version: 2}; for controller mode, add machineImages")
    }
  }

  private static func checkKubernetes(
    _ layer: Profile.Layer, _ field: String, isFirst: Bool, hasAnother: Bool, _ findings: inout Findings
  ) {
    if hasAnother {
      findings.add(
        field, .duplicateLayer, "there is another layer of the kind kubernetes", advice: "keep one of them")
    } else if !isFirst {
      findings.add(
        field, .layerOrder, "Kubernetes is installed before all other layers", advice: "move this layer to the top")
    }
    if KubernetesMinors(layer.version) == nil {
      findings.add(
        "\(field).version", .invalidVersion, "\"\(layer.version)\" is not a range of minor releases",
        advice: "use a range such as v1.33-v1.35, or one minor such as v1.33")
    }
    if !layer.manifests.isEmpty || layer.chart != nil {
      findings.add(
        field, .invalidLayer, "a layer of the kind kubernetes has neither manifests nor a chart",
        advice: "move them to a layer of their own")
    }
  }

  private static func checkConditions(
    of layer: Profile.Layer, _ field: String, after earlier: ArraySlice<Profile.Layer>, _ variables: [Profile.Variable],
    _ findings: inout Findings
  ) {
    for name in layer.dependsOn ?? [] where !earlier.contains(where: { $0.name == name }) {
      findings.add(
        "\(field).dependsOn", .invalidLayer, "there is no layer \"\(name)\" before \"\(layer.name)\"",
        advice: suggestion(name, among: earlier.map(\.name)) ?? "name only earlier layers of this profile")
    }
    if let name = layer.onlyIf,
      layer.kind == .network || !layer.kind.isAddOn || !variables.contains(where: { $0.name == name && !$0.masked })
    {
      findings.add(
        "\(field).onlyIf", .invalidLayer, "the layer \"\(layer.name)\" cannot depend on \"\(name)\"",
        advice: "use onlyIf in a layer of the kind storage or addon, with a variable that is not masked")
    }
    for (index, need) in (layer.requires ?? []).enumerated() {
      guard let problem = need.problem else { continue }
      findings.add(
        "\(field).requires[\(index)]", .invalidLayer, problem, advice: "write, for example: {program: iscsiadm}")
    }
  }

  private static func checkAddOn(
    _ layer: Profile.Layer, _ field: String, _ variables: Set<String>, _ findings: inout Findings
  ) {
    // Charts have build metadata in their versions; the agent replaces the plus sign in labels.
    findings.form(
      "\(field).version", layer.version, versionProblem(layer.version.replacing("+", with: "_"), limit: 40),
      code: .invalidVersion,
      what: "a version of a layer", advice: "use a version such as 1.2.3")
    if let namespace = layer.namespace {
      findings.form(
        "\(field).namespace", namespace, Syntax.labelProblem(namespace), code: .invalidName, what: "a namespace",
        advice: "use lower-case letters, digits and \"-\"")
    }
    if layer.manifests.isEmpty, layer.chart == nil {
      findings.add(
        field, .invalidLayer, "the layer \"\(layer.name)\" has neither manifests nor a chart",
        advice: "give it manifests, a chart, or both")
    }
    for (index, port) in (layer.ports ?? []).enumerated() where NodePort(port) == nil {
      findings.add(
        "\(field).ports[\(index)]", .invalidPort, "\"\(port)\" is not a port",
        advice: "write 8472/udp, 4240-4244/tcp or IP protocol 4")
    }
    for (index, ignored) in (layer.ignoreFields ?? []).enumerated() where ignored.segments == nil {
      findings.add(
        "\(field).ignoreFields[\(index)].path", .invalidPath, "\"\(ignored.path)\" is not a field that can be ignored",
        advice: "write /spec/replicas, /webhooks/*/failurePolicy or /metadata/annotations/NAME")
    }
    for (index, file) in layer.manifests.enumerated() {
      checkUses(in: file, "\(field).manifests[\(index)]", variables, &findings)
    }
    if let values = layer.chart?.values { checkUses(in: values, "\(field).chart.values", variables, &findings) }
  }

  // MARK: Variables

  private static func checkVariables(_ variables: [Profile.Variable], _ findings: inout Findings) {
    var names: Set<String> = []
    for (index, variable) in variables.enumerated() {
      let field = "spec.variables[\(index)]"
      findings.form(
        "\(field).name", variable.name, nameProblem(variable.name), code: .invalidName, what: "a variable name",
        advice: "use letters, digits, \"-\" and \"_\", such as gatewayPort")
      if !names.insert(variable.name).inserted {
        findings.add(
          "\(field).name", .duplicateVariable, "there is another variable \"\(variable.name)\"",
          advice: "give each variable a unique name")
      }
      if (variable.type == .choice) == variable.choices.isEmpty {
        findings.add(
          "\(field).choices", .invalidVariable,
          variable.type == .choice ? "a choice needs the values to choose from" : "only a choice has choices",
          advice: variable.type == .choice ? "list them in choices" : "remove them, or use the type choice")
      }
      guard let value = variable.default else { continue }
      if variable.masked {
        findings.add(
          "\(field).default", .maskedValue, "a secret cannot have a default: everybody who reads the profile sees it",
          advice: "remove the default")
      } else if let problem = VariableValidation.problem(value, in: variable) {
        findings.add("\(field).default", .invalidValue, problem, advice: "use a valid default, or remove it")
      }
    }
  }

  private static func nameProblem(_ text: String) -> String? {
    if text.isEmpty { return "it is empty" }
    if text.utf8.count > 40 { return "it has \(text.utf8.count) characters, at most 40 are allowed" }
    let isValid = text.utf8.allSatisfy {
      (97...122).contains($0) || (65...90).contains($0) || (48...57).contains($0) || $0 == UInt8(ascii: "-")
        || $0 == UInt8(ascii: "_")
    }
    return isValid ? nil : "only letters, digits, \"-\" and \"_\" are allowed"
  }

  private static func checkUses(
    in file: Profile.File, _ field: String, _ variables: Set<String>, _ findings: inout Findings
  ) {
    for (name, line) in file.variableUses where !variables.contains(name) {
      findings.add(
        EaselError(
          .refused, .unknownVariable, "the profile defines no variable \"\(name)\"",
          advice: variables.isEmpty
            ? "add it to the profile's variables"
            : "add it to the profile's variables; there are: \(variables.sorted().joined(separator: ", "))",
          field: field, file: file.path, line: line))
    }
  }
}

extension Profile.File {
  /// The variables that the text names as `${vars.NAME}`, with their lines.
  package var variableUses: [(name: String, line: Int)] {
    let start = "${vars."
    guard text.contains(start) else { return [] }
    return text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated().flatMap {
      index, line in
      var uses: [(String, Int)] = []
      var rest = line
      while let found = rest.firstRange(of: start), let end = rest[found.upperBound...].firstIndex(of: "}") {
        uses.append((String(rest[found.upperBound..<end]), index + 1))
        rest = rest[rest.index(after: end)...]
      }
      return uses
    }
  }
}

extension Profile.Layer {
  /// The variables that its files name.
  package var variableNames: Set<String> {
    Set(content?.variables ?? (manifests + (chart?.values.map { [$0] } ?? [])).flatMap { $0.variableUses.map(\.name) })
  }
}
