import EaselContent
import EaselFiles
import EaselHostPlan
import EaselModel
import EaselProcess
import EaselSiteAPI
import FoundationEssentials

/// A kubeconfig with the user's own certificate, or the answer of an exec plugin.
func personalKubeconfig(_ invocation: Invocation) throws -> String {
  let (cluster, ttl) = (invocation.arguments[0], invocation.value("ttl") ?? "8h")
  let arguments = invocation.site.arguments + ["kubeconfig", cluster, "--personal", "--ttl", ttl, "--credential"]
  let request = try IssueCredential(
    cluster: cluster, ttl: ttl, plugin: invocation.has("exec") ? [ThisMachine.program()] + arguments : nil)
  // kubectl sets this for its plugins, and says in it which version it reads.
  let asked = ProcessEnvironment.current()["KUBERNETES_EXEC_INFO"].flatMap { try? JSON(parsing: Array($0.utf8)) }
  let cache = CredentialCache(for: arguments)
  guard invocation.has("credential") || asked != nil else {
    let credential = try invocation.site.send(request)
    if invocation.has("exec") { cache.store(credential) }
    return credential.kubeconfig.secret.text
  }
  if invocation.has("exec") { throw invocation.usage("--credential takes no --exec") }
  var answer = try cache.valid ?? JSON(parsing: Array(cache.store(invocation.site.send(request)).utf8))
  if let version = asked?.apiVersion, version != .null { answer.apiVersion = version }
  return answer.text + "\n"
}

/// kubectl runs its plugin for every command. Without a cache each would log in, and have a certificate signed.
private struct CredentialCache {
  let folder: String
  let path: String

  init(for arguments: [String]) {
    folder = ProfileSources().cacheFolder + "/credentials"
    path = folder + "/" + SHA256.hex(Array(arguments.joined(separator: "\0").utf8))
  }

  var valid: JSON? {
    guard let stored = try? JSON(parsing: InputFile.read(path) ?? []),
      let end = stored.status.expirationTimestamp.string.flatMap({ Timestamp($0) })
    else { return nil }
    return end.seconds(since: .wallClock()) > 60 ? stored : nil
  }

  /// A cache that cannot be written only costs time.
  @discardableResult
  func store(_ credential: Credential) -> String {
    let text = credential.execCredential.secret.text
    try? makeFolder(folder)
    try? writeDurably(Array(text.utf8), to: path, mode: 0o600)
    return text
  }
}
