#!/bin/bash
# A user without a role gets nothing, the viewer changes nothing, the operator keeps the cluster running, and only the administrator holds
# its keys. Personal kubeconfigs have the role's rights.
# state: roles
# deadline: 12

says "(op) has no role" as op easel --state /var/lib/easel get clusters
not as vera ls /var/lib/easel
says "^0 error .*(NoRole)" as op 'echo "1 GetSnapshot {}" | socat - UNIX-CONNECT:/run/easel.sock'

as vera easel get clusters
as vera easel describe cluster "$CLUSTER"
as vera easel diagnose "$CLUSTER"
as vera easel host logs lab2 kubelet >/dev/null
as vera easel logs "create-$CLUSTER-1" >/dev/null
as vera easel events >/dev/null
as vera easel audit verify
as vera easel scale cluster "$CLUSTER" --workers 1 --dry-run
needs_role operator as vera easel scale cluster "$CLUSTER" --workers 1 --yes
needs_role operator as vera easel host reboot lab3 --yes
needs_role administrator as vera easel kubeconfig "$CLUSTER"
needs_role administrator as vera easel host logs lab2 /var/log/dpkg.log
needs_role operator as vera SUDO_USER=admin USER=admin easel backup cluster "$CLUSTER" --yes
is_audited 'vera +refuse'

as otto easel host reboot lab3 --yes --wait
as otto easel scale cluster "$CLUSTER" --workers 1 --yes --wait
as otto easel backup cluster "$CLUSTER" --yes --wait
on lab3 systemctl stop kubelet
eventually 120 "a diagnosis" says "(repair cluster)" as vera easel diagnose "$CLUSTER"
as otto easel repair cluster "$CLUSTER" --yes --wait
needs_role administrator as otto easel kubeconfig "$CLUSTER"
needs_role administrator as otto easel delete cluster "$CLUSTER" --yes
needs_role administrator as otto easel host add lab4 --address "$(lab_address lab4)" --yes
needs_role administrator as otto easel host reset lab3 --yes
needs_role administrator as otto easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes
needs_role administrator as otto easel restore cluster "$CLUSTER" --yes
needs_role administrator as otto easel content trust allow example.invalid
needs_role administrator as otto easel site set --downloads allow
is_audited 'otto +host reboot'

save_kubeconfig
equal "the number of Ready nodes" "$(ready_nodes)" 2
is_audited 'admin.* read.kubeconfig'
at_home admin "$EASEL" --site ssh+sudo://admin@lab1 content trust allow example.invalid
is_audited 'admin.* allow.source'

kubectl_as() { at_home "$1" "$KUBECTL" --kubeconfig "$WORK/$1.kubeconfig" "${@:2}"; }
# rights USER: what the API server says to reading nodes, scaling, deleting and creating pods, and reading Secrets.
rights() {
  local question
  for question in "list nodes" "patch deployments --subresource=scale" "delete pods" "create pods" "get secrets"; do
    # shellcheck disable=SC2086 # several words
    kubectl_as "$1" auth can-i $question 2>/dev/null
  done | xargs
}
# The package recommends libcurl, and the lab's hosts cannot install it.
library=$(dpkg -L libcurl4 | grep 'libcurl\.so\.4$')
{ echo "$library"; ldd "$library" | awk '$3 ~ /^\// { print $3 }'; } | tar -chP -T - | on lab1 tar -xP --skip-old-files

as vera easel kubeconfig "$CLUSTER" --personal --ttl 15m >"$WORK/vera.kubeconfig"
at_home otto "$EASEL" --site ssh://otto@lab1 kubeconfig "$CLUSTER" --personal --exec >"$WORK/otto.kubeconfig"
easel kubeconfig "$CLUSTER" --personal >"$WORK/admin.kubeconfig"
rm -r "$WORK/home/otto/.cache/easel"
equal "the viewer's rights" "$(rights vera)" "yes no no no no"
equal "the operator's rights" "$(rights otto)" "yes yes yes no no"
equal "the administrator's rights" "$(rights admin)" "yes yes yes yes yes"
equal "the operator's name" "$(kubectl_as otto auth whoami -o 'jsonpath={.status.userInfo.username}')" easel:otto
equal "the operator's certificates" "$(is_audited 'otto +issue.certificate' | wc -l)" 2
not grep client-key "$WORK/otto.kubeconfig"
kubectl_as vera config set-credentials plain-ssh --exec-api-version client.authentication.k8s.io/v1 --exec-interactive-mode Never --exec-command ssh \
  --exec-arg otto@lab1 --exec-arg "easel kubeconfig $CLUSTER --personal --credential"
kubectl_as vera --user plain-ssh auth can-i delete pods
sed -n 's/.*client-certificate-data: //p' "$WORK/vera.kubeconfig" | base64 -d >"$WORK/vera.crt"
openssl x509 -in "$WORK/vera.crt" -noout -checkend 600
not openssl x509 -in "$WORK/vera.crt" -noout -checkend 960
