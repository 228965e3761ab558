internal import EaselModel

package struct TrustKey: CommandRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "trust-key")
  package static let command = RequestCommand(
    path: ["content", "trust", "add"], summary: "Trust a key",
    arguments: [
      RequestArgument(
        name: "key", placeholder: "KEY", label: "Key", help: "A public key, or its file", value: .textOrFile),
      RequestArgument(
        name: "name", placeholder: "NAME", label: "Name",
        help: "Its name; an existing key of that name is replaced (default: the key's id)", form: .option),
    ])
  package var key: String
  package var name: String?
}

package struct DistrustKey: CommandRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "distrust-key")
  package static let command = RequestCommand(
    path: ["content", "trust", "remove"], summary: "Stop trusting a key",
    arguments: [RequestArgument(name: "name", placeholder: "NAME", label: "Name", help: "The key's name")])
  package var name: String
}

package struct AllowSources: CommandRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "allow-source")
  package static let command = RequestCommand(
    path: ["content", "trust", "allow"], summary: "Allow the site to fetch unsigned content from a host",
    arguments: [
      RequestArgument(name: "hosts", placeholder: "HOST", label: "Hosts", help: "Such as dl.k8s.io", form: .repeated)
    ])
  package var hosts: [String]
}

package struct DenySources: CommandRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "deny-source")
  package static let command = RequestCommand(
    path: ["content", "trust", "deny"], summary: "Stop allowing unsigned content from a host",
    arguments: [
      RequestArgument(
        name: "hosts", placeholder: "HOST", label: "Hosts", help: "One that is allowed now", form: .repeated)
    ])
  package var hosts: [String]
}

package struct RemoveContent: CommandRequest, FolderRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "remove-content")
  package static let command = RequestCommand(
    path: ["content", "remove"],
    summary: "Remove a Kubernetes version and the files that only it needs, or a system image",
    arguments: [
      RequestArgument(name: "version", placeholder: "VERSION", label: "Version", help: "Such as v1.34.2, or shop-os@1"),
      RequestArgument(
        name: "folder", placeholder: "DIR", label: "Folder", help: "The content folder (default: the site's)",
        form: .optional, value: .path),
    ])
  package var version: String
  package var folder: String?
  package var usesLocalFiles: Bool { folder != nil }
}
