#!/bin/bash
# A cached build beside mkosi alone, staging beside systemd-sysupdate alone, and Easel's memory on an idle box. The box is emulated.
# LAB_RUNS=3.
# state: image
# deadline: 240
. "$STEPS/timing.sh"
runs=${LAB_RUNS:-3}

# With the configuration that the last build has left.
mkosi_alone() {
  bash "$FORGE_CACHE/tools.sh" run "$FORGE_CACHE"/tools-???????????? "$FORGE_CACHE/build" "$XDG_CONFIG_HOME/easel/appliance/shop-os" \
    mkosi --directory=/forge/config -f build
}

builds() {
  local run
  for ((run = 0; run < runs; run++)); do
    rm -rf "$WORK"/out-timed && timed build forge timed --no-installer && rm -rf "$WORK"/out-timed "$FORGE_CACHE"/build/output/* &&
      timed mkosi mkosi_alone && timed installer forge timed || return 1
  done
  compare "build without the installer" build "mkosi alone" mkosi 1.1
  compare "build with stick and ISO" installer "mkosi alone" mkosi none
}

installed() {
  printf '%s\n' "disk: auto" "password: $PASSWORD" "address: $(vm_address box1)/24" "site: true" >"$WORK/box.yaml"
  stick_of "$WORK/answers.img" "$WORK/box.yaml" && vm_create box1 && vm_start box1 "$WORK/out-1/shop-os-1.raw" "$WORK/answers.img" &&
    see box1 'Site +on this box' $((3 * BOOT_LIMIT))
}

# Proportional set size: the consoles and the engine share one program.
memory() {
  # shellcheck disable=SC2016 # expanded on the box
  on box1 'for pid in $(pgrep ^easel); do cat /proc/$pid/smaps_rollup; done' |
    awk '$1 == "Pss:" { pss += $2; count++ } $1 == "Rss:" { rss += $2 }
      END { printf "  %d processes: %.1f MiB proportional, %.1f MiB resident; goal 100\n", count, pss / 1024, rss / 1024; exit !count }'
}

# The names of its sources are those that the last staging has left.
sysupdate_alone() {
  on box1 bash -e <<'END'
. /usr/lib/easel/common.sh
disk=$(system_disk)
partitions "$disk" | while read -r _ number _ label; do [[ $label != easel_99 ]] || relabel "$disk" "$number" _empty; done
unshare --mount sh -ec 'mount --bind /var/tmp/root.raw /run/easel-box/update/*.root; mount --bind /var/tmp/verity.raw /run/easel-box/update/*.verity
  exec /usr/lib/systemd/systemd-sysupdate update 99'
END
}

staging() {
  local run
  define 99 "$FIRST" && forge 99 --no-installer && copy_image_files box1 99 boot.efi root.raw verity.raw || return 1
  for ((run = 0; run < runs; run++)); do
    timed stage on box1 '/usr/lib/easel/update stage 99 /var/tmp/{boot.efi,root.raw,verity.raw}' && timed sysupdate sysupdate_alone || return 1
  done
  compare staging stage "systemd-sysupdate alone" sysupdate 1.2
}

builds
installed
memory
staging
