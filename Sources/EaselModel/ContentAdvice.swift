/// What to do where content cannot be fetched.
package enum ContentAdvice {
  static let onConnectedMachine = "on a machine with a network"

  /// - Parameter what: `v1.35.6`, or `v1.35` for its newest patch; or `--profile DIR`.
  package static func carry(_ what: String) -> String {
    "\(onConnectedMachine): easel content pull \(what) --to DIR; then here: easel content add DIR"
  }
}
