# mirror.sh: what the Internet is to the lab: an address inside its namespace with the projects' files and a registry; sourced.
# shellcheck shell=bash

mirror_up() {
  local key=$LAB_STATE/token.key certificate=$LAB_STATE/token.crt
  recorded_process "$LAB_STATE/mirror.pid" >/dev/null && recorded_process "$LAB_STATE/registry.pid" >/dev/null && return
  mirror_down
  [[ -f $certificate ]] || openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -days 3650 -keyout "$key" -out "$certificate" 2>/dev/null
  cat >"$LAB_STATE/registry.yml" <<END
version: 0.1
log: {level: error, accesslog: {disabled: true}}
storage: {filesystem: {rootdirectory: $LAB_MIRROR/registry}, maintenance: {readonly: {enabled: true}}}
http: {addr: ":5000"}
auth: {token: {realm: "http://$LAB_INTERNET/token", service: lab, issuer: lab, rootcertbundle: $certificate}}
END
  {
    printf 'mirrors:\n  dl.k8s.io: [http://%s/dl.k8s.io]\n  github.com: [http://%s/github.com]\n' "$LAB_INTERNET" "$LAB_INTERNET"
    printf '  get.helm.sh: [http://%s/get.helm.sh]\n' "$LAB_INTERNET"
    printf '  ghcr.io: [http://%s:5000]\n' "$LAB_INTERNET"
    printf '  registry.k8s.io: [http://%s:5000]\ntools:\n' "$LAB_INTERNET"
    sed 's/ /: v/; s/^/  /' "$LAB_MIRROR/tools"
  } >"$LAB_STATE/sources.yaml"
  # not through a function: a background function is a subshell, and the record would be of that
  ip netns exec "$LAB_NETNS" python3 "$LAB_DIR/mirror.py" "$LAB_MIRROR/files" "$key" "$certificate" </dev/null >>"$LAB_STATE/mirror.log" 2>&1 7>&- &
  record_process $! "$LAB_STATE/mirror.pid"
  ip netns exec "$LAB_NETNS" "$LAB_MIRROR/bin/docker-registry" serve "$LAB_STATE/registry.yml" </dev/null >>"$LAB_STATE/mirror.log" 2>&1 7>&- &
  record_process $! "$LAB_STATE/registry.pid"
  internet_on
}
mirror_down() { end_recorded "$LAB_STATE/mirror.pid" KILL || true; end_recorded "$LAB_STATE/registry.pid" KILL || true; }

# With the address away, the lab is a site without a network: a connect fails.
internet_on() { ip -n "$LAB_NETNS" address replace "$LAB_INTERNET/32" dev lo; }
internet_off() { ip -n "$LAB_NETNS" address del "$LAB_INTERNET/32" dev lo; }
