# sweep-items.sh: lists, breaks and compares the items of the sweep. An item is a line: PLACE, KIND, NAME and STATE, separated by tabs.
# shellcheck shell=bash disable=SC2016 # scripts are expanded on the hosts

# With rights that depend on no object.
admin() {
  in_lab "$KUBECTL" --kubeconfig "$WORK/super-admin.conf" --server "https://$(lab_address lab1):6443" --request-timeout 20s "$@"
}

host_items() {
  on "$1" '
    find / /var/lib/kubelet /var/lib/etcd /var/lib/containerd -xdev \( -type f -o -type l \) ! -path "/tmp/*" -printf "file\t%p\t%s %T@\n"
    sysctl -a -r "^net[.]" 2>/dev/null | grep -vE "_count|stable_secret" | sed "s/^/sysctl\t/; s/ = /\t/"
    ip -4 route show | sed "s/ *linkdown//; s/ *$//; s/^/route\t/"
    iptables-save | awk "/^[*]/ {table = substr(\$0, 2)} /^-A/ {print \"rule\t-t \" table \" \" \$0}"
    ip -br link show type bridge up | awk "{print \"link\t\" \$1}"
    systemctl list-units --type service --state running --no-legend --plain | awk "!/^(user@|systemd-)/ {print \"unit\t\" \$1}"
    ctr -n k8s.io images ls -q | grep -vE "^sha256:|@sha256:" | sed "s/^/image\t/"' | sed "s/^/$1\t/" | LC_ALL=C sort -u
}

# The API has nothing before a create. What Kubernetes' own programs have written, they write again.
api_items() {
  admin get "$(admin api-resources --verbs list -o name | grep -vE '^(events|componentstatuses)' | paste -sd ,)" -A --show-managed-fields -o json 2>/dev/null |
    jq -r '.items[] | ([.metadata.managedFields[]?.manager] | unique) as $managers
      | if .kind == "Node" then
          .metadata.name as $node
          | (.metadata.labels | keys[] | "label \(.)"), (.metadata.annotations | keys[] | "annotation \(.)"), (.spec.taints[]? | "taint \(.key)")
          | "api\tmark\t\($node) \(.)"
        else
          select($managers == [] or any($managers[]; test("^(kubeadm|easel)")))
          | "api\tobject\t\(.kind) \([.metadata.namespace // empty, .metadata.name] | join("/"))"
        end'
}

object_words() { local name=${1#* }; if [[ $name == */* ]]; then echo "${1%% *} ${name#*/} -n ${name%/*}"; else echo "$1"; fi; }

# fingerprint PLACE KIND NAME: prints what must be the same after the repair.
fingerprint() {
  local node part key
  case $2 in
    file) on "$1" "readlink '$3'; stat -L -c %a '$3'; sha256sum <'$3'" ;;
    sysctl) on "$1" sysctl -n "$3" ;;
    route) on "$1" ip -4 route show "${3%% *}" | cut -d ' ' -f 1-3 ;;
    rule) on "$1" "iptables ${3/ -A / -C } && echo present" ;;
    link) on "$1" ip -o -4 address show dev "$3" up | awk '{print $4}' ;;
    unit) on "$1" systemctl is-active "$3" ;;
    image) on "$1" ctr -n k8s.io images ls -q "name==$3" ;;
    object)
      # shellcheck disable=SC2046 # several words
      admin get $(object_words "$3") -o json | jq -S 'del(.metadata, .status, .spec.template.metadata.annotations) | if .data then
        .data |= (with_entries(select(.key | test("^jws-") | not)) | del(.["definition.json"])) else . end' ;;
    mark)
      read -r node part key <<<"$3"
      admin get node "$node" -o json | jq --arg key "$key" --arg part "${part}s" '.metadata[$part][$key] // (.spec.taints[]? | select(.key == $key))' ;;
  esac 2>/dev/null
}

