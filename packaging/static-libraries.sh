#!/bin/bash
# static-libraries.sh MACHINE FOLDER: fills a folder with links to the archives of libraries.tsv. The linker searches it first, and so
# finds no shared libraries of these names.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/architectures.sh
root=$(root_of "$1") triplet=$1-linux-gnu

mkdir -p "$2"
awk -F '\t' '/^[a-z]/ && $2 != "-" && $3 != "-" { print $3 }' packaging/libraries.tsv | tr ' ' '\n' | while read -r name; do
  archive=$root/usr/lib/$triplet/$name
  [[ -e $archive ]] || archive=$(printf '%s\n' "$root/usr/lib/gcc/$triplet"/*/"$name" | sort -V | tail -1)
  [[ -e $archive ]] || { echo "static-libraries: $name is missing in $root/usr/lib: install its -dev package again" >&2; exit 1; }
  # A sysroot has another path while the compiler runs.
  ln -sfn ${root:+--relative} "$archive" "$2/$name"
done
