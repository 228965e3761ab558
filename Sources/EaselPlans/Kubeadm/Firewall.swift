internal import EaselHostPlan
internal import EaselModel

/// Only the two firewalls that distributions switch on; who writes rules by hand knows them.
extension KubeadmPlan {
  var firewallCheck: PlanStep {
    // For a member in the host's own subnet the advice names that subnet, which also admits later members.
    let own = inventory?.interfaces.flatMap(\.addresses).first { $0.hasPrefix(member.address + "/") }.flatMap {
      CIDR.canonical(of: $0)
    }
    let members = context.others.map { other in
      let isNear = own.map { IPAddress(other.address).map($0.contains) == true } ?? false
      return "\(other.address)=\(isNear ? own?.description ?? "" : other.address)"
    }
    return require(
      "firewall", "Check that the host's firewall lets the cluster's traffic through",
      Self.firewallIsOpen.reading([context.clusterPodCIDR, isControlPlane ? "6443/tcp" : ""] + members),
      "FirewallActive",
      "the host's firewall would drop the traffic of pods or members. Run this there as root, then retry")
  }

  /// `$2` is the port for kubectl, which is advised but not required.
  /// The arguments after it are `ADDRESS=SOURCE`: who must get in, and what to admit for that. A host that has opened the
  /// kubelet's port is taken to have opened the others too.
  static let firewallIsOpen = Script(
    #"""
    pods=$1; api=$2; shift 2
    uncovered() {
      tr -s ' \t' '\n' | awk -v wanted="$*" '
        function number(text, p) { split(text, p, "[./]"); return ((p[1] * 256 + p[2]) * 256 + p[3]) * 256 + p[4] }
        function size(text, p) { return split(text, p, "/") == 2 ? 2 ^ (32 - p[2]) : 1 }
        /^[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+(\/[0-9]+)?$/ { admitted[$0] }
        END {
          for (count = split(wanted, pairs, " "); count > 0; count--) {
            split(pairs[count], pair, "="); found = 0
            for (net in admitted) if (size(net) >= size(pair[1]) && int(number(net) / size(net)) == int(number(pair[1]) / size(net))) found = 1
            if (!found) print pair[2]
          }
        }' | sort -u
    }
    if systemctl is-active -q firewalld.service; then
      if firewall-cmd -q --query-port=10250/tcp || [ "$(firewall-cmd --get-default-zone)" = trusted ]; then members=; else members=$*; fi
      sources=$(firewall-cmd --zone=trusted --list-sources | uncovered "$pods=$pods" $members)
      test -z "$sources" ||
        { echo "firewall-cmd --permanent --zone=trusted$(printf ' --add-source=%s' $sources)${api:+ && firewall-cmd --permanent --add-port=$api} && firewall-cmd --reload" >&2; exit 1; }
    fi
    if command -v ufw >/dev/null && rules=$(ufw status) && echo "$rules" | grep -q '^Status: active'; then
      if echo "$rules" | grep -qw 10250; then members=; else members=$*; fi
      sources=$(echo "$rules" | grep ALLOW | uncovered "$pods=$pods" $members)
      test -z "$sources" || { echo "$(printf 'ufw allow from %s && ' $sources)${api:+ufw allow $api && }ufw route allow from $pods" >&2; exit 1; }
    fi
    """#)
}
