# secrets.sh: what the tests of encryption and of containerd's versions share; sourced.
# shellcheck shell=bash

use_containerd_2() { sed -i "s/^  containerd: .*/  containerd: $(<"$LAB_MIRROR/containerd-2")/" "$XDG_CONFIG_HOME/easel/sources.yaml"; }
runtimes() { kubectl get nodes -o 'jsonpath={range .items[*]}{.status.nodeInfo.containerRuntimeVersion}{"\n"}{end}' | sort -u; }
runs_containerd_2() { [[ $(runtimes) == "containerd://$(cut -c2- "$LAB_MIRROR/containerd-2")"* && $(runtimes | wc -l) == 1 ]]; }

make_secret() { kubectl create secret generic "$1" --from-literal=word=open-sesame; }
secret_is_readable() { equal "the Secret $1" "$(kubectl get secret "$1" -o 'jsonpath={.data.word}' | base64 -d)" open-sesame; }
# stored_as HOST NAME: how the host's etcd has a Secret.
stored_as() {
  case $(etcd_on "$1" get --print-value-only "/registry/secrets/default/$2" | tr -cd '[:print:]') in
    *open-sesame*) echo plain ;;
    k8s:enc:secretbox:*) echo encrypted ;;
  esac
}
