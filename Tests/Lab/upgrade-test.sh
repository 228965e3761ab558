#!/bin/bash
# upgrade-test.sh: released programs set up a site on the lab's hosts, and this build continues it with no manual step.
# The releases are built from the repository's history into the lab's cache, once.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"

build_release() {
  local source=$LAB_CACHE/release-$1.source
  [[ ! -x $LAB_CACHE/release-$1/easel ]] || return 0
  mkdir -p "$source" && git -C "$LAB_CHECKOUT" archive "$1" | tar -C "$source" -x && make -C "$source" build &&
    mv -T "$source/bin" "$LAB_CACHE/release-$1" && rm -rf "$source"
}
# with_release COMMIT COMMAND...: runs a command with that release as $EASEL, and waits until its engine has exited.
with_release() {
  local EASEL=$LAB_CACHE/release-$1/easel
  shift
  "$@" && eventually 120 "the exit of the old engine" no_engine_runs
}
no_engine_runs() { [[ -z $(easel_processes engine) ]]; }

hosts_added() { easel site init --name lab && add_hosts --site-key; }
# sudo on lab3 asks for a password, which nobody types from here on.
created() {
  easel create cluster "$CLUSTER" --control-plane 1 --control-plane-hosts lab3 --workers 1 --worker-hosts lab4 --version "$FIRST" --yes --wait &&
    members_are 1 1 "$FIRST" && agents_are 0.1.0 "${LAB_HOSTS[@]}"
}
# The agents of 324f2b8 cannot send files.
backup_taken() { easel backup cluster "$CLUSTER" --wait && backed_up; }
# As on a host that has fallen back to an older image: the upgrade must notice it.
agent_fell_back() {
  install_agent "$LAB_CACHE/release-324f2b8/easel-agent" lab3 && eventually 60 "the old agent" runs_agent 0.1.0 lab3
}
upgraded() {
  two_nodes_upgraded && agents_are "$(agent_build "$EASEL-agent")" lab3 lab4 && agents_are 0.1.0 lab1 lab2
}
all_agents_upgraded() { easel host upgrade --all --yes --wait && agents_are "$(agent_build "$EASEL-agent")" "${LAB_HOSTS[@]}"; }

# The hosts belong to the first site.
hosts_replaced() { kill_easel engine; "$here/lab.sh" down && begin_scenario; }

site_created() {
  easel site init --name lab && add_hosts &&
    easel create cluster "$CLUSTER" --control-plane 1 --workers 1 --version "$FIRST" --yes --wait && members_are 1 1 "$FIRST" &&
    write_data before
}
# f52f45e takes a backup only when one is due, so the cluster is made older. It has kept no etcdutl in the content.
backed_up_by_release() {
  site_created && eventually 120 "the exit of the old engine" no_engine_runs || return 1
  sqlite3 "$WORK/site/state.db" "update objects set body = json_set(body, '\$.status.initializedAt', '2020-01-01T00:00:00Z') where kind = 'Cluster'" &&
    easel engine --until-idle && backed_up && write_data lost
}
restored_from_release() {
  internet_off && easel restore cluster "$CLUSTER" --yes --wait && members_are 1 1 "$FIRST" && data_is_kept && ! has_data lost
}
# f52f45e gave CoreDNS the hosts' empty resolv.conf.
dns_repaired() { diagnosed "DNSDown AgentOutdated" && repaired_by repair cluster "$CLUSTER"; }
checked_by_new_agents() { diagnosed AgentOutdated && repaired_by host upgrade --all && healthy && easel check cluster "$CLUSTER"; }
# No plan of this build has run on the cluster, so its baselines are what the new agents have found.
restored_from_first_baseline() {
  on "$(plane 1)" rm /etc/kubernetes/manifests/kube-controller-manager.yaml && kubectl -n kube-system delete daemonset kube-proxy &&
    diagnosed "Missing Missing" && repaired_by repair cluster "$CLUSTER" && healthy && data_is_kept
}

for release in 324f2b8 f52f45e f395692d; do build_release "$release" || die "cannot build $release: does this clone have the whole history?"; done
begin_scenario
phase "hosts added by 324f2b8" with_release 324f2b8 hosts_added
phase "cluster created by f52f45e" with_release f52f45e created
phase "site restored, the same drain evicts again" drained_after_restore "$FIRST"
phase "backed up" backup_taken
phase "the control plane has its old agent again" agent_fell_back
phase "upgraded to $SECOND" upgraded
phase "the agents of free hosts upgraded" all_agents_upgraded
phase "cluster deleted, hosts clean" deleted
phase "fresh hosts" hosts_replaced
phase "another site, backed up by f52f45e" with_release f52f45e backed_up_by_release
phase "that backup restored" restored_from_release
phase "its DNS repaired" dns_repaired
phase "its agents upgraded, the check passes" checked_by_new_agents
phase "fresh hosts again" hosts_replaced
phase "a third site, created by f395692d" with_release f395692d site_created
phase "its agents upgraded, the check passes" checked_by_new_agents
phase "a manifest and kube-proxy restored" restored_from_first_baseline
end_scenario
