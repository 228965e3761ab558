package import EaselModel

extension DurableTask {
  /// ` on lab3`, if it failed on its machine's own host and the failure does not say so: the host is what needs repair. Otherwise empty.
  package func place(ofFailureOn machine: Machine?) -> String {
    guard let host = machine?.host, host.uid == spec.target.host?.uid,
      status.failure?.message.hasPrefix(host.name) != true
    else { return "" }
    return " on \(host.name)"
  }
}
