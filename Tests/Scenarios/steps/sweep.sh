# sweep.sh: finds what a create has left by comparing the hosts and their API before and after, and breaks each item; sourced.
# Within a minute Easel must name the item or have it back, and after a repair it must be as it was.
#
# SWEEP_BATCH items are broken at a time on each host, or in the API. Those that others hide are tried again, at last alone.
# SWEEP_ONLY is a pattern for the items to sweep. A scenario that runs with it has no recorded result.
# shellcheck shell=bash
# shellcheck source=sweep-items.sh
. "$STEPS/sweep-items.sh"

all_host_items() { local host; for host in "${LAB_HOSTS[@]}"; do host_items "$host" || return 1; done; }
recorded_before() {
  local host
  all_host_items >"$WORK/items-before" || return 1
  for host in "${LAB_HOSTS[@]}"; do
    mkdir -p "$WORK/before-$host-files" && on "$host" tar -C / -c etc | tar -C "$WORK/before-$host-files" -x || return 1
  done
}
recorded_after() { cp "$(host_root lab1)/etc/kubernetes/super-admin.conf" "$WORK/" && { all_host_items && api_items; } >"$WORK/items-after"; }
is_harmless() {
  local pattern
  # shellcheck disable=SC2053 # it is a pattern
  for pattern in "${harmless[@]}"; do [[ $1 != $pattern ]] || return 0; done
  return 1
}
# An item that several hosts have is swept on one of them, in turns.
items_found() {
  local place kind name count=0
  mapfile -t harmless < <(grep -vE '^(#|$)' "$STEPS/sweep-harmless.txt")
  grep -vxFf "$WORK/items-before" "$WORK/items-after" | while IFS=$'\t' read -r place kind name _; do
    # shellcheck disable=SC2053 # it is a pattern
    is_harmless "$kind $name" || [[ "$kind $name" != ${SWEEP_ONLY:-*} ]] || printf '%s\t%s\t%s\n' "$place" "$kind" "$name"
  done | sort -t $'\t' -k 2 | awk -F '\t' -v OFS='\t' '
    function choose() { if (key != "") { load[best]++; print best, key } }
    $2 OFS $3 != key { choose(); key = $2 OFS $3; best = $1 }
    load[$1] + 0 < load[best] + 0 { best = $1 }
    END { choose() }' >"$WORK/items"
  count=$(wc -l <"$WORK/items")
  echo "    $count items: $(cut -f 2 "$WORK/items" | sort | uniq -c | xargs)"
  ((count > 0))
}

# The bridge of a node without pods is not missed: the next pod brings it back.
pod_on_each_node() {
  admin apply -f - <<END && admin rollout status daemonset/sweep --timeout 2m
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: sweep}, spec: {selector: {matchLabels: {app: sweep}}, template: {metadata: {labels: {app: sweep}},
  spec: {tolerations: [{operator: Exists}], containers: [{name: pause, image: "$(grep -m 1 -o '[^[:space:]]*/pause:[^[:space:]]*' "$WORK/items-after")"}]}}}}
END
}

