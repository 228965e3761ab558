import EaselFiles
import EaselModel
import EaselSiteAPI

/// Adopts a cluster through its hosts.
func adoptThroughHosts(_ invocation: Invocation, in site: SiteSnapshot) throws {
  let (request, name) = (try adoptionRequest(invocation, in: site), invocation.arguments[0])
  let survey = try invocation.site.send(request)
  guard survey.adoption.watch != nil else {
    invocation.say(survey.text(ourSite: site.site))
    return try invocation.perform(.adoptCluster(survey.adoption))
  }
  guard request.manages == survey.adoption.manages else {
    throw EaselError(
      .refused, .cannotManage,
      "cluster \(name) is not watched yet, and Easel needs its agents to find what it must keep",
      advice: "run this command without --manage first, then: \(easel: "adopt cluster \(name) --manage")")
  }
  // No plan is shown then.
  if invocation.has("yes"), !invocation.has("dry-run"), Terminal.embedded == nil {
    for section in survey.adoption.sections ?? [] where !section.lines.isEmpty {
      invocation.say((["\(section.title):"] + section.lines.map { "  - \($0)" }).joined(separator: "\n"))
    }
  }
  try invocation.perform(.adoptCluster(survey.adoption))
}

private func adoptionRequest(_ invocation: Invocation, in site: SiteSnapshot) throws -> SurveyCluster {
  let known = site.clusters.first(named: invocation.arguments[0])
  guard invocation.has("via") || invocation.has("local") || known?.isWatched == true else {
    guard invocation.has("manage") else { throw invocation.usage("\(invocation.path) needs --via HOST") }
    guard let known else {
      throw invocation.usage("the site watches no cluster \(invocation.arguments[0]), so it needs --via HOST")
    }
    throw EaselError(.refused, .cannotManage, "Easel already manages cluster \(known.name)")
  }
  if let problem = ClusterValidation.check(name: invocation.arguments[0]) { throw problem }
  if let directory = invocation.value("patches") {
    guard invocation.has("manage") else { throw invocation.usage("--patches needs --manage") }
    guard directory.hasPrefix("/") else { throw invocation.usage("--patches takes an absolute path on the hosts") }
  }
  let via = invocation.all("via").map(keyAndValue)
  var request = SurveyCluster(cluster: invocation.arguments[0], via: via.map(\.0))
  for case (let host, let address?) in via.reversed() { request.viaAddresses[host] = address }
  request.isLocal = invocation.has("local") ? true : nil
  request.port = try invocation.integer("port", in: 1...65_535)
  request.sshConfig = invocation.value("ssh-config").map(OperatorFile.absolute)
  if let text = invocation.all("address").first(where: { keyAndValue($0).1 == nil }) {
    throw invocation.usage("--address takes HOST=ADDRESS, not \"\(text)\"")
  }
  for case (let host, let address?) in invocation.all("address").map(keyAndValue) { request.addresses[host] = address }
  (request.user, request.users) = perHost(invocation.all("user"))
  (request.hostKey, request.hostKeys) = perHost(invocation.all("host-key"))
  request.fingerprints = invocation.all("host-key").filter { !$0.contains("=") }
  request.manages = invocation.has("manage") ? true : nil
  request.siteKey = invocation.has("site-key") ? true : nil
  request.patchDirectory = invocation.value("patches")
  request.checkPods = try invocation.checkPods()
  return request
}

private func keyAndValue(_ text: String) -> (String, String?) {
  let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
  return (parts.first ?? "", parts.count > 1 ? parts[1] : nil)
}

/// Parses the values of an option `[HOST=]VALUE`. The first one for each host counts.
private func perHost(_ values: [String]) -> (fallback: String?, byHost: [String: String]) {
  var fallback: String?
  var byHost: [String: String] = [:]
  for (key, value) in values.reversed().map(keyAndValue) {
    if let value { byHost[key] = value } else { fallback = key }
  }
  return (fallback, byHost)
}

extension ClusterSurvey {
  /// What is taken over, from whom, and what the former owner will say.
  fileprivate func text(ourSite: Site) -> String {
    let cluster = adoption.cluster
    var table = Table(["HOST", "MACHINE", "ROLE", "OWNER", "EPOCH"])
    for member in cluster.members {
      let owner = owners[member.host.name]
      let whose =
        adoption.absent.contains(member.host.name)
        ? "does not respond: adopted when it comes back"
        : owner.map { $0.site == ourSite.uid ? "this site" : $0.name.isEmpty ? "site \($0.site)" : "site \($0.name)" }
          ?? "nobody"
      table.rows.append([
        member.host.name, member.name, member.role.words, whose, owner.map { String($0.epoch) } ?? "-",
      ])
    }
    var lines = [
      "Cluster \(cluster.name) at \(cluster.spec.kubernetesVersion), uid \(cluster.uid)",
      "  owned by site \(cluster.owner.name) (uid \(cluster.owner.site))", "", table.text(), "",
      "The former owner is refused from then on and shows that site \(ourSite.name) (uid \(ourSite.uid)) adopted it, when, and "
        + "by whom.",
    ]
    if let keptBy {
      lines.append(
        "The cluster's API does not respond: this is the copy stored on \(keptBy), generation \(cluster.generation). Changes made "
          + "since then from another control-plane host are missing: list all of them with --via.")
    }
    if !unknownNodes.isEmpty {
      lines.append(
        "Not in its definition, and therefore not adopted: node \(unknownNodes.joined(separator: ", ")). A change may have been under way."
      )
    }
    return lines.joined(separator: "\n") + "\n"
  }
}
