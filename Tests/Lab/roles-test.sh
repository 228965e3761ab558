#!/bin/bash
# roles-test.sh: installs the package on lab1, where a viewer, an operator and an administrator share a site with a cluster on lab2 and lab3.
# They log in by ssh, and use it from outside as from a laptop. At the end lab1 stands in for a box, with the programs and sshd's settings of one.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "$0")/scenario.sh"
# shellcheck source=screen.sh
. "$here/screen.sh"
PACKAGE=${PACKAGE:-$(ls "$LAB_CHECKOUT"/bin/easel_*.deb)}

as() { on "$1@lab1" "${@:2}"; }
easel() { as admin sudo easel "$@"; }
# laptop USER ARGUMENT...: Easel outside of the host, with the user's own ssh.
laptop() { at_home "$1" "$EASEL" --site "ssh://$1@lab1" "${@:2}"; }
at_home() { in_lab env PATH="$WORK/bin:$PATH" HOME="$WORK/home/$1" "${@:2}"; }
kubectl_as() { at_home "$1" "$KUBECTL" --kubeconfig "$WORK/$1.kubeconfig" "${@:2}"; }
is_audited() { grep -E "$1" <<<"$(easel audit list)" || fail "the audit log has no '$1'"; }

# refused ROLE COMMAND...: with exit status 3 and the role's name.
refused() {
  local role=$1 output
  shift
  output=$("$@" 2>&1)
  equal "the status of '$*'" $? 3 || { fail "$output"; return 1; }
  [[ $output == *"needs the role $role"* ]] || fail "'$*' says: $output"
}

installed() {
  local user
  on lab1 'cat >/tmp/easel.deb && dpkg -i /tmp/easel.deb && systemctl is-active easel.socket' <"$PACKAGE" || return 1
  for user in vera:viewer otto:operator; do
    on lab1 "useradd -m -s /bin/bash -G easel-${user#*:} ${user%:*} && cp -r /root/.ssh /home/${user%:*} && chown -R ${user%:*} /home/${user%:*}" || return 1
  done
  on lab1 'umask 077; cat >/root/.ssh/id_ed25519' <"$LAB_STATE/id_ed25519" && on lab1 'cat >/root/.ssh/known_hosts' <"$LAB_KNOWN_HOSTS" || return 1
  mkdir -p "$WORK"/{bin,home/{vera,otto,admin,root}}
  printf '#!/bin/sh\nexec /usr/bin/ssh -F %q "$@"\n' "$LAB_SSH_CONFIG" >"$WORK/bin/ssh" && chmod +x "$WORK/bin/ssh"
}

created() {
  local host
  in_lab "$EASEL" --state "$WORK/none" content pull "$FIRST" --to "$WORK/content" >/dev/null 2>&1 &&
    tar -C "$WORK" -c content | on lab1 tar -C /var/tmp -x && easel site init --content /var/tmp/content && easel site set --downloads forbid || return 1
  for host in lab2 lab3; do easel host add "$host" --address "$(lab_address "$host")" --yes --wait || return 1; done
  easel create cluster "$CLUSTER" --workers 0 --version "$FIRST" --yes --wait
}

strangers_are_turned_away() {
  [[ $(as op easel --state /var/lib/easel get clusters 2>&1) == *"op has no role"* ]] && ! as vera ls /var/lib/easel &&
    [[ $(as op 'echo "1 GetSnapshot {}" | socat - UNIX-CONNECT:/run/easel.sock') == "0 error "*NoRole* ]]
}

viewer_looks() {
  local command
  for command in "get clusters" "describe cluster $CLUSTER" "diagnose $CLUSTER" "host logs lab2 kubelet" "logs create-$CLUSTER-1" events "audit verify" \
    "scale cluster $CLUSTER --workers 1 --dry-run"; do
    as vera easel "$command" >/dev/null || { fail "$command"; return 1; }
  done
  refused operator as vera easel scale cluster "$CLUSTER" --workers 1 --yes && refused operator as vera easel host reboot lab3 --yes &&
    refused administrator as vera easel kubeconfig "$CLUSTER" && refused administrator as vera easel host logs lab2 /var/log/dpkg.log &&
    refused operator as vera SUDO_USER=admin USER=admin easel backup cluster "$CLUSTER" --yes && is_audited 'vera +refuse'
}

