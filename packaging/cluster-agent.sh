#!/bin/bash
# cluster-agent.sh MACHINE: packs that architecture's `easel` with its libraries into cluster-agent.tar beside it. A site of the other
# architecture makes the image of a cluster's agent from that file.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/architectures.sh
machine=$1 programs=$(programs_of "$1") root=$(root_of "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export LC_ALL=C
unset TAR_OPTIONS
umask 022
libraries=()

add_needs_of() {
  local name
  for name in $(readelf -dW "$1" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p'); do add_library "$name"; done
}
add_library() {
  local copy=$work/lib/$machine-linux-gnu/$1 file=$root/lib/$machine-linux-gnu/$1
  [[ ! -e $copy ]] || return 0
  [[ -e $file ]] || file=$root/usr/lib/$machine-linux-gnu/$1
  install -D "$file" "$copy"
  libraries+=("$file")
  add_needs_of "$copy"
}

install -D "$programs/easel" "$work/usr/bin/easel"
add_needs_of "$programs/easel"
# The program loads it when it first needs it.
add_library libcurl.so.4
loader=$(readelf -lW "$programs/easel" | sed -n 's/.*interpreter: \(.*\)\]/\1/p')
install -D "$work/lib/$machine-linux-gnu/${loader##*/}" "$work$loader"
packaging/libraries.py "${libraries[@]}" >"$programs/cluster-agent.tar.libraries"
chmod -R u=rwX,go=rX,a-s "$work"
(cd "$work" && tar --format=ustar --sort=name --owner=0 --group=0 --numeric-owner --mtime=@0 -cf - -- *) >"$programs/cluster-agent.tar"
