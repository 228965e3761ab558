# volumes.sh: volumes on the nodes, their workloads and their backups; sourced.
# shellcheck shell=bash disable=SC2034 # the scenarios use the variables
VOLUMES=/srv/volumes
TARGET=$WORK/target
RESTIC=$WORK/restic

# local_volume NAME NODE [ANNOTATIONS] [FOLDER]: a volume that was made by hand, with its claim in the namespace shop.
local_volume() {
  local folder=$VOLUMES/${4:-$1}
  on "$2" "mkdir -p $folder" && kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1}
spec:
  capacity: {storage: 5Gi}
  accessModes: [ReadWriteOnce]
  local: {path: $folder}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$2]}]}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $1, namespace: shop, annotations: {${3:-}}}
spec: {accessModes: [ReadWriteOnce], volumeName: $1, storageClassName: "", resources: {requests: {storage: 5Gi}}}
END
}
# workload NAME SCRIPT: it has the claim of that name at /data.
workload() {
  kubectl apply -f - <<END && kubectl -n shop rollout status "deployment/$1" --timeout 3m
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1, namespace: shop}
spec:
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      containers:
        - {name: main, image: "$BUSYBOX", command: [sh, -c, 'trap exit TERM; $2'], volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, persistentVolumeClaim: {claimName: $1}}]
END
}
# inside NAME SCRIPT
inside() { kubectl -n shop exec "deployment/$1" -- sh -c "$2"; }
pod_of() { kubectl -n shop get pods -l "app=$1" --field-selector status.phase=Running -o 'jsonpath={.items[*].metadata.name}'; }
runs_on() { equal "the node of $1" "$(kubectl -n shop get pod "$(pod_of "$1")" -o 'jsonpath={.spec.nodeName}')" "$2" && inside "$1" true; }
is_writing() {
  local before
  before=$(inside ledger 'wc -l </data/rows') && sleep 1 && (($(inside ledger 'wc -l </data/rows') > before))
}

# Files of each kind that a copy can get wrong.
fill_with_odd_files() {
  on "$1" "cd $VOLUMES/files && mkdir -p 'a folder/empty' && echo secret >private && chown 999:998 private . && chmod 640 private && chmod 2750 . &&
    ln private hard && ln -s private link && ln -s /nowhere dangling && truncate -s 1G sparse && echo end >>sparse && mkfifo pipe &&
    head -c 3M /dev/urandom >\$(printf 'not\\377utf8') && echo x >.hidden && echo x >setuid && chmod 4755 setuid && echo y >./-rf"
}
# listing HOST NAME: all about a volume's files that a restore must keep.
listing() {
  on "$1" "cd $VOLUMES/$2 && find . -printf '%p %y %m %U:%G %l\\n' -type f -printf '%p %s %n %T@\\n' | LC_ALL=C sort &&
    find . -type f -size -100M -exec sha256sum {} + | LC_ALL=C sort && test \$(du -sm . | cut -f1) -lt 100"
}
files_are_as_before() { listing "$1" files >"$WORK/files-now" && diff -a "$WORK/files-before" "$WORK/files-now"; }

# copies_go_to TARGET...: the first call keeps the recovery key in $WORK/recovery-key.
copies_go_to() {
  local output
  output=$(easel site set "${@/#/--backup-to=}" 2>&1) || fail "$output" || return 1
  [[ -s $WORK/recovery-key ]] || grep -oE '([0-9A-Z]{4}-){7}[0-9A-Z]{4}' <<<"$output" >"$WORK/recovery-key"
}
# volume_backup CLAIM JQ: a field of its newest backup.
volume_backup() {
  easel get volumebackups -o json | jq -r --arg claim "shop/$1" "[.items[] | select(.spec.claim == \$claim)] | max_by(.spec.takenAt) | $2"
}
volume_is_listed() { easel get volumes | grep -E "^$CLUSTER/shop/$1 +$2 +[0-9]"; }
# restic_continues HOST: after a SIGSTOP, with which sudo has stopped too.
restic_continues() { on "$1" 'pkill -CONT -f "^(restic|sudo .*easel-agent volumes)"'; }
# backup_ends_as PHASE: `engine --until-idle` alone is no wait, as it exits while another engine leads.
backup_ends_as() {
  easel engine --until-idle && eventually 240 "the end of $OPERATION" not open_operation &&
    equal "the backup" "$(operation_phase "$OPERATION")" "$1"
}
# backup_fails PATTERN: it ends, so that the cluster takes the next operation.
backup_fails() { exits 1 easel backup cluster "$CLUSTER" --wait | has "$1" && not open_operation; }

# restic_alone FOLDER ARGUMENT...: with the commands of the manual, and nothing of the site but its recovery key.
restic_alone() {
  [[ -x $RESTIC ]] || bzip2 -dc "$LAB_MIRROR"/files/github.com/restic/restic/releases/download/*/restic_*.bz2 | install /dev/stdin "$RESTIC"
  (
    RECOVERY_KEY=$(<"$WORK/recovery-key")
    RESTIC_REPOSITORY=$(echo "$1"/easel-*-volumes/"$CLUSTER".*)
    export RECOVERY_KEY RESTIC_REPOSITORY
    eval "$(sed -n '/^bytes()/,/^export RESTIC_PASSWORD/p' "$LAB_CHECKOUT/docs/reference/volumes.md")"
    "$RESTIC" --no-cache "${@:2}"
  )
}
