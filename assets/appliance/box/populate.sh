#!/bin/bash
# Runs at each boot, when /var and /etc have become writable. Adds what the packages of the image have in /var, and the identity of this box.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh

# A full disk must not stop the boot.
tar --extract --skip-old-files --file /usr/share/easel/var.tar --directory /var || true
/usr/lib/easel/etc-changes check || true

grep -qsE '^[0-9a-f]{32}$' /etc/machine-id || systemd-id128 new | save /etc/machine-id
[[ -s /etc/hostname ]] || echo "box-$(cut -c 1-6 /etc/machine-id)" | save /etc/hostname
if [[ ! -s /etc/ssh/ssh_host_ed25519_key.pub && -d $state ]]; then
  rm -f /etc/ssh/ssh_host_ed25519_key
  ssh-keygen -q -t ed25519 -N '' -C '' -f /etc/ssh/ssh_host_ed25519_key
  sync -f /var
fi

# identify FILE TEXT: for a package that the image has. The build has removed the file that its installation wrote.
identify() { [[ ! -d ${1%/*} || -s $1 ]] || echo "$2" | save "$1" || true; }
uuid=$(</proc/sys/kernel/random/uuid)
identify /etc/iscsi/initiatorname.iscsi "InitiatorName=iqn.1993-08.org.debian:01:${uuid//-/}"
identify /etc/nvme/hostnqn "nqn.2014-08.org.nvmexpress:uuid:$uuid"
identify /etc/nvme/hostid "$uuid"
