#!/bin/bash
# mkosi runs this in the image, after it has installed the packages and copied the files.
set -euo pipefail
cat /usr/share/easel/os-release >>/usr/lib/os-release
rm /usr/share/easel/os-release
# kubeadm reads the kernel's configuration, and /boot is not part of the root.
for file in /boot/config-*; do cp "$file" "/usr/lib/modules/${file#/boot/config-}/config"; done
# Each box creates its own.
rm -f /etc/ssh/ssh_host_* /etc/iscsi/initiatorname.iscsi /etc/nvme/{hostnqn,hostid}
# /var is not part of the root. Each boot adds what is missing of it, except logs and the state of this installation.
(cd /var && find . -mindepth 1 -regextype egrep -regex '\./(tmp|cache/(apt|debconf|ldconfig)|lib/(apt|dbus|dpkg|systemd|ucf))' -prune \
  -o -path './log/*' ! -type d -o -print0 | tar --create --file /usr/share/easel/var.tar --no-recursion --null --files-from -)
while read -r _ keymap _; do loadkeys --quiet --unicode --mktable "$keymap" >/dev/null; done </usr/share/easel/keyboards
ln -sfn ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
ln -sfn ../lib/easel/easel-agent /usr/bin/easel-agent
printf '127.0.0.1 localhost\n::1 localhost\n' >/etc/hosts
# No password, but not locked either: sshd refuses the keys of a locked account.
usermod --password '*' root
# No login prompt; easel-health counts the boots; an image is never changed in place.
systemctl mask getty@.service serial-getty@.service autovt@.service console-getty.service debug-shell.service ctrl-alt-del.target \
  systemd-bless-boot.service systemd-boot-update.service systemd-boot-random-seed.service systemd-repart.service \
  systemd-sysupdate.timer systemd-sysupdate-reboot.timer systemd-firstboot.service ldconfig.service systemd-hwdb-update.service \
  systemd-sysusers.service systemd-journal-catalog-update.service systemd-update-done.service systemd-networkd-wait-online.service \
  systemd-tpm2-setup-early.service systemd-tpm2-setup.service systemd-remount-fs.service \
  systemd-pcrphase.service systemd-pcrphase-sysinit.service systemd-pcrmachine.service

# The initrd: /init with the programs that it calls. mkosi adds the drivers. Its own would start a second systemd at each boot.
initrd=$(mktemp -d)
mkdir -p "$initrd"/{dev,proc,sys,run,sysroot,usr/{bin,sbin,lib,lib64}} "$ARTIFACTDIR/io.mkosi.initrd"
ln -s usr/{bin,sbin,lib,lib64} "$initrd/"
mv /usr/lib/easel/initrd "$initrd/init"
programs=(/usr/bin/{sh,cat,find,ln,mkdir,mount,umount,sed,sleep,sort,tail} /usr/sbin/{blkid,chroot,losetup,modprobe,switch_root,veritysetup})
{ printf '%s\n' "${programs[@]}"; ldd "${programs[@]}" | grep -oE '/lib(64)?/\S+ ' | sed 's,^,/usr,'; } | sort -u |
  xargs cp --dereference --parents --target-directory "$initrd"
(cd "$initrd" && find . | sort | cpio --quiet --create --format newc --owner 0:0 | zstd -9 >"$ARTIFACTDIR/io.mkosi.initrd/easel.cpio.zst")
rm -r "$initrd"
