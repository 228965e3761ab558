import EaselModel
import EaselSiteAPI
import EaselYAML

let patchOption = OptionDefinition.value(
  "patch", "FILE", "In controller mode: changes to the Cluster API objects, in the place of earlier ones",
  repeats: true, completes: .files, field: FormField("Patches", example: "patch.yaml"))

/// Where a new cluster's machines are to be; nil for the site's own hosts.
func infrastructure(_ invocation: Invocation, in snapshot: SiteSnapshot) throws -> Cluster.Infrastructure? {
  guard let environment = invocation.value("environment") else {
    for option in ["account", "management", "patch"] where invocation.has(option) {
      throw invocation.usage("--\(option) needs --environment NAME")
    }
    return nil
  }
  let account = try invocation.value("account") ?? ClusterDefaults.account(in: environment, of: snapshot).name
  return Cluster.Infrastructure(environment: environment, account: account, management: invocation.value("management"))
}

/// The values of `--set` and `--set-file`, where none is secret.
func fieldValues(_ invocation: Invocation) throws -> [String: String] {
  try GivenValues(invocation, for: .builtIn(at: .zero)).plain
}

extension Cluster.Spec {
  /// Takes values and `--patch`. In controller mode, a value that is not for a variable of the profile is for a field of the environment.
  mutating func take(_ values: [String: String], of profile: Profile?, _ invocation: Invocation) throws {
    for (name, value) in values {
      if infrastructure == nil || profile?.spec.variables.contains(where: { $0.name == name }) == true {
        variables[name] = value
      } else {
        infrastructure?.values[name] = value
      }
    }
    guard invocation.has("patch") else { return }
    guard infrastructure != nil else { throw invocation.usage("--patch is for clusters in controller mode") }
    let patches = try invocation.all("patch").flatMap {
      try YAMLReader.documents(bytes: readFile($0), file: $0).map(\.root.json)
    }
    infrastructure?.patches = patches.isEmpty ? nil : patches
  }
}
