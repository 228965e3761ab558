#!/bin/bash
# Nothing destructive is advised while the site is cut off from its hosts, or a member from etcd's leader.
# state: 3+1
# deadline: 12
. "$STEPS/advice.sh"

site_offline
found HostDown "the site reaches no host"
destroys_nothing
finding HostDown .advice | has "network of this machine"
eventually 60 "the phase Unknown" phase_is Unknown
site_online
is_whole 3 1

leader=$(leader)
follower=$(member_hosts control-plane | grep -vx "$leader" | tail -n 1)
drop "$follower" "$(lab_address "$leader")"
found MemberIsolated "etcd on $follower cannot reach $leader"
destroys_nothing
equal "the damage" "$(finding MemberDamaged)" ""
reconnect "$follower"
is_whole 3 1
