# edge.sh: the profile edge with its projects' programs, and a shop that runs on it; sourced.
# shellcheck shell=bash
# shellcheck source=volumes.sh
. "$STEPS/volumes.sh"
POSTGRES=docker.io/library/postgres:17
EDGE_BUSYBOX=docker.io/library/busybox:1.37.0

# edge_published ADDRESS: the projects' files and images are served there, and this machine's sources.yaml names them.
edge_published() {
  local host
  build_part edge "$(part_key edge "$LAB_DIR/build-edge.sh")" build-edge.sh
  printf 'version: 0.1\nlog: {level: error}\nstorage: {filesystem: {rootdirectory: %s}}\nhttp: {addr: ":5001"}\n' "$WORK/images" >"$WORK/images.yml"
  serve images "$LAB_MIRROR/bin/docker-registry" serve "$WORK/images.yml"
  serve projects python3 -m http.server --directory "$MIRROR" 8001
  eventually 20 "the registry's start" in_lab curl -sf "http://$1:5001/v2/"
  pushed library/busybox:1.37.0 "$LAB_EDGE/busybox" sh
  pushed library/postgres:17 "$LAB_EDGE/postgres" postgres
  pushed library/traefik:v3.7.11 "$LAB_EDGE/traefik" traefik
  program_pushed rancher/local-path-provisioner:v0.0.37 local-path-provisioner
  program_pushed metrics-server/metrics-server:v0.8.1 metrics-server
  program_pushed metallb/controller:v0.16.1 controller
  program_pushed metallb/speaker:v0.16.1 speaker
  {
    echo mirrors:
    for host in raw.githubusercontent.com traefik.github.io kubernetes-sigs.github.io; do echo "  $host: [http://$1:8001/$host]"; done
    for host in docker.io quay.io; do echo "  $host: [http://$1:5001]"; done
    sed "1d; /^  registry.k8s.io:/s|]|, http://$1:5001]|" "$LAB_SOURCES"
  } >"$XDG_CONFIG_HOME/easel/sources.yaml"
}
pushed() { in_lab python3 "$LAB_DIR/push-image.py" http://127.0.0.1:5001 "$@"; }
program_pushed() { install -D "$PROGRAMS/edge/$2" "$WORK/root/usr/bin/$2" && pushed "$1" "$WORK/root" "$2" && rm -r "$WORK/root"; }
edge_withdrawn() { end_server images && end_server projects && rm -r "$WORK/images"; }

# new_hosts HOST...
new_hosts() {
  local host key
  for host in "$@"; do
    key=LAB_HOST_KEY_$host
    easel host add "$host" --address "$(lab_address "$host")" --user root --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" --host-key "${!key}" --yes --wait || return 1
  done
}

# shop_deployed: a page and a database, each with a claim that names no class. The database gets a row ten times a second.
shop_deployed() {
  kubectl create namespace shop && kubectl -n shop apply -f - <<END
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      securityContext: {runAsUser: 999, runAsGroup: 999}
      containers:
        - name: postgres
          image: $POSTGRES
          env: [{name: PGDATA, value: /data/pg}]
          command: [sh, -c, 'test -f /data/pg/PG_VERSION || initdb --no-locale --data-checksums; exec postgres']
          readinessProbe: {exec: {command: [psql, -c, "create table if not exists sales (id serial)"]}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: data, mountPath: /data}]
        - name: till
          image: $POSTGRES
          command: [sh, -c, 'trap exit TERM; while sleep 0.1; do psql -qh 127.0.0.1 -c "insert into sales default values"; done']
  volumeClaimTemplates:
    - metadata: {name: data, annotations: {easel.dev/backup: stopped}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: page}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: page}
spec:
  selector: {matchLabels: {app: page}}
  template:
    metadata: {labels: {app: page}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: main, image: "$EDGE_BUSYBOX", command: [httpd, -f, -h, /data], volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: page}}]
---
apiVersion: v1
kind: Service
metadata: {name: page}
spec: {selector: {app: page}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: page}
spec:
  rules: [{host: shop.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: page, port: {number: 80}}}}]}}]
END
}
shop_opened() {
  kubectl -n shop rollout status deployment/page --timeout 4m && inside page 'echo Open today >/data/index.html' &&
    eventually 180 "the first rows" sells
}
# page_is_at ADDRESS: from outside the cluster.
page_is_at() { equal "the page at $1" "$(in_lab curl -s --max-time 3 -H 'Host: shop.example' "http://$1/")" "Open today"; }
sql() { kubectl -n shop exec db-0 -c postgres -- psql -Atc "$1"; }
sells() {
  local before
  before=$(sql 'select count(*) from sales') && sleep 1 && (($(sql 'select count(*) from sales') > before))
}
remember_sales() { sql 'select max(id), count(*) from sales' >"$WORK/sales"; }
sales_are_kept() {
  equal "the rows from before the backup" "$(sql "select max(id), count(*) from sales where id <= $(cut -d'|' -f1 "$WORK/sales")")" "$(<"$WORK/sales")"
}

# shop_survives_loss_of HOST...: only the recovery key, the target and the stick with the content remain. lab4 is new.
shop_survives_loss_of() {
  remember_sales
  easel backup cluster "$CLUSTER" --wait | has 'the site is copied'
  equal "how the database was copied" "$(volume_backup data-db-0 .spec.mode)" stopped
  eventually 120 "the database's start" sells

  power_cut "$@"
  without_engine
  rm -rf "$WORK/site"
  easel site restore "$(newest_copy)" --passphrase-file "$WORK/recovery-key"
  keep_engine
  easel content add "$WORK/stick"
  new_hosts lab4
  diagnosed HostDown
  easel restore cluster "$CLUSTER" --yes --wait
  save_kubeconfig
  eventually 300 "the database on the new host" sells
  sales_are_kept
  eventually 120 "the page on the new host" page_is_at "$(lab_address lab4)"
  eventually 240 "the check" easel check cluster "$CLUSTER"
}
newest_copy() { find "$TARGET" -maxdepth 1 -name '*.backup' | sort | tail -n 1; }
