#!/bin/bash
# The Debian package on lab1, with a viewer, an operator and an administrator, and a cluster of one node on lab2.
# state: hosts
# deadline: 15
# files: packaging
# real: the package and its socket
. "$STEPS/roles.sh"

build() {
  cat "${EASEL}"_*.deb | on lab1 'cat >/tmp/easel.deb && dpkg -i /tmp/easel.deb && systemctl is-active easel.socket'
  for user in vera:viewer otto:operator; do
    on lab1 "useradd -m -s /bin/bash -G easel-${user#*:} ${user%:*} && cp -r /root/.ssh /home/${user%:*} && chown -R ${user%:*} /home/${user%:*}"
  done
  on lab1 'umask 077; cat >/root/.ssh/id_ed25519' <"$LAB_KEY"
  on lab1 'cat >/root/.ssh/known_hosts' <"$LAB_KNOWN_HOSTS"
  mkdir -p "$WORK"/home/{vera,otto,admin,root}
  use_ssh -F "$LAB_SSH_CONFIG"

  in_lab "$EASEL" content pull "$FIRST" --to "$WORK/content"
  tar -C "$WORK" -c content | on lab1 tar -C /var/tmp -x
  easel site init --content /var/tmp/content
  easel site set --downloads forbid
  for host in lab2 lab3; do easel host add $host --address "$(lab_address $host)" --yes --wait; done
  easel create cluster "$CLUSTER" --workers 0 --version "$FIRST" --yes --wait
}
resume() { cluster_resumed; }
