# releases.sh: released programs, which are built from the repository's history into the lab's cache, once; sourced.
# shellcheck shell=bash

build_release() {
  local source=$LAB_CACHE/release-$1.source
  [[ ! -x $LAB_CACHE/release-$1/easel ]] || return 0
  mkdir -p "$source" && git -C "$LAB_CHECKOUT" archive "$1" | tar -C "$source" -x && make -C "$source" build &&
    mv -T "$source/bin" "$LAB_CACHE/release-$1" && rm -rf "$source"
}
# as_release COMMIT COMMAND...: runs a command with that release as $EASEL. It would refuse a sources.yaml that names restic.
as_release() {
  # shellcheck disable=SC2034 # the command uses it
  local EASEL=$LAB_CACHE/release-$1/easel sources=$XDG_CONFIG_HOME/easel/sources.yaml
  sed -i.whole '/^  restic:/d' "$sources" && "${@:2}" && mv "$sources.whole" "$sources"
}
# with_release COMMIT COMMAND...: the same, and waits until its engine has exited.
with_release() { as_release "$@" && eventually 120 "the exit of the old engine" no_engine_runs; }
site_created() {
  easel site init --name lab && add_hosts && easel create cluster "$CLUSTER" --control-plane 1 --workers 1 --version "$FIRST" --yes --wait &&
    members_are 1 1 "$FIRST" && write_data before
}
# The releases have left both DNS pods on the first node, which only the new agents see.
checked_by_new_agents() {
  diagnosed AgentOutdated && repaired_by host upgrade --all || return 1
  causes_are "" || { diagnosed DNSOnOneNode && repaired; } || return 1
  easel check cluster "$CLUSTER"
}
