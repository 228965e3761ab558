import EaselContent
import EaselSite
import EaselModel
import EaselRuntime

/// The version that `--version` names; without the option, the proposal for the profiles.
func kubernetesVersion(
  _ invocation: Invocation, for profiles: [Cluster.ProfileReference], within limit: KubernetesMinors? = nil,
  in site: LocalSite
) throws -> KubernetesVersion {
  let requested = try invocation.value("version").map { text in
    do { return try VersionWish(text) } catch {
      throw invocation.usage("--version takes a Kubernetes version such as v1.35 or v1.35.6, not \"\(text)\"")
    }
  }
  let versions = LocalVersionService(site.directory) { Terminal.err($0) }
  return try versions.resolve(requested, for: profiles, within: limit, in: site.snapshot())
}

/// For completion.
let versionsCommand = CommandDefinition(
  name: "versions", summary: "Print the Kubernetes versions that can be installed here", hidden: true
) { invocation in
  let site = try SiteOpening.open(invocation, startsEngine: false).snapshot()
  for version in LocalVersionService(SiteOpening.directory(invocation)).localVersions(in: site) {
    Terminal.out("\(version)")
  }
}
