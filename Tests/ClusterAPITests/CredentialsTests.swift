import EaselModel
import Testing

@testable import EaselClusterAPI

/// The files in which people have their credentials.
@Suite struct CredentialsTests {
  private func read(_ environment: Environment, _ text: String, _ values: [String: String] = [:]) throws
    -> CredentialsFile.Contents
  {
    try #require(environment.credentials).file.read(text, values)
  }

  /// The first request of an account's check.
  private func request(
    _ environment: Environment, _ values: [String: String], _ credentials: [String: String]
  ) throws -> Inquiry.Request {
    var requests: [Inquiry.Request] = []
    let inquiry = Inquiry(values, credentials) { request in
      requests.append(request)
      return Inquiry.Answer(status: 200, body: [])
    }
    _ = try environment.check(inquiry)
    return try #require(requests.first)
  }

  @Test func `the section of an AWS credentials file is the account's profile`() throws {
    let text = """
      # comment
      [default]
      aws_access_key_id = AKIA1
      aws_secret_access_key=secret/1+
      [ops]
      aws_access_key_id = AKIA2
      aws_secret_access_key = secret2
      aws_session_token = token
      """
    #expect(try read(.aws, text).credentials == ["AccessKeyID": "AKIA1", "SecretAccessKey": "secret/1+"])
    #expect(try read(.aws, text.replacing("\n", with: "\r\n")).credentials == read(.aws, text).credentials)
    let ops = try read(.aws, text, ["profile": "ops"])
    #expect(ops.credentials == ["AccessKeyID": "AKIA2", "SecretAccessKey": "secret2", "SessionToken": "token"])
    let error = #expect(throws: EaselError.self) { try read(.aws, text, ["profile": "none"]) }
    #expect(error?.message.contains("sections: default, ops") == true)
  }

  @Test func `only the account's cloud is taken from a clouds yaml`() throws {
    let text = """
      clouds:
        one: {auth: {auth_url: "https://one.example:5000", username: u, password: p}}
        two: {auth: {auth_url: "https://two.example:5000/v3/", username: u2, password: p2, user_domain_name: Ops}}
      """
    #expect(throws: EaselError.self) { try read(.openstack, text) }
    let two = try read(.openstack, text, ["cloud": "two"])
    #expect(two.credentials["clouds.yaml"]?.contains("one.example") == false && two.values == ["cloud": "two"])
    let check = try request(.openstack, two.values, two.credentials)
    #expect(check.url == "https://two.example:5000/v3/auth/tokens" && check.body?.contains("\"Ops\"") == true)
  }

  @Test(arguments: ["clouds:", "Clouds: {one: {}}", "clouds: [one]"])
  func `a file without clouds is not answered with an empty choice`(text: String) {
    let error = #expect(throws: EaselError.self) { try read(.openstack, text) }
    #expect(error?.message.contains("no cloud under the key clouds") == true)
  }

  @Test func `what the tools of Azure and Google Cloud print fills in the account's fields`() throws {
    let azure = try read(.azure, #"{"appId": "a", "password": "s&=", "tenant": "t"}"#)
    #expect(azure.credentials == ["clientSecret": "s&="] && azure.values == ["clientID": "a", "tenantID": "t"])
    let check = try request(.azure, azure.values, azure.credentials)
    #expect(check.body?.hasPrefix("client_id=a&client_secret=s%26%3D&") == true)
    let key = #"{"type": "service_account", "project_id": "p", "private_key": "k"}"#
    #expect(try read(.gcp, key).values == ["project": "p"] && read(.gcp, key).credentials == ["credentials": key])
    #expect(throws: EaselError.self) { try read(.gcp, "no JSON") }
  }

  @Test func `the Secret with them follows the cluster in a pivot`() throws {
    let secret = try #require(try Samples.blueprint(.vsphere).credentials(["password": "p"]))
    #expect(secret.data.password == "cA==" && secret.metadata.labels["cluster.x-k8s.io/cluster-name"] != .null)
    // Its identity refers to it. With clusterctl's move label it would follow every other cluster too.
    let shared = try #require(try Samples.blueprint(.aws).credentials([:]))
    #expect(shared.metadata == ["name": "cloud-credentials", "namespace": "capa-system"])
  }

  @Test func `the provider for MAAS has the account that clusters use`() throws {
    let maas = try read(.maas, "MAAS_API_KEY: a:b:c\nMAAS_ENDPOINT: http://maas.example:5240/MAAS\n")
    let check = try request(.maas, maas.values, maas.credentials)
    #expect(check.url == "http://maas.example:5240/MAAS/api/2.0/users/?op=whoami")
    #expect(check.headers[0].contains("oauth_signature=\"%26c\""))
    let variables = Environment.maas.providerVariables(maas.values, maas.credentials)
    #expect(variables == ["MAAS_API_KEY": "a:b:c", "MAAS_ENDPOINT": "http://maas.example:5240/MAAS"])
    #expect(try Samples.blueprint(.maas).credentials(maas.credentials) == nil)
    #expect(throws: EaselError.self) { try request(.maas, maas.values, ["apiKey": "a"]) }
  }

  @Test func `names and passwords come from two lines`() throws {
    let text = "username: admin@vsphere.local\npassword: 'it''s'\n"
    #expect(try read(.vsphere, text).credentials == ["username": "admin@vsphere.local", "password": "it's"])
    let nutanix = try read(.nutanix, text).credentials
    let check = try request(.nutanix, ["prismCentral": "pc"], nutanix)
    #expect(check.login == "admin@vsphere.local:it's")
    #expect(throws: EaselError.self) { try read(.vsphere, "username: x") }
  }
}
