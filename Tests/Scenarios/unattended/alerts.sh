#!/bin/bash
# An alert reaches an Alertmanager that was down at first, and ends with the automatic repair. promtool accepts the metrics and the rules.
# state: unattended
# deadline: 15

# journal_has PATTERN
journal_has() { on lab1 journalctl -q -t easel | has "$1"; }

"$MONITORING/promtool" check rules "$LAB_CHECKOUT/assets/easel-rules.yaml"
"$MONITORING/promtool" test rules "$STEPS/rules-test.yaml"

end_server alertmanager
on lab2 systemctl stop kubelet
eventually 60 "the journal record" journal_has '\[KubeletStopped\]'
on lab1 systemctl restart easel-engine
serve_alertmanager
eventually 60 "the alert" is_firing KubeletStopped
alerts | jq -e '.[] | select(.annotations.command == "easel repair cluster edge") | {labels, annotations}'
easel metrics >"$WORK/metrics"
"$MONITORING/promtool" check metrics <"$WORK/metrics"
has 'cause="KubeletStopped"' <"$WORK/metrics"
on lab1 runuser -u nobody cat /srv/metrics/easel.prom | "$MONITORING/promtool" check metrics

eventually 300 "the repair" automatic repair-cluster
eventually 120 "the end of the alert" is_quiet
journal_has resolved:
easel audit list | has "automation.*repair"
