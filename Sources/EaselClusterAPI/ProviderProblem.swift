/// What Cluster API's providers report when an environment refuses something, and what an operator can do about it.
package enum ProviderProblem {
  /// Parts of the messages, in lower case.
  private static let cures: [(parts: [String], cure: String)] = [
    (
      ["quota", "limitexceeded", "limit exceeded"],
      "ask the environment for a higher quota, or use fewer or smaller machines"
    ),
    (
      [
        "invalidamiid", "image not found", "no image", "failed to find ami", "template not found",
        "unable to find template", "failed to find image",
      ],
      "check the image: it must exist for this Kubernetes version"
    ),
    (
      ["unauthorizedoperation", "accessdenied", "access denied", "forbidden", "authorizationfailed", "permission"],
      "give the account the missing permission"
    ),
    (
      [
        "authfailure", "invalid credentials", "status 401", "code: 401", "got 401", "401 unauthorized",
        "incorrect user name", "login failure", "expiredtoken",
      ],
      "replace the account's credentials: easel account add NAME --environment ENVIRONMENT"
    ),
    (["waitingforipallocation"], "if this lasts, check that the network has DHCP, or use the field addresses"),
    (["thumbprint does not match", "x509:"], "add the account again with the server's new thumbprint or authority"),
    (["insufficientinstancecapacity", "no valid host", "zonal_resource_pool_exhausted"], "use another size or zone"),
  ]

  /// Some errors are only in the log of the infrastructure provider.
  package static func logAdvice(for environment: Environment?) -> String {
    guard let environment else { return "read the log of the infrastructure provider" }
    return
      "read the provider's log: kubectl logs -n \(environment.provider.namespace) -l \(environment.providerSelector)"
  }

  /// Nil where nothing is known that helps.
  package static func cure(for message: String) -> String? {
    let message = message.lowercased()
    return cures.first { $0.parts.contains(where: message.contains) }?.cure
  }
}
