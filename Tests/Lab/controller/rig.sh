# rig.sh: what surrounds a cluster in controller mode: machine images, the controllers' images and files, DNS and the environment; sourced.
# shellcheck shell=bash

build_machine_images() {
  build_api_server
  ask_package_versions
  build_part base "$(part_key "$(base_key trixie)" cloud-init)" build-base.sh trixie "${LAB_BASE_PACKAGES[@]}" cloud-init
  build_part machine "$(part_key "$LAB_BASE" "$LAB_KUBERNETES" "$LAB_DIR/controller/build-machine.sh" "$LAB_DIR"/controller/machine/*)" controller/build-machine.sh \
    "$LAB_BASE" "$LAB_KUBERNETES"
  export LAB_MACHINE
}

# push IMAGE PROGRAM [NAME]: with what is in $WORK/image already.
push() {
  install -D "$2" "$WORK/image/${3:-manager}" &&
    in_lab python3 "$LAB_DIR/push-image.py" http://127.0.0.1:5001 "$1" "$WORK/image" "/${3:-manager}" && rm -r "$WORK/image"
}
# certificate FILE NAMES: self-signed, as FILE.crt and FILE.key.
certificate() { openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lab -addext "subjectAltName=$2" -out "$1.crt" -keyout "$1.key" 2>/dev/null; }

serve_controllers() {
  printf 'version: 0.1\nlog: {level: error}\nstorage: {filesystem: {rootdirectory: %s}}\nhttp: {addr: ":5001"}\n' "$WORK/registry" >"$WORK/registry.yml"
  serve registry "$LAB_MIRROR/bin/docker-registry" serve "$WORK/registry.yml"
  serve releases python3 "$LAB_DIR/controller/releases.py" "$PROGRAMS" "$ENVIRONMENT"
  eventually 30 "the registry's start" in_lab curl -sf http://127.0.0.1:5001/v2/
}
publish_controllers() {
  local name
  sed -i "s|^  github.com: \[\(.*\)\]|  github.com: [\1, http://$LAB_INTERNET:81]\n  api.github.com: [http://$LAB_INTERNET:81]\n  gcr.io: [http://$LAB_INTERNET:5001]|" \
    "$XDG_CONFIG_HOME/easel/sources.yaml"
  for name in cluster-api bootstrap-kubeadm control-plane-kubeadm "infrastructure-$ENVIRONMENT"; do
    push "lab/$name:1" "$PROGRAMS/$name/manager" || return 1
  done
  name=$(jq -r --arg minor "${THIRD%.*}." '.autoscalers[] | select(startswith($minor))' "$LAB_CHECKOUT/assets/kubernetes-versions.json")
  push "autoscaling/cluster-autoscaler:$name" "$PROGRAMS/cluster-autoscaler/manager" cluster-autoscaler || return 1
  mkdir -p "$WORK/image/bin"
  cp "$KUBECTL" /bin/{sh,sleep,base64,cat} "$WORK/image/bin/"
  { ldd "$WORK"/image/bin/* 2>/dev/null || true; } | grep -oE '\s/lib\S+' | sort -u | xargs cp -L --parents -t "$WORK/image"
  certificate "$WORK/image/tls" "$(sed -n 's/^  - \(.*\.svc\)$/DNS:\1/p' "$PROGRAMS"/*/components.yaml | paste -sd,)"
  push lab/cert-manager:1 "$LAB_DIR/controller/cert-manager.sh"
}

start_network() {
  local number
  for number in {22..29}; do ip -n "$LAB_NETNS" route replace "10.244.$number.0/24" via "10.79.0.$number"; done
  touch "$WORK/dns-records"
  printf '. {\n bind %s\n hosts %s {\n ttl 10\n reload 1s\n fallthrough\n }\n}\n' "$LAB_GATEWAY" "$WORK/dns-records" >"$WORK/Corefile"
  serve dns "$LAB_MIRROR/bin/coredns" -conf "$WORK/Corefile"
  mkdir -p "/etc/netns/$LAB_NETNS"
  echo "nameserver $LAB_GATEWAY" | tee "/etc/netns/$LAB_NETNS/resolv.conf" >"$(host_root lab1)/etc/resolv.conf"
}

start_maas() {
  serve maas python3 "$LAB_DIR/controller/maas.py" "$WORK/dns-records"
  eventually 30 "the start of MAAS" in_lab curl -s "http://$LAB_GATEWAY:5240"
}
add_maas() {
  printf 'MAAS_ENDPOINT: http://%s:5240/MAAS\nMAAS_API_KEY: consumer:token:right\n' "$LAB_GATEWAY" |
    easel account add lab --environment maas --from-file - --yes
}

start_vsphere() {
  [[ -e $WORK/vcenter.crt ]] || certificate "$WORK/vcenter" "IP:$LAB_GATEWAY"
  serve vcsim "$PROGRAMS/vcsim/manager" -l 0.0.0.0:443 -autostart=false -tlscert "$WORK/vcenter.crt" -tlskey "$WORK/vcenter.key"
  eventually 30 "the start of vCenter" in_lab curl -sk "https://$LAB_GATEWAY/about" || return 1
  rm -f "$WORK/vsphere.log"
  serve vsphere python3 "$LAB_DIR/controller/vsphere.py" "$WORK/vcenter.crt"
  eventually 30 "the templates" grep ready "$WORK/vsphere.log"
}
add_vsphere() {
  local chart=$PROGRAMS/cloud-provider-vsphere/chart.tgz
  push "cloud-pv-vsphere/cloud-provider-vsphere:$("$LAB_TOOLS/helm" show values "$chart" --jsonpath '{.daemonset.tag}')" \
    "$PROGRAMS/cloud-provider-vsphere/manager" && printf 'username: easel@vsphere.local\npassword: right\n' |
    easel account add lab --environment vsphere --set "server=$LAB_GATEWAY" --set-file "ca=$WORK/vcenter.crt" --from-file - --yes
}

# add_profile lab|plain VERSION: only the first has the application. The lab's pod network stands in for Calico.
add_profile() {
  local folder=$WORK/profile
  mkdir -p "$folder"
  cp "$LAB_DIR/pod-network.yaml" "$LAB_DIR/controller/web.yaml" "$folder/"
  cat >"$folder/profile.yaml" <<END
apiVersion: easel.internal/v1
kind: Profile
metadata: {name: $1}
spec:
  version: $2.0.0
  layers:
    - {name: debian, kind: os, version: $2, machineImages: {$ENVIRONMENT: "kube-{version}"}}
    - {name: kubernetes, kind: kubernetes, version: v1.33-v1.36}
    - {name: pods, kind: network, version: 1.0.0, namespace: kube-system, manifests: [pod-network.yaml]}
    - {name: cloud-provider-vsphere, kind: network, version: 1.0.0, namespace: kube-system, chart: chart.tgz, values: values.yaml}
    - {name: web, kind: addon, version: 1.0.0, manifests: [web.yaml]}
END
  if [[ $ENVIRONMENT == vsphere ]]; then
    cp "$PROGRAMS/cloud-provider-vsphere/chart.tgz" "$folder/"
    sed -n '/^values:/,/^[a-z]/s/^  //p' "$LAB_CHECKOUT/assets/packs/cloud-provider-vsphere.yaml" >"$folder/values.yaml"
  else
    sed -i /cloud-provider-vsphere/d "$folder/profile.yaml"
  fi
  [[ $1 == lab ]] || sed -i /web.yaml/d "$folder/profile.yaml"
  easel apply -f "$folder" --yes
}