is_diagnosed() { [[ $(as vera easel diagnose "$CLUSTER") == *"repair cluster"* ]]; }
operator_works() {
  local command
  for command in "host reboot lab3" "scale cluster $CLUSTER --workers 1" "backup cluster $CLUSTER"; do
    as otto easel "$command" --yes --wait || return 1
  done
  on lab3 systemctl stop kubelet && eventually 120 "a diagnosis" is_diagnosed && as otto easel repair cluster "$CLUSTER" --yes --wait || return 1
  for command in "kubeconfig $CLUSTER" "delete cluster $CLUSTER --yes" "host add lab4 --address $(lab_address lab4) --yes" "host reset lab3 --yes" \
    "upgrade cluster $CLUSTER --version $SECOND --yes" "restore cluster $CLUSTER --yes" "content trust allow example.invalid" "site set --downloads allow"; do
    refused administrator as otto easel "$command" || return 1
  done
  is_audited 'otto +host reboot'
}

administrator_holds_the_keys() {
  easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && equal "the number of Ready nodes" "$(ready_nodes)" 2 &&
    is_audited 'admin.* read kubeconfig' && at_home admin "$EASEL" --site ssh+sudo://admin@lab1 content trust allow example.invalid &&
    is_audited 'admin.* allow source'
}

# rights USER: what the API server says to reading nodes, scaling, deleting and creating pods, and reading Secrets.
rights() {
  local question
  for question in "list nodes" "patch deployments --subresource=scale" "delete pods" "create pods" "get secrets"; do
    # shellcheck disable=SC2086 # several words
    kubectl_as "$1" auth can-i $question 2>/dev/null
  done | xargs
}
# The package recommends libcurl, and the lab's hosts cannot install it.
copy_libcurl() {
  local library
  library=$(dpkg -L libcurl4 | grep 'libcurl\.so\.4$')
  { echo "$library"; ldd "$library" | awk '$3 ~ /^\// { print $3 }'; } | tar -chP -T - | on lab1 tar -xP --skip-old-files
}
personal_kubeconfigs() {
  copy_libcurl || return 1
  as vera easel kubeconfig "$CLUSTER" --personal --ttl 15m >"$WORK/vera.kubeconfig" &&
    laptop otto kubeconfig "$CLUSTER" --personal --exec >"$WORK/otto.kubeconfig" &&
    easel kubeconfig "$CLUSTER" --personal >"$WORK/admin.kubeconfig" && rm -r "$WORK/home/otto/.cache/easel" || return 1
  equal "the viewer's rights" "$(rights vera)" "yes no no no no" && equal "the operator's rights" "$(rights otto)" "yes yes yes no no" &&
    equal "the administrator's rights" "$(rights admin)" "yes yes yes yes yes" &&
    equal "the operator's name" "$(kubectl_as otto auth whoami -o 'jsonpath={.status.userInfo.username}')" easel:otto &&
    equal "the operator's certificates" "$(is_audited 'otto +issue certificate' | wc -l)" 2 && ! grep -q client-key "$WORK/otto.kubeconfig" || return 1
  kubectl_as vera config set-credentials plain-ssh --exec-api-version client.authentication.k8s.io/v1 --exec-interactive-mode Never --exec-command ssh \
    --exec-arg otto@lab1 --exec-arg "easel kubeconfig $CLUSTER --personal --credential" &&
    kubectl_as vera --user plain-ssh auth can-i delete pods || return 1
  sed -n 's/.*client-certificate-data: //p' "$WORK/vera.kubeconfig" | base64 -d >"$WORK/vera.crt"
  openssl x509 -in "$WORK/vera.crt" -noout -checkend 600 && ! openssl x509 -in "$WORK/vera.crt" -noout -checkend 960
}

