internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The actions on the machines of a cluster and their nodes.
enum NodeActions {
  static let bindings = [
    Binding(
      "node.cordon", [.character("x")], tr("Cordon the selected or marked nodes"), hint: tr("cordon"),
      group: tr("Node"), changes: true),
    Binding(
      "node.uncordon", [.character("X")], tr("Uncordon the selected or marked nodes"), hint: tr("uncordon"),
      group: tr("Node"), changes: true),
    Binding(
      "node.drain", [.character("d")], tr("Drain the selected or marked nodes"), hint: tr("drain"), group: tr("Node"),
      changes: true),
    Binding(
      "node.remove", [.character("-")], tr("Remove the selected machine; in controller mode, replace it"),
      hint: tr("remove"), group: tr("Node"), changes: true),
    Binding(
      "node.replace", [.character("R")], tr("Replace the selected machine by a new one"), hint: tr("replace"),
      group: tr("Node"), changes: true),
  ]

  static func applies(_ action: ActionID, to machine: Machine, _ site: SiteView) -> Bool {
    guard let cluster = site.cluster(machine.spec.cluster.name) else { return false }
    var isCordoned: Bool { cluster.status.observed?.nodes.first { $0.name == machine.spec.nodeName }?.cordoned == true }
    switch action {
    case "node.cordon": return !isCordoned
    case "node.uncordon": return isCordoned
    case "node.replace": return !cluster.spec.has(.clusterAPI)
    default: return true
    }
  }

  static func requests(_ action: ActionID, machines: [Machine], _ surroundings: Surroundings) -> [Request] {
    guard let site = surroundings.site, let machine = machines.first,
      let cluster = site.cluster(machine.spec.cluster.name)
    else { return [] }
    let subject = Subject(kind: .machine, name: machine.name)
    if let refusal = ActionRefusal(action, on: subject, site) { return refusal.requests }
    guard case .operation(let verb)? = ActionEffect.of(action, on: subject, site) else { return [] }
    if verb == .removeMachine || verb == .replaceMachine {
      guard machines.count == 1 else {
        return [.say(tr("machines are removed one at a time; for several, scale the cluster"), isProblem: true)]
      }
      return verb == .replaceMachine
        ? ReplaceMachinePage.open(machine, of: cluster, site)
        : [.open(RemoveMachinePage.page(machine, of: cluster.name))]
    }
    guard cluster.spec.has(.hosts) else {
      guard machines.count == 1 else {
        return [.say(tr("in controller mode, nodes are cordoned and drained one at a time"), isProblem: true)]
      }
      return WorkflowActions.open(verb, on: cluster, machine: machine.name, site)
    }
    let hosts = machines.compactMap(\.host?.name).compactMap(site.host)
    if hosts.isEmpty {
      return [.say(tr("the host of \(machine.name) is no longer part of this site"), isProblem: true)]
    }
    return HostActions.requests(
      ActionID(rawValue: action.rawValue.replacing("node.", with: "host.")), hosts: hosts, surroundings)
  }
}
