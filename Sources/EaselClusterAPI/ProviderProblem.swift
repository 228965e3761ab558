/// What Cluster API's providers report when an environment refuses something, and what an operator can do about it.
package enum ProviderProblem {
  /// Parts of the messages, in lower case.
  private static let cures: [(parts: [String], cure: String)] = [
    (
      ["quota", "limitexceeded", "limit exceeded"],
      "ask the environment for a higher quota, or use fewer or smaller machines"
    ),
    (
      ["invalidamiid", "image not found", "no image", "failed to find ami", "template not found"],
      "check the image: it must exist for this Kubernetes version"
    ),
    (
      ["unauthorizedoperation", "accessdenied", "access denied", "forbidden", "authorizationfailed", "permission"],
      "give the account the missing permission"
    ),
    (
      ["authfailure", "invalid credentials", "401", "expiredtoken"],
      "replace the account's credentials: easel account add NAME --environment ENVIRONMENT"
    ),
    (["insufficientinstancecapacity", "no valid host", "zonal_resource_pool_exhausted"], "use another size or zone"),
  ]

  /// Nil where nothing is known that helps.
  package static func cure(for message: String) -> String? {
    let message = message.lowercased()
    return cures.first { $0.parts.contains(where: message.contains) }?.cure
  }
}
