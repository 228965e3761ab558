#!/bin/bash
# One control plane and the worker lab4, with some settings, in a site that got its content by stick. The hosts were added as root, with
# sudo, and with a sudo password, and `/usr` of lab3 is read-only.
# state: hosts
# deadline: 15
. "$STEPS/settings.sh"

build() {
  route_refuses
  LC_ALL=C exits 1 timeout 2 bash -c "exec 3<>/dev/tcp/$(lab_address lab1)/22" | grep -E "No route to host|Network is unreachable"

  easel site init --name lab
  keep_engine
  install -D -m 0644 /dev/stdin "$(host_root lab3)/etc/systemd/system/lab-boot.service.d/usr.conf" <<<$'[Service]\nExecStartPost=mount --bind -o ro /usr /usr'
  # kube-proxy mounts /lib/modules, which a real host has and containerd could not create there.
  on lab3 'mkdir -p /lib/modules && mount --bind -o ro /usr /usr && test ! -w /usr/local'
  not easel host add lab1 --address "$(lab_address lab1)" --user root --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" \
    --host-key SHA256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA --yes
  add_hosts

  easel site set --downloads forbid
  not easel create cluster "$CLUSTER" --control-plane 1 --version "$FIRST" --yes 2>&1 | has "downloads are forbidden"
  easel content pull "$FIRST" --image "$BUSYBOX" --to "$WORK/stick"
  internet_cut
  easel content add "$WORK/stick"
  rm -r "$WORK/stick"

  back_up_site empty
  easel create cluster "$CLUSTER" --control-plane 1 --workers 1 --worker-hosts lab4 --version "$FIRST" \
    --image "$BUSYBOX" --kubelet-arg max-pods=77 --api-server-arg event-ttl=2h --cert-san api.plant.example --yes --wait
  members_are 1 1 "$FIRST"
  pod_runs "$FIRST"
  settings_hold
  write_data before
}
resume() {
  internet_off
  cluster_resumed
}

# The hosts' resolv.conf is empty.
settings_hold() { service_resolves lab4 && max_pods_are lab4 77 && api_servers_have --event-ttl=2h api.plant.example; }
# The stick for an upgrade has the difference and no more: one image more than kubeadm lists, etcd's release in between.
difference_carried() {
  easel content wanted --version "$SECOND" >"$WORK/wanted.json" && internet_on &&
    easel content pull --for "$WORK/wanted.json" --to "$WORK/stick" && internet_off &&
    equal "the number of images on the stick" "$(find "$WORK/stick/images" -name '*.tar' | wc -l)" \
      "$(($(comm -13 <(images_of "$FIRST" | sort) <(images_of "$SECOND" | sort) | wc -l) + 1))" && easel content add "$WORK/stick"
}