# delete PLACE KIND NAME, and damage with the same arguments. Status 2 means that there is no such thing to do to the item.
delete() {
  local node part key
  case $2 in
    file) if [[ -f $WORK/before-$1-files$3 ]]; then on "$1" "cat >'$3'" <"$WORK/before-$1-files$3"; else on "$1" rm "'$3'"; fi ;;
    sysctl) on "$1" sysctl -qw "$3=$(awk -F '\t' -v host="$1" -v name="$3" '$1 == host && $3 == name {print $4}' "$WORK/items-before")" ;;
    route) on "$1" ip route del "$3" ;;
    rule) on "$1" "iptables ${3/ -A / -D }" ;;
    link) on "$1" ip link delete "$3" ;;
    unit) on "$1" systemctl stop "$3" ;;
    image) on "$1" ctr -n k8s.io images rm "$3" ;;
    object)
      # shellcheck disable=SC2046 # several words
      admin delete $(object_words "$3") ;;
    mark)
      read -r node part key <<<"$3"
      admin "${part/annotation/annotate}" node "$node" "$key-" ;;
  esac >/dev/null
}
damage() {
  local node part key patch
  case $2 in
    file) on "$1" "if [ -L '$3' ]; then ln -sfn /nonexistent '$3'; elif [ '$3' = /etc/hosts ]; then sed -i '/^# BEGIN easel/,/^# END easel/s/^10[.]79[.]0[.]/10.79.0.1/' '$3'
      else { head -c \$((\$(stat -c %s '$3') / 2)) '$3'; echo damage; } >'$3.half' && chmod --reference '$3' '$3.half' && mv '$3.half' '$3'; fi" ;;
    route) [[ $3 == *" via "* ]] || return 2; on "$1" ip route replace "${3%% *}" via "$LAB_INTERNET" ;;
    link) on "$1" ip link set "$3" down ;;
    object)
      case ${3%% *} in
        ConfigMap) patch='{"data": {"damage": "yes"}}' ;;
        *Role) patch='{"rules": []}' ;;
        *Binding) patch='{"subjects": [{"kind": "Group", "name": "nobody"}]}' ;;
        Service) patch='{"spec": {"selector": {"damage": "yes"}}}' ;;
        ServiceAccount) patch='{"automountServiceAccountToken": false}' ;;
        *) patch='{"spec": {"template": {"spec": {"nodeSelector": {"damage": "yes"}}}}}' ;;
      esac
      # shellcheck disable=SC2046 # several words
      admin patch $(object_words "$3") --type merge -p "$patch" ;;
    mark)
      read -r node part key <<<"$3"
      case $part in
        label) admin label node "$node" --overwrite "$key=damage" ;;
        taint) admin taint node "$node" "$key-" && admin taint node "$node" "$key=damage:$([[ $key == shop ]] && echo Prefer)NoSchedule" ;;
        *) return 2 ;;
      esac ;;
    *) return 2 ;;
  esac >/dev/null
}
# A change with which all still works.
edit() {
  local patch
  case $2 in
    file) on "$1" "if [ -L '$3' ]; then exit 2; elif [ '$3' = /etc/hosts ]; then sed -i 's/^# END easel/192.0.2.1 mine\n&/' '$3'
      else cp -p '$3' /root/edited && echo >>/root/edited && mv /root/edited '$3'; fi" ;;
    object)
      case ${3%% *} in
        ConfigMap) patch='"/data/mine", "value": "yes"' ;;
        *Role) patch='"/rules/-", "value": {"apiGroups": [""], "resources": ["events"], "verbs": ["get"]}' ;;
        *Binding) patch='"/subjects/-", "value": {"kind": "Group", "name": "mine"}' ;;
        Service) patch='"/spec/sessionAffinity", "value": "ClientIP"' ;;
        ServiceAccount) patch='"/automountServiceAccountToken", "value": true' ;;
        *) patch='"/spec/revisionHistoryLimit", "value": 7' ;;
      esac
      # shellcheck disable=SC2046 # several words
      admin patch $(object_words "$3") --type json -p "[{\"op\": \"add\", \"path\": $patch}]" ;;
    mark) damage "$@" ;;
    *) return 2 ;;
  esac >/dev/null
}

# keyword KIND NAME: the words by which Easel names it.
keyword() {
  case $1 in
    sysctl) echo "${2##*.}" ;;
    route) echo "route ${2%% *}" ;;
    rule) grep -oE 'easel-[a-z]+' <<<"$2" ;;
    unit) echo "${2%.service}" ;;
    mark) echo "$2" ;;
    *) echo "$2" ;;
  esac
}
