# first-cluster.sh: a newcomer's machine, and the commands of docs/start/first-cluster.md on it; sourced.
# shellcheck shell=bash
# shellcheck source=edge.sh
. "$STEPS/edge.sh"
FIRST_CLUSTER=$LAB_CHECKOUT/docs/start/first-cluster.md

# lab1 gets the package as a file, the lab's mirrors, and an ssh that knows the other hosts as n1 to n3.
newcomer_prepared() {
  local number
  edge_published "$LAB_INTERNET" || return 1
  on lab1 'install -D -m 0644 /dev/stdin /etc/easel/sources.yaml' <"$XDG_CONFIG_HOME/easel/sources.yaml" || return 1
  on lab1 'umask 077; cat >.ssh/id_ed25519' <"$LAB_KEY" || return 1
  on lab1 'cat >.ssh/known_hosts' <"$LAB_KNOWN_HOSTS" || return 1
  for number in 1 2 3; do
    printf 'Host n%s\n  HostName %s\n' "$number" "$(lab_address "lab$((number + 1))")"
  done | on lab1 'cat >.ssh/config' || return 1
  tar -C "$(dirname "$EASEL")" -c "$(basename "$EASEL"_*_amd64.deb)" | on lab1 'tar -x && apt-get -qq update'
}

# as_written LINE [MORE...]: runs a line of the page on lab1, with the lab's versions and addresses. MORE answers its question.
as_written() {
  local line=$1
  grep -qxF -e "$line" -e "\$ $line" "$FIRST_CLUSTER" || fail "the page has no line '$line'" || return 1
  line=${line/v1.35/${FIRST%.*}}
  line=${line/v1.36/${SECOND%.*}}
  line=${line/ADDRESS/$(lab_address lab3)}
  on -n lab1 "export KUBECONFIG=\$PWD/shop.kubeconfig; $line ${*:2}"
}

# page_reads STRING
page_reads() { equal "the page" "$(as_written "curl -H 'Host: shop.example' http://ADDRESS/" -s --max-time 3)" "$1"; }
# alerts_are CAUSE...: those that are not resolved.
alerts_are() {
  equal "the alerts" "$(on lab1 easel get alerts -o json | jq -r '[.items[] | select(.status.resolvedAt == null) | .spec.cause] | join(" ")')" "$*"
}
