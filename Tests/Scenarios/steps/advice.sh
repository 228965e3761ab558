# advice.sh: failures that invite a wrong backup or a wrong advice; sourced.
# shellcheck shell=bash

# finding CAUSE [FILTER]: of the last diagnosis, as one line.
finding() { jq -cr --arg cause "$1" "[.findings[] | select(.cause == \$cause)] | first // empty | ${2:-.}" "$WORK/diagnosis"; }
# has_finding CAUSES PATTERN
has_finding() { diagnose && print_findings && finding "$1" | has "$2" >/dev/null; }
# found CAUSES PATTERN: a finding has this cause and this text. The cluster may have others.
found() { eventually 180 "the finding $1 with '$2'" has_finding "$1" "$2" && print_findings; }
destroys_nothing() { jq -r '.findings[].command' "$WORK/diagnosis" | lacks 'easel (replace|remove|recover|restore|host (add|remove|reset))'; }

has_ended_or_stopped() { [[ $(operation_phase "$1") =~ ^(Succeeded|Stopped|Failed|Aborted)$ ]]; }
stop_reason() { easel get operation "$OPERATION" -o json | jq -r .status.message; }
# stops WORD...: the command's operation stops. Sets OPERATION.
stops() {
  start_operation "$@" && eventually 180 "the end of $OPERATION" has_ended_or_stopped "$OPERATION" &&
    equal "the phase of $OPERATION" "$(operation_phase "$OPERATION")" Stopped && stop_reason
}
# backup_fails PATTERN: for this reason, and the site's newest backup stays the default of a restore.
backup_fails() {
  local newest
  newest=$(newest_backup)
  stops backup cluster "$CLUSTER" && stop_reason | has "$1" && easel abort "$OPERATION" --yes --wait &&
    equal "the newest backup" "$(newest_backup)" "$newest" &&
    equal "the number of backups on the site's disk" "$(find "$WORK/site/backups" -mindepth 1 -maxdepth 1 | wc -l)" \
      "$(easel get backups -o json | jq '.items | length')" &&
    easel restore cluster "$CLUSTER" --dry-run | has "from $newest"
}

# drop HOST ADDRESS...: the host drops all packets from there. It may be cut off from the site, so `reconnect` leaves a file on its disk.
drop() {
  local addresses
  addresses=$(IFS=, && echo "${*:2}")
  cat >"$(host_root "$1")/root/drop.sh" <<END
sleep 1
nft 'add table inet cut; add chain inet cut input { type filter hook input priority -10; }; add rule inet cut input ip saddr { $addresses } drop'
until test -e /root/reconnect; do sleep 1; done
nft delete table inet cut
rm /root/reconnect /root/drop.sh
END
  on "$1" systemd-run -q sh -e /root/drop.sh
}
reconnect() {
  local host
  for host in "$@"; do touch "$(host_root "$host")/root/reconnect"; done
  for host in "$@"; do eventually 30 "the end of the partition of $host" test ! -e "$(host_root "$host")/root/reconnect" || return 1; done
}
leader() {
  local host
  for host in $(member_hosts control-plane); do
    # jq would round the IDs.
    if [[ $(etcd_on "$host" endpoint status -w fields | awk '$1 ~ /^"(MemberID|Leader)"$/ { print $3 }' | uniq -d) ]]; then
      echo "$host"
      return
    fi
  done
  fail "etcd has no leader"
}

# lose_data HOST [COMMAND]: the command runs on the host while etcd is stopped.
lose_data() {
  on "$1" systemctl stop kubelet && kill_container "$1" etcd &&
    on "$1" "rm -r /var/lib/etcd/member && ${2:-true} && systemctl start kubelet"
}
# data_loss_handled PATTERN: why a backup fails.
data_loss_handled() {
  found DataLost "none of the cluster's objects" && equal "the command" "$(finding DataLost .command)" "easel restore cluster $CLUSTER" &&
    phase_is Failed && backup_fails "$1" && not easel recover cluster "$CLUSTER" --dry-run && easel restore cluster "$CLUSTER" --yes --wait
}
