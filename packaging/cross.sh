#!/bin/bash
# cross.sh: builds both programs for the other architecture into bin/MACHINE/. It needs root and mmdebstrap.
#
# Swift's modules are read only by the compiler that wrote them, and Debian unstable has one release for both architectures. So its compiler
# runs in a root of its own, with the other architecture's runtime. The C libraries are those of Debian 12, as in a native build.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/architectures.sh
cache=$cross_cache machine=$other_machine arch=$(debian_architecture "$other_machine")
mirror=${EASEL_DEBIAN_MIRROR:-http://deb.debian.org/debian}
triplet=$machine-linux-gnu
libraries=(libc6-dev libgcc-12-dev libstdc++-12-dev zlib1g-dev libbz2-dev libncurses-dev libsqlite3-dev libyaml-dev libsodium-dev
  libssl-dev libarchive-dev libcurl4-openssl-dev)
# A mirror may be a snapshot. Its signatures are still verified.
bootstrap() { mmdebstrap --quiet --aptopt='Acquire::Check-Valid-Until "false"' "$@" "$mirror"; }

make_compiler() { bootstrap --variant=apt --include=swiftlang,swiftlang-dev,libc6-dev,libstdc++-15-dev,git,pkgconf sid "$1"; }

make_sysroot() {
  bootstrap --variant=extract --architectures="$arch" --include="$(IFS=,; echo "${libraries[*]}")" bookworm "$1"
}

make_runtime() {
  local file
  file=$(chroot "$cache/compiler" dpkg-query -W -f "swiftlang_\${Version}_$arch.deb" swiftlang)
  mkdir "$1"
  curl -fsS -o "$1/package" "$mirror/pool/main/s/swiftlang/$file"
  dpkg-deb --fsys-tarfile "$1/package" | tar -x -C "$1" --wildcards '*/lib/swift_static/*'
  rm "$1/package"
}

mkdir -p "$cache"
for part in compiler sysroot runtime; do
  [[ ! -d $cache/$part ]] || continue
  echo "cross: fetching the $part"
  rm -rf "${cache:?}/$part.new"
  "make_$part" "$cache/$part.new"
  mv "$cache/$part.new" "$cache/$part"
done

# Links to absolute paths would lead to the compiler's own libraries.
find "$cache/sysroot/usr/lib" -type l -lname '/*' | while read -r link; do
  ln -sfnr "$cache/sysroot$(readlink "$link")" "$link"
done
# As in the Makefile: the linker finds the archives first.
mkdir -p "$cache/sysroot/static"
for archive in "$cache/sysroot/usr/lib/$triplet"/lib{ncursesw,tinfo,sqlite3,yaml,sodium,crypto,ssl,archive,z,bz2}.a \
  "$cache/sysroot/usr/lib/gcc/$triplet/12/libstdc++.a"; do
  ln -sfnr "$archive" "$cache/sysroot/static/"
done
resources=/runtime/usr/libexec/swift/lib/swift_static
ln -sfn /usr/libexec/swift/lib/clang/17 "$cache$resources/clang"
ln -sfn "$resources" "$cache/sysroot/usr/lib/swift_static"
cat >"$cache/compiler/destination.json" <<END
{"version": 1, "target": "$machine-unknown-linux-gnu", "sdk": "/sysroot", "toolchain-bin-dir": "/usr/libexec/swift/bin",
 "extra-cc-flags": ["-fPIC"], "extra-cpp-flags": [],
 "extra-swiftc-flags": ["-sdk", "/sysroot", "-resource-dir", "$resources", "-use-ld=lld",
                        "-Xclang-linker", "-resource-dir", "-Xclang-linker", "$resources/clang"]}
END

# A copy with the times of the originals, so that only what has changed is compiled again.
source=$cache/compiler/source sources=$(packaging/hash-sources.sh)
rm -rf "$source" "bin/$machine/sources"
mkdir -p "$source" "$cache"/compiler/{sysroot,runtime} "bin/$machine"
cp -a Package.swift Sources Tests assets themes packaging "$source/"

in_compiler() {
  # shellcheck disable=SC2016 # expanded inside
  unshare --mount bash -c 'for part in sysroot runtime; do mount --bind "$0/$part" "$0/compiler/$part"; done
    mount -t proc proc "$0/compiler/proc" && exec env -i HOME=/root PATH=/usr/libexec/swift/bin:/usr/sbin:/usr/bin chroot "$0/compiler" "$@"' \
    "$cache" "$@"
}
in_compiler clang --target="$triplet" --sysroot=/sysroot -O2 -fPIC -c /source/packaging/newer-libc.c -o /newer-libc.o
for product in easel-agent easel; do
  in_compiler swift build -c release --package-path /source --scratch-path /build --destination /destination.json --product "$product" \
    --no-color-diagnostics -debug-info-format none --static-swift-stdlib \
    -Xlinker -L/sysroot/static -Xlinker /newer-libc.o -Xlinker --icf=safe -Xlinker --no-export-dynamic -Xlinker --strip-all
  install -m 0755 "$cache/compiler/build/$machine-unknown-linux-gnu/release/$product" "bin/$machine/$product"
done
packaging/cluster-agent.sh "$machine"
packaging/cluster-agent.sh "$own_machine"
echo "$sources" >"bin/$machine/sources"
