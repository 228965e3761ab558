extension ClusterValidation {
  static func checkPools(name: String, _ spec: Cluster.Spec, _ findings: inout Findings) {
    var names: Set<String> = []
    for (index, pool) in spec.pools.enumerated() {
      let field = "spec.pools[\(index)]"
      findings.form(
        "\(field).name", pool.name, Syntax.labelProblem(pool.name), code: .invalidName, what: "a pool name",
        advice: "use lower-case letters, digits and \"-\", such as workers")
      if pool.name == controlPlaneName {
        findings.add(
          "\(field).name", .reservedName, "\"\(controlPlaneName)\" is reserved for the control plane",
          advice: "choose another pool name, such as workers")
      }
      // Machine names end with "-", the pool, "-" and a number of up to four digits.
      let longest = name.utf8.count + pool.name.utf8.count + 6
      if longest > 63 {
        findings.add(
          "\(field).name", .invalidName,
          "machine names of the pool \"\(pool.name)\" would have \(longest) characters, at most 63 are allowed",
          advice: "shorten the pool's name by \(longest - 63)")
      }
      if !names.insert(pool.name).inserted {
        findings.add(
          "\(field).name", .duplicatePool, "there is another pool \"\(pool.name)\"",
          advice: "give each pool a unique name")
      }
      if pool.replicas < 0 || pool.replicas > mostMachines {
        findings.add(
          "\(field).replicas", .invalidReplicas, "\(pool.replicas) is not a number from 0 to \(mostMachines)",
          advice: "use 0 or more")
      }
      if let most = pool.maxReplicas { checkRange("\(field).maxReplicas", pool.replicas, most, spec, &findings) }
      findings.labels("\(field).labels", pool.labels)
      checkTaints("\(field).taints", pool.taints, &findings)
      checkRollout("\(field).rollout", pool.rollout, spec, &findings)
    }
    let sizes = spec.pools.map { $0.maxReplicas ?? $0.replicas }.filter { (0...mostMachines).contains($0) }
    if sizes.reduce(spec.controlPlane.replicas, { $0 &+ $1 }) > mostMachines {
      findings.add(
        "spec.pools", .invalidReplicas, "the cluster would have more than \(mostMachines) machines",
        advice: "split it into several clusters")
    }
  }

  private static func checkRange(
    _ field: String, _ least: Int, _ most: Int, _ spec: Cluster.Spec, _ findings: inout Findings
  ) {
    if !spec.has(.autoscaling) {
      findings.add(
        field, .notApplicable, "only a cluster in controller mode can be scaled automatically",
        advice: "use a number, such as \(least)")
    } else if !(max(1, least)...max(1, least, mostMachines)).contains(most) {
      findings.add(
        field, .invalidReplicas,
        "\(least)..\(most) is not a range from a smaller to a larger number, \(mostMachines) at most",
        advice: "put the smaller number first, such as 2..6")
    }
  }

  private static func checkTaints(_ field: String, _ taints: [Cluster.Taint], _ findings: inout Findings) {
    var seen: Set<String> = []
    for (index, taint) in taints.enumerated() {
      let path = "\(field)[\(index)]"
      findings.form(
        "\(path).key", taint.key, Syntax.keyProblem(taint.key), code: .invalidTaint, what: "a taint key",
        advice: "use a key such as example.com/dedicated")
      if let value = taint.value {
        findings.form(
          "\(path).value", value, Syntax.valueProblem(value), code: .invalidTaint, what: "a taint value",
          advice: "use up to 63 letters, digits, \"-\", \"_\" and \".\"")
      }
      if !seen.insert("\(taint.key) \(taint.effect.rawValue)").inserted {
        findings.add(
          path, .duplicateTaint, "the taint \(taint.key) with the effect \(taint.effect.rawValue) is listed twice",
          advice: "keep one of them")
      }
    }
  }

  private static func checkRollout(
    _ field: String, _ rollout: Cluster.Rollout, _ spec: Cluster.Spec, _ findings: inout Findings
  ) {
    let least = spec.defaultRollout.maxUnavailable
    if !(least...mostMachines).contains(rollout.maxUnavailable) {
      findings.add(
        "\(field).maxUnavailable", .invalidRollout,
        "\(rollout.maxUnavailable) is not a number from \(least) to \(mostMachines)",
        advice: "use \(least), the default: one machine of the pool at a time")
    }
    if !(1...86_400).contains(rollout.drainTimeoutSeconds) {
      findings.add(
        "\(field).drainTimeoutSeconds", .invalidRollout,
        "\(rollout.drainTimeoutSeconds) seconds are not between 1 and 86400 (a day): a drain always has a timeout",
        advice: "use 300, the default")
    }
  }
}
