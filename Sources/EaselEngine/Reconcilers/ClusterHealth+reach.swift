internal import EaselModel

extension ClusterHealth {
  /// Whether no member responds, and not on request. The site cannot tell then whether it has lost them or its own network.
  var isOutOfReach: Bool {
    guard state.cluster?.status.observed?.isBlind == true else { return false }
    let members = state.joinedMachines
    return !members.filter(\.isControlPlane).allSatisfy(isAway)
      && members.allSatisfy { machine in
        standing(machine).otherOwner == nil
          && (!standing(machine).isReachable || state.probe(of: machine)?.error != nil)
      }
  }
}
