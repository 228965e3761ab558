#!/bin/bash
# check.sh: in the tree of tools. Tests boot.efi, root.raw and verity.raw in /forge against the contract of docs/reference/appliance-image.md.
# Prints a line for each rule: "ok" or "failed", a tab, and the rule. Then "release", a tab, and each line of the image's os-release.
set -uo pipefail
root=/forge/root
rule() { if "${@:2}" >/dev/null 2>&1; then printf 'ok\t%s\n' "$1"; else printf 'failed\t%s\n' "$1"; fi; }
section() { python3 -c 'import pefile, sys
for section in pefile.PE("boot.efi", fast_load=True).sections:
    if section.Name.rstrip(b"\0").decode() == sys.argv[1]:
        print(section.get_data(length=section.Misc_VirtualSize).rstrip(b"\0").decode())' "$1" 2>/dev/null; }
field() { sed -n "s/^$1=//p" <<<"$release" | tr -d '"'; }
fits() { (($(stat -L -c %s "$1") <= $2 << 20)); }
# Links are resolved inside the image.
has() { chroot "$root" test -e "$1"; }
is_enabled() { [[ $(systemctl --root="$root" is-enabled "$1") == enabled ]]; }
has_version() { [[ $(chroot "$root" "$@") == *"$(field EASEL_KUBERNETES)" ]]; }
has_no_identity() { ! grep -qsE '^[0-9a-f]{32}$' "$root/etc/machine-id" && ! compgen -G "$root/etc/ssh/ssh_host_*"; }

release=$(section .osrel)
hash=$(section .cmdline | grep -oE 'roothash=[0-9a-f]{64}' | cut -d= -f2)
rule "boot.efi is a unified kernel image with roothash= on its command line" test -n "$hash"
rule "its os-release has EASEL_CONTRACT=1" test "$(field EASEL_CONTRACT)" = 1
rule "its os-release has IMAGE_ID, a whole number as IMAGE_VERSION, and EASEL_KUBERNETES" \
  grep -qxE '[a-z0-9-]+ [1-9][0-9]{0,8} v1\.[0-9]+\.[0-9]+' <<<"$(field IMAGE_ID) $(field IMAGE_VERSION) $(field EASEL_KUBERNETES)"
rule "its os-release has EASEL_HEALTH_TIMEOUT" grep -qxE '[0-9]+' <<<"$(field EASEL_HEALTH_TIMEOUT)"
rule "root.raw and verity.raw match that root hash" veritysetup verify root.raw verity.raw "$hash"
rule "root.raw fits a slot of 4 GiB" fits root.raw 4096
rule "verity.raw fits a slot of 64 MiB" fits verity.raw 64
rule "boot.efi is at most 300 MiB" fits boot.efi 300
rule "root.raw is an EROFS file system" fsck.erofs --extract="$root" root.raw
rule "the root has the same os-release" test "$(grep -E '^(IMAGE|EASEL)_' "$root/usr/lib/os-release")" = "$(grep -E '^(IMAGE|EASEL)_' <<<"$release")"
rule "boot.efi is signed by /usr/share/easel/secure-boot.crt" sbverify --cert "$root/usr/share/easel/secure-boot.crt" boot.efi
for path in /usr/bin/{easel,kubectl,crictl,etcdctl,containerd,ctr,sbverify} /usr/sbin/{runc,iptables,conntrack,sshd} \
  /usr/lib/easel/{easel-agent,open-data,update,health,factory-reset,join} /usr/lib/systemd/systemd-sysupdate; do
  rule "$path exists" has "$path"
done
rule "/usr/lib/modules/VERSION/config exists, for kubeadm" compgen -G "$root/usr/lib/modules/*/config"
rule "/usr/bin/kubelet has the version of EASEL_KUBERNETES" has_version /usr/bin/kubelet --version
rule "/usr/bin/kubeadm has the version of EASEL_KUBERNETES" has_version /usr/bin/kubeadm version -o short
for unit in easel-agent easel-health containerd ssh; do rule "$unit.service is enabled" is_enabled "$unit.service"; done
rule "the root has no machine ID and no SSH host key" has_no_identity
while read -r line; do printf 'release\t%s\n' "$line"; done <<<"$release"
rm -rf "$root"
