import EaselModel
import FoundationEssentials
import Testing

@testable import EaselClusterAPI

@Suite struct AWSCredentialsTests {
  private static let test = "aws_access_key_id = TEST\naws_secret_access_key = hidden/1+=\n"
  private static let prod = "aws_access_key_id = PROD\naws_secret_access_key = hidden2\n"

  private func read(_ text: String, _ profile: String = "default") throws -> [String: String] {
    try CredentialsFile.aws.read(text, ["profile": profile]).credentials
  }

  @Test(arguments: ["[prod] # careful", "[prod];careful", "[prod] # not [default]", "  [ prod ]\t", "[prod] careful"])
  func `a header starts a profile whatever follows it`(header: String) throws {
    let text = "[default]\n\(Self.test)\n\(header)\n\(Self.prod)"
    #expect(try read(text)["AccessKeyID"] == "TEST")
    #expect(try read(text, "prod")["AccessKeyID"] == "PROD")
  }

  @Test(arguments: [
    "[default]\nAWS_ACCESS_KEY_ID=TEST\nAWS_SECRET_ACCESS_KEY=hidden/1+=",
    "[default]\naws_access_key_id: TEST # mine\naws_secret_access_key: 'hidden/1+='\t; old",
    "\u{feff}[default]\n\(test)", "[default]\n\(test)aws_session_token =", "[default]\n\(test)[default]\n\(test)",
    "[default]\n\(test)s3 =\n  aws_access_key_id = PROD", "[default]\nnote = one\n  two\n\(test)",
    "[default]\n\(test)# \u{2028}aws_access_key_id = PROD", "[other]\nnonsense\n[default]\n\(test)",
  ])
  func `other spellings give the same keys`(text: String) throws {
    #expect(try read(text) == ["AccessKeyID": "TEST", "SecretAccessKey": "hidden/1+="])
  }

  @Test func `a role comes with the keys of its source, and keys that a cluster cannot renew are refused`() throws {
    let config = """
      [profile ops]
      role_arn = arn:aws:iam::1:role/ops
      source_profile = default
      external_id = 42
      [profile sso]
      sso_session = corp
      [profile mfa]
      role_arn = arn:aws:iam::1:role/ops
      source_profile = default
      mfa_serial = 1
      [default]
      aws_session_token = of-another-key
      """
    let file = AWSCredentialsFile("[default]\naws_access_key_id = A\naws_secret_access_key = S", config: config)
    let role = try file.contents(of: "ops")
    #expect(role.values == ["roleARN": "arn:aws:iam::1:role/ops", "externalID": "42"])
    #expect(role.credentials == ["AccessKeyID": "A", "SecretAccessKey": "S"])
    for profile in ["sso", "mfa"] {
      #expect(
        #expect(throws: EaselError.self) { try file.contents(of: profile) }?.advice == AWSCredentialsFile.alternative)
    }
  }

  @Test func `the session token has an older name too`() throws {
    #expect(try read("[default]\n\(Self.test)aws_security_token = old")["SessionToken"] == "old")
  }

  @Test(arguments: [
    ("[prod\n\(prod)", 4), ("prod]\n\(prod)", 4), ("#[prod]\n\(prod)", 5), ("[default]\n\(prod)", 5), ("  hidden3", 4),
    ("role_arn = arn:aws:iam::1:role/other", 4),
  ])
  func `an ambiguous profile is refused with its line and without its keys`(rest: String, line: Int) throws {
    let error = try #require(throws: EaselError.self) { try read("[default]\n\(Self.test)\(rest)") }
    #expect(error.code == "InvalidCredentials" && error.message.contains("line \(line)"))
    #expect(!error.description.contains("hidden"))
  }

  @Test func `the default profile is not assumed while the environment selects another`() throws {
    let file = AWSCredentialsFile("[default]\n\(Self.test)[prod]\n\(Self.prod)")
    #expect(try file.defaultProfile(environment: ["AWS_PROFILE": "elsewhere"]) == "default")
    let error = #expect(throws: EaselError.self) { try file.defaultProfile(environment: ["AWS_PROFILE": "prod"]) }
    #expect(error?.advice.contains("--set profile=prod") == true)
  }

  @Test func `a missing file that the environment names is not replaced by the usual one`() throws {
    let home = FileManager.default.temporaryDirectory.appending(path: "easel-test-\(UUID())").path
    try FileManager.default.createDirectory(atPath: "\(home)/.aws", withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(atPath: home) }
    for file in [".aws/credentials", "work"] { try Data().write(to: URL(filePath: "\(home)/\(file)")) }
    func path(_ named: String) -> String? {
      CredentialsFile.aws.usualPath(environment: ["HOME": home, "AWS_SHARED_CREDENTIALS_FILE": named])
    }
    #expect(path("") == "\(home)/.aws/credentials")
    #expect(path("~/work") == "\(home)/work")
    #expect(path("\(home)/missing") == nil)
  }

  @Test func `random files give each profile its own keys, and damaged ones never those of another`() throws {
    for seed in 1...200 {
      var state = UInt64(seed)
      func pick<T>(_ choices: [T]) -> T {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return choices[Int(state >> 33) % choices.count]
      }
      func keys(_ name: String) -> [String: String] { ["AccessKeyID": "ID\(name)", "SecretAccessKey": "a#/\(name)="] }
      let names = pick([["default", "prod", "Prod"], ["prod-2", "prod", "default"]])
      var (lines, headers) = ([String](), [Int]())
      for name in names {
        headers.append(lines.count)
        lines.append(pick(["[\(name)]", "[ \(name) ]"]) + pick(["", " # [prod]", ";a=b", "\t"]))
        let indent = pick(["", "  ", "\t"])
        for (key, value) in [("aws_access_key_id", "ID\(name)"), ("aws_secret_access_key", "a#/\(name)=")] {
          let parts = [[key, key.uppercased()], ["=", " = ", ": "], [value, "\"\(value)\""], ["", " # old", " "]]
          lines.append(indent + parts.map(pick).joined())
          lines.append(indent + pick(["", "# [prod]", "; aws_access_key_id = OLD", "region = eu-west-1"]))
        }
      }
      let newline = pick(["\n", "\r\n", "\r"])
      for name in names { try #require(try read(lines.joined(separator: newline), name) == keys(name), "seed \(seed)") }
      let header = pick(headers)
      lines[header] = pick(["", "#" + lines[header], lines[header].replacing(pick(["[", "]"]), with: "")])
      for name in names {
        let found = try? read(lines.joined(separator: newline), name)
        try #require(found == nil || found == keys(name), "seed \(seed)")
      }
    }
  }
}
