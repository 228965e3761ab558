import EaselClusterAPI
import EaselFiles
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import EaselStore
import FoundationEssentials
import Glibc

/// Sends requests to environments from this machine.
package struct LocalAccountService: AccountService {
  private let directory: StateDirectory

  package init(_ directory: StateDirectory) { self.directory = directory }

  package func choices(for question: ChoicesQuestion) throws -> [Choices.Item] {
    var values = question.values
    var credentials = question.credentials.mapValues { Secret($0) }
    if let name = question.account {
      let store = try directory.openStoreToRead()
      guard let account = try store.read({ try $0.record(.account, name: name) })?.as(Account.self) else { return [] }
      values.merge(account.spec.values) { given, _ in given }
      credentials = try store.read { try $0.secrets(of: ObjectReference(account)) }
    }
    let environment = try Environment.named(question.environment)
    guard let choices = environment.fields.compactMap(\.choices).first(where: { $0.name == question.choices }) else {
      return []
    }
    return try environment.choices(choices, environment.inquiry(values, credentials))
  }

  package func check(_ account: Account, credentials: [String: Secret]?) throws -> AccountAnswer {
    let secrets = try credentials ?? directory.openStoreToRead().read { try $0.secrets(of: ObjectReference(account)) }
    let environment = try Environment.named(account.spec.environment)
    return try environment.answer(about: account.name, environment.inquiry(account.spec.values, secrets))
  }

  package func kubeconfig(at path: String, context: String?, for cluster: Cluster) throws -> Secret {
    let (file, store) = (OperatorFile.absolute(path), try directory.openStoreToRead())
    return try blocking {
      try await ControllerCluster.verifiedKubeconfig(at: file, context: context, for: cluster, in: store)
    }
  }

  package func defaultPath(of file: CredentialsFile) -> String? { file.usualPath() }

  package func readCredentials(at path: String) -> String? {
    let path = OperatorFile.absolute(path)
    // Forms call this while the path is typed: a pipe or a device would block them.
    var status = stat()
    guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_size <= 1 << 20 else { return nil }
    return (try? InputFile.read(path)).flatMap(TextEncoding.text)
  }
}