# repair_all: follows the advice until nothing is left.
repair_all() {
  for _ in 1 2 3; do
    easel repair cluster "$CLUSTER" --yes --wait >"$WORK/repair.log" 2>&1 || (($? == 3)) || { tail -n 5 "$WORK/repair.log"; return 1; }
    [[ $(cluster_json | jq '.status.phase == "Running" and .status.observed.defects == null') == false ]] || return 0
  done
  healthy
}
# round ACTION ITEM...: items that were not named are added to `hidden`.
round() {
  local action=$1 item place kind name start status unnamed=() left=()
  local -A expected=()
  shift
  for item in "$@"; do
    IFS=$'\t' read -r place kind name <<<"$item"
    expected[$item]=$(fingerprint "$place" "$kind" "$name") || true
  done
  for item in "$@"; do
    IFS=$'\t' read -r place kind name <<<"$item"
    if "$action" "$place" "$kind" "$name"; then unnamed+=("$item"); elif (($? != 2)); then hidden+=("$item"); fi
  done
  ((${#unnamed[@]} > 0)) || return 0
  start=$SECONDS
  while ((${#unnamed[@]} > 0 && SECONDS - start < 60)) && sleep 2; do
    status=$(status_text) left=()
    for item in "${unnamed[@]}"; do
      IFS=$'\t' read -r place kind name <<<"$item"
      if [[ $status == *"$(keyword "$kind" "$name")"* ]]; then
        echo "    $action $item: named after $((SECONDS - start)) s"
      elif [[ $kind == route && $(fingerprint "$place" "$kind" "$name") == "${expected[$item]}" ]]; then
        echo "    $action $item: back after $((SECONDS - start)) s"
      else
        left+=("$item")
      fi
    done
    unnamed=("${left[@]}")
  done
  hidden+=("${unnamed[@]}")
  repair_all || return 1
  for item in "$@"; do
    IFS=$'\t' read -r place kind name <<<"$item"
    [[ $(fingerprint "$place" "$kind" "$name") == "${expected[$item]}" ]] || fail "$action $item: not repaired" || return 1
  done
}
# swept ACTION PLACES: the items of the places that match, a batch from each place in each round.
swept() {
  local rounds=0 batch hidden=() again=() item
  while mapfile -t batch < <(awk -F '\t' -v places="$2" -v round="$rounds" -v size="${SWEEP_BATCH:-8}" \
    '$1 ~ places { seen = count[$1]++; if (int(seen / size) == round) print }' "$WORK/items") && ((${#batch[@]} > 0)); do
    round "$1" "${batch[@]}" || return 1
    rounds=$((rounds + 1))
  done
  ((rounds > 0)) || fail "no item of $2" || return 1
  while ((${#hidden[@]} > 1 && ${#hidden[@]} != ${#again[@]})); do
    again=("${hidden[@]}") hidden=()
    round "$1" "${again[@]}" || return 1
  done
  again=("${hidden[@]}") hidden=()
  for item in "${again[@]}"; do round "$1" "$item" || return 1; done
  ((${#hidden[@]} == 0)) || fail "not named within a minute: $(printf '\n      %s' "${hidden[@]}")"
}

edited_fingerprints() {
  local item place kind name
  for item in "$@"; do
    IFS=$'\t' read -r place kind name <<<"$item"
    echo "$item"
    fingerprint "$place" "$kind" "$name" || true
  done
}
nothing_is_missing() { cluster_json | jq -e '.status.phase == "Running" and .status.operation == null'; }
# Each host and the API also lack an item, so that the automation has work beside the edits.
edits_kept() {
  local items item place kind name host before edited=() file=/etc/modules-load.d/easel.conf role=kubeadm:get-nodes
  mapfile -t items < <(grep -vF -e $file -e $role "$WORK/items")
  for item in "${items[@]}"; do
    IFS=$'\t' read -r place kind name <<<"$item"
    before=$(fingerprint "$place" "$kind" "$name") || true
    if edit "$place" "$kind" "$name"; then
      [[ $(fingerprint "$place" "$kind" "$name") != "$before" ]] || fail "edit $item: it has had no effect" || return 1
      edited+=("$item")
    else
      (($? == 2)) || fail "edit $item: it has failed" || return 1
    fi
  done
  echo "    ${#edited[@]} items edited"
  edited_fingerprints "${edited[@]}" >"$WORK/edited"
  for host in "${LAB_HOSTS[@]}"; do on "$host" "rm $file && systemctl stop easel-routes" || return 1; done
  on lab4 systemctl stop kubelet && admin delete clusterrole $role && automation_on && repaired_unasked &&
    eventually 600 "the return of all that is missing" nothing_is_missing && left_alone &&
    diff "$WORK/edited" <(edited_fingerprints "${edited[@]}") && repairs_off && repair_all
}