# The console is in a tmux of this test.
open_console() { screen kill-server 2>/dev/null; sleep 0.5; in_lab env PATH="$WORK/bin:$PATH" HOME="$WORK/home/vera" LANG=C.UTF-8 tmux -S "$WORK/tmux" new-session -d -x 80 -y 24 "$@"; }

console_survives_the_link() {
  open_console "$EASEL" --site ssh://vera@lab1
  see 'vera \(viewer\)' && see "$CLUSTER" && screen send-keys 2 + && see 'needs an operator' || return 1
  on lab1 "systemd-run --on-active=30 --timer-property=AccuracySec=1 iptables -D INPUT -s $LAB_GATEWAY -j DROP" || return 1
  on lab1 "systemd-run --on-active=1 --timer-property=AccuracySec=1 iptables -I INPUT -s $LAB_GATEWAY -j DROP"
  see 'was lost|cannot connect' && screen capture-pane -p && eventually 60 "the link" on lab1 true &&
    as otto easel host maintenance lab3 on && screen send-keys 3 && see 'lab3.*[Mm]aint' && ! shows 'was lost|cannot connect'
}

roles_end_at_once() { on lab1 gpasswd -d vera easel-viewer && see 'vera has no role'; }

box_has_users() {
  ssh-keygen -q -t ed25519 -N '' -C anna@laptop -f "$WORK/anna" || return 1
  grep '^AuthorizedKeysFile' "$LAB_CHECKOUT/assets/appliance/files.txt" | on lab1 'cat >/etc/ssh/sshd_config.d/box.conf && systemctl reload ssh &&
    mkdir -p /var/lib/easel-box /run/easel-box && touch /usr/lib/easel/update /var/lib/easel-box/site' || return 1
  open_console ssh -t lab1 easel box console
  see 'set up this box' && answer "" "lab password" "lab password" && see 'Gateway' && screen send-keys Escape && see 'Enter menu' && answer "" &&
    see 'Log out' && screen send-keys U n && see 'Add a user' && answer anna "" "her password" "her password" && see 'Add an SSH key' &&
    screen send-keys k && answer "$(cat "$WORK/anna.pub")" && see anna@laptop && is_audited 'admin.* change user .*anna: viewer, 1 SSH' || return 1
  open_console ssh -t lab1 easel box console
  see 'log in' && answer "" anna "lab password" && see 'is wrong' && answer "her password" && see 'waiting 2 seconds' && see 'needs an administrator' &&
    screen send-keys s && see "Clusters" && see 'anna \(viewer\)' && on lab1 'pgrep -u nobody -f "box site --user anna"' || return 1
  # Her key opens the console or the site's API, and nothing else.
  printf '#!/bin/sh\nexec /usr/bin/ssh -F /dev/null -o UserKnownHostsFile=%q -o IdentitiesOnly=yes -i %q "$@"\n' "$LAB_KNOWN_HOSTS" "$WORK/anna" >"$WORK/bin/ssh"
  local box=(at_home root "$EASEL" --site "ssh://root@$(lab_address lab1)")
  "${box[@]}" get clusters && refused operator "${box[@]}" backup cluster "$CLUSTER" --yes && is_audited 'anna.* refuse' || return 1
  open_console ssh -t "root@$(lab_address lab1)" id
  see 'anna \(viewer\)'
}

begin_scenario
trap 'screen kill-server 2>/dev/null; finish' EXIT
phase "the package sets up the socket" installed
phase "the administrator creates a cluster" created
phase "a user without a role gets nothing" strangers_are_turned_away
phase "the viewer sees, and changes nothing" viewer_looks
phase "the operator keeps it running" operator_works
phase "the administrator holds the keys" administrator_holds_the_keys
phase "personal kubeconfigs have the role's rights" personal_kubeconfigs
phase "a console survives a lost link" console_survives_the_link
phase "a role ends in an open console" roles_end_at_once
phase "a box has named users" box_has_users
end_scenario
