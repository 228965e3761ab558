extension [String: String] {
  /// The names of variables whose values differ.
  package func changes(since old: [String: String]) -> Set<String> {
    Set(keys).union(old.keys).filter { self[$0] != old[$0] }
  }
}

extension Profile {
  /// A value that each cluster fills in, written as `${vars.NAME}` in the profile's files.
  package struct Variable: Codable, Sendable, Hashable {
    package enum Form: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
      case string, number, boolean, choice
    }

    /// What a string must be.
    package enum Format: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
      /// An `AddressRange` that no host and no network of the cluster uses.
      case addressRange
    }

    package var name: String
    package var type: Form
    package var format: Format?
    /// The allowed values of a choice.
    package var choices: [String]
    package var required: Bool
    package var `default`: String?
    /// The value is a secret: it is stored encrypted and never shown.
    package var masked: Bool
    package var description: String

    package init(
      name: String, type: Form = .string, choices: [String] = [], required: Bool = false, default: String? = nil,
      masked: Bool = false, description: String = ""
    ) {
      (self.name, self.type, self.choices, self.required) = (name, type, choices, required)
      (self.default, self.masked, self.description) = (`default`, masked, description)
    }

    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      self.init(name: try fields.decode(String.self, forKey: .name))
      type = try fields.decodeIfPresent(Form.self, forKey: .type) ?? type
      format = try fields.decodeIfPresent(Format.self, forKey: .format)
      choices = try fields.decodeIfPresent([String].self, forKey: .choices) ?? choices
      required = try fields.decodeIfPresent(Bool.self, forKey: .required) ?? required
      `default` = try fields.decodeIfPresent(String.self, forKey: .default)
      masked = try fields.decodeIfPresent(Bool.self, forKey: .masked) ?? masked
      description = try fields.decodeIfPresent(String.self, forKey: .description) ?? description
    }
  }
}
