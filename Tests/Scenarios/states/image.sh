#!/bin/bash
# A built and verified image, with its installer and a disk image.
# state: no-boxes
# deadline: 60

build() {
  define 1 "$FIRST"
  install -D -m 644 /dev/stdin "$WORK/shop-os/files/etc/shop.conf" <<<first
  forge 1 --disk
  grep -q '^linux-image-amd64 ' "$WORK/out-1/shop-os-1.packages.txt"
  "$EASEL" content verify "$WORK/out-1" --key "$XDG_CONFIG_HOME/easel/appliance/shop-os/content.key.pub"
  env --chdir "$WORK/out-1" sha256sum --check shop-os-1.sha256
  "$EASEL" appliance check "$WORK/out-1" --cache "$FORGE_CACHE"
}
