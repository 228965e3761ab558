#!/bin/bash
# Hosts register themselves, one as a clone and one without inbound connections, and a cluster lives on their tunnels.
# state: hosts
# deadline: 15
# stand-ins: the snippet's command for cloud-init

invite() { easel host invite --address "$LAB_GATEWAY" -o json "$@" >"$WORK/invitation.json"; }
invitation() { jq -r ".$1" "$WORK/invitation.json"; }
# host_says HOST PATTERN
host_says() { on "$1" cat /run/easel-join/status | has "$2"; }
accept() { easel host accept "$1" --fingerprint "$(on "$1" cat /run/easel-join/fingerprint)" --wait; }

invite
on lab1 "$(invitation command)" | has "waiting to be accepted as lab1; fingerprint (SHA256:)"
equal "the number of hosts before the acceptance" "$(easel get hosts -o json | jq '.items | length')" 0
accept lab1
host_says lab1 "connected to the site"

invite
on lab3 "sh -ec '$(invitation cloudInit | sed -n "s/^  - \[sh, -ec, '\(.*\)'\]$/\1/p")'"
accept lab3

# The same line again must not harm the host that has used it.
says "the invitation was already used" on lab3 "$(invitation command)"
easel host invitations | has "was refused: (the invitation was already used)"
on lab3 test -s /etc/easel-join/join

# lab4 gets lab2's files, as a disk image would have them.
invite --uses 2
on lab2 "$(invitation command)"
on lab2 'tar -C / -c etc/easel-join var/lib/easel-join etc/systemd/system/easel-{join,agent}.service usr/local/lib/easel usr/local/bin/easel-agent' |
  on lab4 'tar -C / -x && systemctl daemon-reload && systemctl start easel-agent easel-join'
eventually 60 "the clone registering" says "lab4 +pending" easel host invitations
equal "the number of fingerprints" "$(easel host invitations | grep -oE 'SHA256:\S+' | sort -u | wc -l)" 4
easel host revoke "$(invitation id)"
eventually 60 "the host hearing of it" host_says lab4 rejected

# Nothing can connect to the host, as behind NAT.
on lab1 iptables -A INPUT -s "$LAB_GATEWAY" -p tcp --syn -j REJECT
not on lab1 true
easel host units lab1 | has easel-agent
easel host reboot lab1 --yes --wait

# The gateway's sshd outlives the engine.
without_engine
kill "$(<"$WORK/site/gateway/sshd.pid")"
easel host reboot lab3 --yes --wait
equal "the phase of lab3" "$(host_field lab3 .status.phase)" Ready

easel content pull "$FIRST"
easel create cluster "$CLUSTER" --workers 1 --yes --wait
members_are 1 1 "$FIRST"
easel delete cluster "$CLUSTER" --yes --wait

easel host remove lab1 --yes --wait
eventually 60 "the host cleaning up" on lab1 'test ! -e /etc/easel-join -a ! -e /usr/local/lib/easel'
