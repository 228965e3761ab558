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
security_mirror=${EASEL_DEBIAN_SECURITY_MIRROR:-http://deb.debian.org/debian-security}
triplet=$machine-linux-gnu
libraries=$(awk -F '\t' '/^[a-z]/ && $2 != "-" { print $2 }' packaging/libraries.tsv | xargs | tr ' ' ,)
scratch=$PWD/.build/cross
umask 022
# A mirror may be a snapshot. Its signatures are still verified.
bootstrap() { mmdebstrap --quiet --aptopt='Acquire::Check-Valid-Until "false"' "$@" "$mirror"; }

make_compiler() { bootstrap --variant=apt --include=swiftlang,swiftlang-dev,libc6-dev,libstdc++-15-dev,git,pkgconf sid "$1"; }

# register ROOT PACKAGE...: writes dpkg's database for packages that were only extracted. libraries.py reads the versions there.
register() {
  local database=$1/var/lib/dpkg package
  mkdir -p "$database/info"
  for package in "${@:2}"; do
    dpkg-deb --field "$package" Package Version Architecture Source Maintainer Description
    printf 'Status: install ok unpacked\n\n'
    dpkg-deb --fsys-tarfile "$package" | tar -t | sed -e 's|^\./$|/.|' -e 's|^\./|/|' -e 's|/$||' \
      >"$database/info/$(dpkg-deb --field "$package" Package).list"
  done >"$database/status"
}

make_sysroot() {
  # shellcheck disable=SC2016 # expanded by the hook
  bootstrap --variant=extract --architectures="$arch" --include="$libraries" \
    --extract-hook='cp -r "$1/var/cache/apt/archives" "$1/packages"' bookworm "$1" "deb $security_mirror bookworm-security main"
  register "$1" "$1"/packages/*.deb
  rm -r "$1/packages"
}

make_runtime() {
  local file
  file=$(chroot "$cache/compiler" dpkg-query -W -f "swiftlang_\${Version}_$arch.deb" swiftlang)
  mkdir "$1"
  curl -fsS -o "$1/package" "$mirror/pool/main/s/swiftlang/$file"
  dpkg-deb --fsys-tarfile "$1/package" | tar -x -C "$1" --wildcards '*/lib/swift_static/*' '*/share/doc/*'
  register "$1" "$1/package"
  rm "$1/package"
}

mkdir -p "$cache"
for part in compiler sysroot runtime; do
  [[ ! -s $cache/$part/var/lib/dpkg/status ]] || continue
  echo "cross: fetching the $part"
  rm -rf --one-file-system "${cache:?}/$part" "$cache/$part.new"
  "make_$part" "$cache/$part.new"
  mv "$cache/$part.new" "$cache/$part"
done

# Links to absolute paths would lead to the compiler's own libraries.
find "$cache/sysroot/usr/lib" -type l -lname '/*' | while read -r link; do
  ln -sfnr "$cache/sysroot$(readlink "$link")" "$link"
done
packaging/static-libraries.sh "$machine" "$cache/sysroot/static"
resources=/runtime/usr/libexec/swift/lib/swift_static
ln -sfn /usr/libexec/swift/lib/clang/17 "$cache$resources/clang"
ln -sfn "../../..$resources" "$cache/sysroot/usr/lib/swift_static"
cat >"$cache/compiler/destination.json" <<END
{"version": 1, "target": "$machine-unknown-linux-gnu", "sdk": "/sysroot", "toolchain-bin-dir": "/usr/libexec/swift/bin",
 "extra-cc-flags": ["-fPIC"], "extra-cpp-flags": [],
 "extra-swiftc-flags": ["-sdk", "/sysroot", "-resource-dir", "$resources", "-use-ld=lld",
                        "-Xclang-linker", "-resource-dir", "-Xclang-linker", "$resources/clang"]}
END

# A copy with the times of the originals, so that only what has changed is compiled again.
source=$cache/compiler/source sources=$(packaging/hash-sources.sh)
rm -rf "$source" "bin/$machine/sources"
mkdir -p "$source" "$cache"/compiler/{sysroot,runtime,build} "$scratch" "bin/$machine"
cp -a Package.swift Sources Tests assets themes packaging "$source/"

# Each checkout has its own objects.
in_compiler() {
  # shellcheck disable=SC2016 # expanded inside
  unshare --mount bash -ec 'for part in sysroot runtime; do mount --bind "$0/$part" "$0/compiler/$part"; done
    mount --bind "$1" "$0/compiler/build"
    mount -t proc proc "$0/compiler/proc"
    exec env -i HOME=/root PATH=/usr/libexec/swift/bin:/usr/sbin:/usr/bin SWIFT_DETERMINISTIC_HASHING=1 chroot "$0/compiler" "${@:2}"' \
    "$cache" "$scratch" "$@"
}
in_compiler clang --target="$triplet" --sysroot=/sysroot -O2 -fPIC -c /source/packaging/newer-libc.c -o /newer-libc.o
for product in easel-agent easel; do
  program=$scratch/$machine-unknown-linux-gnu/release/$product
  # SwiftPM does not notice a new sysroot.
  rm -f "$program"
  in_compiler swift build -c release --package-path /source --scratch-path /build --destination /destination.json --product "$product" \
    --no-color-diagnostics -debug-info-format none --static-swift-stdlib \
    -Xlinker -L/sysroot/static -Xlinker /newer-libc.o -Xlinker --icf=safe -Xlinker --no-export-dynamic -Xlinker --strip-all \
    -Xlinker -T/source/packaging/no-module-hashes.ld -Xlinker -Map="/build/$product.map"
  packaging/libraries.py --map "$scratch/$product.map" --root "$cache" >"bin/$machine/$product.libraries"
  install -m 0755 "$program" "bin/$machine/$product"
done
packaging/cluster-agent.sh "$machine"
packaging/cluster-agent.sh "$own_machine"
echo "$sources" >"bin/$machine/sources"
