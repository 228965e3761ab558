import EaselAgentProtocol
import EaselSiteAPI

let versionCommand = CommandDefinition(
  name: "version", summary: "Print the version and the build", formats: OutputFormat.structures
) { invocation in
  let build = Build.current
  if invocation.format.isStructured {
    return try printValue(VersionText(version: build.version, build: build.digest), format: invocation.format)
  }
  Terminal.out("easel \(build)")
}

private struct VersionText: Encodable {
  var version: String
  var build: String
}

/// For completion.
let versionsCommand = CommandDefinition(
  name: "versions", summary: "Print the Kubernetes versions that can be installed here", hidden: true
) { for version in try $0.site.send(ListVersions()).kubernetes { Terminal.out("\(version)") } }
