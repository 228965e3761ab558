package import EaselModel
internal import FoundationEssentials

extension Environment {
  /// A Secret of a provider's components without the credentials in it. Every key remains, because pods refer to keys. Every value that
  /// is not a known setting counts as a credential: the provider can be of any version.
  ///
  /// - Parameter accountVariables: for a provider with one account for all clusters, the account to use instead; nil keeps its account.
  package func redacting(providerSecret: JSON, accountVariables: [String: String]?) -> JSON {
    var secret = providerSecret
    // kubectl and similar tools keep a copy of the data in an annotation.
    secret.metadata.annotations = .null
    for key in (secret.data.object ?? [:]).keys where !provider.secretSettings.contains(key) {
      if accountVariables == nil, credentials?.providerVariables[key] != nil { continue }
      let value = accountVariables?[key] ?? provider.emptyCredentials[key] ?? ""
      secret.data[key] = .string(Data(value.utf8).base64EncodedString())
    }
    return secret
  }
}
