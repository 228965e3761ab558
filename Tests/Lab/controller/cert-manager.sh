#!/bin/sh
# The program of the stand-in for cert-manager. Its first failure ends it, and the kubelet starts it again.
set -eu
bundle=$(base64 -w0 /tls.crt)
webhooks=validatingwebhookconfigurations,mutatingwebhookconfigurations
# Prints each object that lacks the certificate, with a patch.
unsigned() {
  add='{"op":"add","value":"'$bundle'","path":'
  # shellcheck disable=SC2016 # variables of the template
  kubectl get "$webhooks" -o go-template='{{range $o := .items}}{{if not (index .webhooks 0).clientConfig.caBundle}}{{.kind}}/{{.metadata.name}} [
    {{- range $i, $_ := .webhooks}}{{if $i}},{{end}}'"$add"'"/webhooks/{{$i}}/clientConfig/caBundle"}{{end}}]{{"\n"}}{{end}}{{end}}' >/webhooks
  [ -s /webhooks ] || return 0
  kubectl get crds -o go-template='{{range .items}}{{if .spec.conversion.webhook}}{{if not .spec.conversion.webhook.clientConfig.caBundle -}}
    crd/{{.metadata.name}} ['"$add"'"/spec/conversion/webhook/clientConfig/caBundle"}]{{"\n"}}{{end}}{{end}}{{end}}'
  cat /webhooks
}

while sleep 3; do
  observed=$(kubectl get "certificates,$webhooks" -A -o name) || continue
  [ "$observed" != "${previous:-}" ] || continue
  kubectl get certificates -A --no-headers -o custom-columns=:.metadata.namespace,:.spec.secretName | while read -r namespace name; do
    kubectl -n "$namespace" get secret "$name" || kubectl -n "$namespace" create secret tls "$name" --cert /tls.crt --key /tls.key
  done
  unsigned >/patches
  while read -r object patch; do kubectl patch "$object" --type json -p "$patch"; done </patches
  previous=$observed
done
