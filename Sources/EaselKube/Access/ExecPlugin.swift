import CSys
import EaselModel
import EaselProcess
import FoundationEssentials

/// A program that gives credentials, as clouds and single sign-on do it (`client.authentication.k8s.io`).
struct ExecPlugin: Decodable {
  struct Variable: Decodable { var name: String, value: String }

  var apiVersion: String
  var command: String
  var args: [String]?
  var env: [Variable]?
  var installHint: String?
  var provideClusterInfo: Bool?

  struct Credentials {
    var token: String?
    var certificate: PEM?
    var key: PEM?
    /// Nil: they last as long as the server takes them.
    var expires: Timestamp?
  }

  func credentials(for route: Route) async throws -> Credentials {
    var environment = ProcessEnvironment.current()
    for variable in env ?? [] { environment[variable.name] = variable.value }
    environment["KUBERNETES_EXEC_INFO"] = try request(route).text
    var launch = ChildProcess.Launch([command] + (args ?? []))
    (launch.environment, launch.output, launch.errors) = (environment, .pipe, .pipe)
    let child: ChildProcess
    do { child = try ChildProcess(launch) } catch {
      throw failure(error.reason, advice: Advice(installHint ?? "install it, or choose another user in the kubeconfig"))
    }
    async let complaint = child.errors?.all()
    let output = try await child.output?.all() ?? []
    let words = String(decoding: try await complaint ?? [], as: UTF8.self).trimmed
    let status = await child.wait()
    guard status == .exited(0) else { throw failure(words.isEmpty ? "\(status)" : SecretFilter.ofProgram(words)) }
    guard let answer = try? JSON(parsing: output).status, answer.object != nil else {
      throw failure("it prints no ExecCredential with a status")
    }
    return Credentials(
      token: answer.token.string,
      certificate: try answer.clientCertificateData.string.map { try PEM(Array($0.utf8)) },
      key: try answer.clientKeyData.string.map { try PEM(Array($0.utf8)) },
      expires: answer.expirationTimestamp.string.flatMap { Timestamp($0) })
  }

  private func request(_ route: Route) throws -> JSON {
    var spec: JSON = ["interactive": false]
    if provideClusterInfo == true {
      spec.cluster.server = .string(route.server)
      spec.cluster["tls-server-name"] = route.serverName.map { .string($0) } ?? .null
      spec.cluster["insecure-skip-tls-verify"] = route.isInsecure ? true : .null
      spec.cluster["proxy-url"] = route.proxy.map { .string($0) } ?? .null
      spec.cluster["certificate-authority-data"] =
        try route.authority.map { .string(Data(try contents(of: $0.path)).base64EncodedString()) } ?? .null
    }
    return ["apiVersion": .string(apiVersion), "kind": "ExecCredential", "spec": spec]
  }

  private func failure(_ reason: String, advice: Advice = "run it by hand to see more") -> EaselError {
    EaselError(.failed, .loginFailed, "getting credentials by \(command): \(reason)", advice: advice)
  }
}
