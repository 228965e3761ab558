package import EaselModel

/// What an environment is asked about one machine. Each query gets the parts of the machine's provider ID, last first, and blocks.
package struct MachineQueries: Sendable {
  typealias Query = @Sendable (Inquiry, _ id: [String]) throws -> String

  /// Tells one use of a machine from the next; nil where no provider ID is used twice.
  var deployment: Query?
  /// The machine's boot log, without that of an earlier use; nil where the environment does not give it.
  var bootLog: (@Sendable (Inquiry, _ id: [String], _ since: Timestamp) throws -> String)?

  package func deployment(of providerID: String, _ api: Inquiry) throws -> String? {
    try ask(deployment, providerID, api)
  }

  /// The line of its boot log that says best why it has not joined.
  package func bootError(of providerID: String, since: Timestamp, _ api: Inquiry) throws -> String? {
    guard let bootLog else { return nil }
    let lines = (try ask({ try bootLog($0, $1, since) }, providerID, api) ?? "").split(whereSeparator: \.isNewline)
    // kubeadm's own messages, then the shell's, then those of cloud-init and MAAS.
    return ["[ERROR ", "error execution phase", ": not found", "Failed to run module", "Marking node failed"].lazy
      .compactMap { mark in
        lines.last { $0.contains(mark) }
      }.first.map { String($0.filter { $0.asciiValue ?? 32 >= 32 }.suffix(400)) }
  }

  private func ask(_ query: Query?, _ providerID: String, _ api: Inquiry) throws -> String? {
    let parts = providerID.split(separator: "/").reversed().map { String($0).percentEncoded }
    guard parts.count > 1 else { return nil }
    do { return try query?(api, parts) } catch let refusal as Inquiry.Refusal {
      throw EaselError(.refused, .notListed, "the environment refuses a request about \(providerID) (\(refusal.words))")
    }
  }
}
