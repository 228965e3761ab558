#!/bin/bash
# The pack for logs starts its server on a volume of the profile edge. The server takes a line, and still has it after a restart.
# state: hosts
# deadline: 15
# needs: PROGRAMS/edge/victoria-logs MIRROR/traefik.github.io MIRROR/victoriametrics.github.io
# files: Tests/Lab/build-edge.sh
# real: the projects' charts; VictoriaLogs 1.26, built from source
# stand-ins: the images around the programs; kubectl for the collector Vector, which is turned off
. "$STEPS/edge.sh"

SERVER=/api/v1/namespaces/logs/pods/victoria-logs-0:9428/proxy
LINE='the till is open'
has_line() { equal "the stored line" "$(kubectl get --raw "$SERVER/select/logsql/query?query=till" | jq -r ._msg)" "$LINE"; }

edge_published "$LAB_INTERNET"
program_pushed victoriametrics/victoria-logs:v1.52.0 victoria-logs
sed -i "/^mirrors:/a\\  victoriametrics.github.io: [http://$LAB_INTERNET:8001/victoriametrics.github.io]" "$XDG_CONFIG_HOME/easel/sources.yaml"
new_hosts lab1
easel create profile logs --pack victoria-logs --to "$WORK/logs"
sed -i 's/^  enabled: true/  enabled: false/' "$WORK/logs/victoria-logs-values.yaml"
easel apply -f "$WORK/logs"
easel content pull "$FIRST" --profile edge --profile logs
easel create cluster "$CLUSTER" --control-plane 1 --profile edge --addon-profile logs --version "$FIRST" --yes --wait
save_kubeconfig

jq -nc --arg line "$LINE" '{_msg: $line}' | kubectl create --raw "$SERVER/insert/jsonline" -f -
eventually 30 "the line" has_line
kubectl -n logs delete pod victoria-logs-0
eventually 120 "the line after a restart" has_line
eventually 60 "the server's volume" says 'logs/server-volume-victoria-logs-0 .*skip' easel get volumes
