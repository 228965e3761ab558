#!/bin/bash
# compare-packages.sh [TARGET]: runs `make cross`, or that target, in two fresh clones of the last commit, and compares their packages.
# The clones differ in their paths, times, umasks, time zones and locales.
set -euo pipefail
cd "$(dirname "$0")/.."
target=${1:-cross}
work=$(mktemp -d -t easel-compare.XXXXXX)
first=$work/easel second=$work/another/longer-path

# build FOLDER UMASK ZONE LOCALE: writes the checksums of its packages to FOLDER.sums.
build() (
  umask "$2"
  export TZ=$3 LC_ALL=$4
  git -c advice.detachedHead=false clone --quiet . "$1"
  make -C "$1" "$target"
  cd "$1/bin"
  sha256sum easel_*.deb easel-*.tar.gz easel-*.spdx.json >"$1.sums"
)

echo "compare-packages: building $(git rev-parse --short HEAD) twice in $work"
build "$first" 022 UTC0 C
build "$second" 077 EAST-14 C.UTF-8
if ! diff "$first.sums" "$second.sums"; then
  diff --recursive --brief "$first/bin" "$second/bin" || true
  echo "compare-packages: the packages differ; both clones stay in $work" >&2
  exit 1
fi
cat "$first.sums"
rm -rf "$work"
echo "compare-packages: the packages are identical"
