internal import EaselModel

/// Parses AWS's shared credentials file and its config file.
///
/// It accepts the spellings of both botocore (Python's configparser) and aws-sdk-go-v2 (`internal/ini`). For invalid lines and repeated
/// keys it follows botocore and refuses the profile: the Go SDK skips the line and takes the last key, so that a mistyped header puts
/// one account's keys into the profile above it. Errors never quote a line, which can contain a key.
struct AWSCredentialsFile {
  private struct Property {
    var key: String
    var value: String
    var line: Int
    var indentation: Int
  }

  private struct Section {
    var properties: [Property] = []
    var invalidLines: [Int] = []
    var invalidConfigLines: [Int] = []

    subscript(key: String) -> Property? { properties.last { $0.key == key && !$0.value.isEmpty } }
  }

  /// From the file's keys to those of the provider's Secret.
  private static let secretKeys = [
    "aws_access_key_id": "AccessKeyID", "aws_secret_access_key": "SecretAccessKey", "aws_session_token": "SessionToken",
    "aws_security_token": "SessionToken",
  ]

  private var sections: [String: Section] = [:]

  static let alternative = "use the access key of an IAM user, which may assume a role with role_arn and source_profile"

  /// - Parameter config: the text of the config file, whose values give way to those of the credentials file.
  init(_ text: String, config: String) {
    self.init(text)
    for (header, section) in AWSCredentialsFile(config).sections.sorted(by: { $0.key > $1.key }) {
      let words = header.split(maxSplits: 1, whereSeparator: \.isWhitespace)
      guard header == "default" || words.count == 2 && words[0] == "profile" else { continue }
      let name = words[words.count - 1].trimmed.filter { $0 != "\"" }
      var merged = sections[name] ?? Section()
      let known = Set(merged.properties.map(\.key))
      // The parts of a key never come from two files.
      let hasKeys = !known.isDisjoint(with: Self.secretKeys.keys)
      merged.properties += section.properties.filter {
        !known.contains($0.key) && !(hasKeys && Self.secretKeys[$0.key] != nil)
      }
      merged.invalidConfigLines += section.invalidLines
      sections[name] = merged
    }
  }

  init(_ text: String) {
    var current: String?
    var previous: Property?
    let lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" || $0 == "\r" }
    for (number, raw) in zip(1..., lines) {
      let line = raw.drop { $0 == "\u{feff}" }.trimmed
      guard let first = line.first, first != "#", first != ";" else { continue }
      if first == "[", let end = line.firstIndex(of: "]") {
        let name = line[..<end].dropFirst().trimmed
        (current, previous, sections[name]) = (name, nil, sections[name] ?? Section())
        continue
      }
      guard let current else { continue }
      let indentation = raw.prefix(while: \.isWhitespace).count
      let property = Self.property(line, number: number, indentation: indentation)
      // Nested settings, as below `s3 =`, and continuation lines are part of the previous value.
      if let previous, indentation > previous.indentation, Self.secretKeys[previous.key] == nil,
        previous.value.isEmpty || property == nil
      {
        continue
      }
      previous = property
      if let property {
        sections[current]?.properties.append(property)
      } else {
        sections[current]?.invalidLines.append(number)
      }
    }
  }

  private static func property(_ line: String, number: Int, indentation: Int) -> Property? {
    guard let separator = line.firstIndex(where: { $0 == "=" || $0 == ":" }),
      !line[..<separator].contains(where: { $0 == "[" || $0 == "]" })
    else { return nil }
    let rest = line[separator...].dropFirst()
    let comment = zip(rest.indices, rest.dropFirst()).first { rest[$0].isWhitespace && ($1 == "#" || $1 == ";") }
    var value = rest[..<(comment?.0 ?? rest.endIndex)].trimmed
    if value.count >= 2, value.first == value.last, value.first == "\"" || value.first == "'" {
      value = String(value.dropFirst().dropLast())
    }
    return Property(key: line[..<separator].trimmed.lowercased(), value: value, line: number, indentation: indentation)
  }

  /// The profile of an account that names none.
  ///
  /// - Throws: `InvalidCredentials` if the AWS CLI would use another section of this file.
  func defaultProfile(environment: [String: String]) throws -> String {
    for variable in ["AWS_PROFILE", "AWS_DEFAULT_PROFILE"] {
      guard let name = environment[variable], name != "default", sections[name] != nil else { continue }
      throw Self.invalid(
        "\(variable) selects the section [\(name)], but the account names no profile",
        "choose one: --set profile=\(name) or --set profile=default")
    }
    return "default"
  }

  /// The keys of a profile, and the role that it assumes with them.
  ///
  /// - Throws: `InvalidCredentials` if the profile has no keys that last, or if it is not certain which account it means.
  func contents(of profile: String) throws -> CredentialsFile.Contents {
    let section = try section(profile)
    guard let role = section["role_arn"] else { return .init(credentials: try keys(of: profile)) }
    guard let source = section["source_profile"]?.value, section["mfa_serial"] == nil else {
      throw Self.invalid(
        "the role in line \(role.line) of the section [\(profile)] has no source_profile, or needs MFA: a cluster cannot assume it",
        Advice(Self.alternative))
    }
    guard sections[source]?["role_arn"] == nil || sections[source]?["aws_access_key_id"] != nil else {
      throw Self.invalid(
        "the section [\(profile)] assumes its role through another role", "let the user of the keys assume it directly")
    }
    var values = ["roleARN": role.value]
    values["externalID"] = section["external_id"]?.value
    return .init(credentials: try keys(of: source), values: values)
  }

  private func section(_ profile: String) throws -> Section {
    let section = sections[profile] ?? Section()
    let lines = section.invalidLines.map { "\($0)" } + section.invalidConfigLines.map { "\($0) of the config file" }
    guard let line = lines.first else { return section }
    throw Self.invalid(
      "line \(line), in the section [\(profile)], is neither [NAME] nor KEY = VALUE", "correct or remove it")
  }

  /// By the keys of the provider's Secret.
  private func keys(of profile: String) throws -> [String: String] {
    let section = try section(profile)
    let temporary = ["sso_session", "sso_start_url", "login_session", "credential_process"].first { section[$0] != nil }
    if let temporary, section["aws_access_key_id"] == nil {
      throw Self.invalid(
        "the section [\(profile)] gets its keys by \(temporary), which a cluster cannot renew", Advice(Self.alternative)
      )
    }
    var found: [String: Property] = [:]
    for property in section.properties where !property.value.isEmpty {
      guard let key = Self.secretKeys[property.key] else { continue }
      if let earlier = found[key], earlier.value != property.value {
        throw Self.invalid(
          "the section [\(profile)] has two values for \(property.key), in line \(earlier.line) and line \(property.line)",
          "remove one, or give it a section of its own")
      }
      found[key] = property
    }
    guard found["AccessKeyID"] != nil, found["SecretAccessKey"] != nil else {
      let names = sections.keys.sorted().joined(separator: ", ")
      throw Self.invalid(
        "there are no keys in the section [\(profile)]; "
          + (names.isEmpty ? "the file has no sections, or is not UTF-8" : "sections: \(names)"),
        "choose a section with --set profile=NAME, or another file with --from-file FILE")
    }
    return found.mapValues(\.value)
  }

  private static func invalid(_ message: String, _ advice: Advice) -> EaselError {
    EaselError(.usage, .invalidCredentials, message, advice: advice)
  }
}
