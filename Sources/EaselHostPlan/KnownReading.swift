/// The commands that the agent knows to be read-only and not to reveal secrets. It runs them for every sender, so that
/// a site can observe a cluster that it does not own yet. All others require the owner.
enum KnownReading {
  private static let kubectl = "BIN/kubectl --kubeconfig=/etc/kubernetes/admin.conf"
  private static let limits = "--cache-dir=/run/easel-plans/kubectl-cache --request-timeout=#s"
  private static let etcdctl =
    "BIN/etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt "
    + "--cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key "
    + "--dial-timeout=5s --command-timeout=#s"

  /// Compared word for word, including the order of flags. `#` matches a number or an IPv4 address, `*` at the end of a
  /// word matches the rest of it, `BIN` the directory of programs in any layout.
  private static let commands: [[Substring]] = [
    #"\#(kubectl) \#(limits) -n easel-system get configmap easel-cluster -o jsonpath={.data.definition\.json}"#,
    "\(kubectl) \(limits) get nodes -o name",
    "\(kubectl) --server=https://#:6443 \(limits) get nodes -o jsonpath=*",
    "\(kubectl) --server=https://#:6443 \(limits) get --raw /readyz",
    "\(etcdctl) member list -w json",
    "\(etcdctl) endpoint health --cluster -w json",
    "\(etcdctl) endpoint status --cluster -w json",
    "\(etcdctl) endpoint status -w json",
    "\(kubectl) --server=https://#:6443 \(limits) get pods -A --field-selector=status.phase=Pending -o jsonpath=*",
    "\(kubectl) --server=https://#:6443 \(limits) -n kube-system get services,pods -l k8s-app=kube-dns -o jsonpath=*",
    "BIN/kubeadm certs check-expiration",
    "cat /etc/easel/definition.json",
    MemberVerb.inspect.command(["#"]).joined(separator: " "),
    MemberVerb.observe.command(["#", "*", "*"]).joined(separator: " "),
    WatchVerb.inspect.command(["#"]).joined(separator: " "),
    WatchVerb.observe.command(["#", "*", "*"]).joined(separator: " "),
    WatchVerb.probe.command().joined(separator: " "),
    MemberVerb.watch.command(["etcd-*"]).joined(separator: " "),
  ].flatMap { (command: String) in
    InstallLayout.allCases.map { command.replacing("BIN", with: $0.binaries).split(separator: " ") }
  }

  static func contains(_ command: Command) -> Bool {
    // An environment or input could change what a program does.
    guard command.environment.isEmpty, command.input == nil, command.inputSecret == nil else { return false }
    var words = command.arguments[...]
    if words.count > 2, words.first == "timeout", matches(words[words.startIndex + 1], "#") {
      words = words.dropFirst(2)
    }
    if words.elementsEqual(HostProbe.command) { return true }
    return commands.contains { shape in shape.count == words.count && zip(words, shape).allSatisfy(matches) }
  }

  private static func matches(_ word: String, _ shape: Substring) -> Bool {
    if shape.hasSuffix("*") { return word.hasPrefix(shape.dropLast()) }
    guard let mark = shape.firstIndex(of: "#") else { return word == shape }
    let (before, after) = (shape[..<mark], shape[shape.index(after: mark)...])
    guard word.utf8.count > before.utf8.count + after.utf8.count, word.hasPrefix(before), word.hasSuffix(after) else {
      return false
    }
    return word.utf8.dropFirst(before.utf8.count).dropLast(after.utf8.count).allSatisfy { byte in
      (48...57).contains(byte) || byte == UInt8(ascii: ".")
    }
  }
}

extension PlanStep {
  /// Whether the agent knows that the step is read-only. Steps with a check never are: a check could reveal the
  /// contents of files.
  package var isKnownReading: Bool {
    guard check == .none, case .capture(let command, _, _) = action else { return false }
    return KnownReading.contains(command)
  }
}
