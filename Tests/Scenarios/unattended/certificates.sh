#!/bin/bash
# Certificates that are about to expire raise an alert, and are renewed once the automation may.
# state: unattended
# deadline: 15

serves_for_months() {
  { in_lab openssl s_client -connect "$(lab_address "$1"):6443" </dev/null 2>/dev/null || true; } | openssl x509 -checkend $((300 * 86400))
}

easel site set --renew-certificates off
for host in lab1 lab2 lab3; do shorten_certificates $host 10m; done
eventually 120 "the alert" is_firing CertificatesExpiring
not serves_for_months lab3
easel site set --renew-certificates on
eventually 600 "the renewal" automatic renew-certificates
for host in lab1 lab2 lab3; do serves_for_months $host; done
is_whole 3 1
