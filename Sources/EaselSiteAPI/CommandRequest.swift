internal import EaselModel

/// A request that declares its verb; the console offers every verb. Its reply is a sentence.
package protocol CommandRequest: SiteRequest where Reply == String {
  static var command: RequestCommand { get }
}

package struct RequestCommand: Sendable {
  /// What follows `easel`. The verb before the last word must exist.
  package let path: [String]
  package let summary: String
  package let arguments: [RequestArgument]

}

/// A property of a request, which is a text or a list of texts.
package struct RequestArgument: Sendable {
  package enum Form: Sendable { case required, optional, repeated, option }
  /// A path is made absolute; the text of a file replaces its name.
  package enum Value: Sendable { case text, path, textOrFile }

  /// The name of the property, and of the option.
  package let name: String
  package let placeholder: String
  package let label: String
  package let help: String
  package var form = Form.required
  package var value = Value.text
}

extension CommandRequest {
  package static var asCommand: (any CommandRequest.Type)? { Self.self }

  /// - Parameter values: by the names of the arguments.
  package init(values: [String: [String]]) throws {
    var fields: JSON = [:]
    for argument in Self.command.arguments {
      let given = (values[argument.name] ?? []).map(JSON.string)
      fields[argument.name] = argument.form == .repeated ? .array(given) : given.first ?? .null
    }
    self = try Array(fields.text.utf8).withUnsafeBytes { try JSONReader(texts: 1).decode(Self.self, from: $0) }
  }

}
