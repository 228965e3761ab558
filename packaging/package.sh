#!/bin/bash
# package.sh: makes two packages of the programs in bin/: one for Debian and Ubuntu, and an archive for any other Linux, which brings the C
# library that it was built with. It also makes the content folder from which sites upgrade themselves, and an archive of that.
#
# If cross.sh has built the same sources, it makes the packages of both architectures, and each has the agents of both.
# The same commit and programs give the same bytes, whatever the path, the time, the umask and the file system are.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/architectures.sh
work=.build/package
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || echo 0)
export SOURCE_DATE_EPOCH LC_ALL=C
unset GZIP TAR_OPTIONS
umask 022
rm -rf "$work"
mkdir -p "$work"

# Without the caller's settings, site and language.
easel() { env -i HOME="$PWD/$work" bin/easel "$@"; }

version=$(easel version | cut -d' ' -f2)
machines=("$own_machine")
if cmp -s bin/sources "bin/$other_machine/sources"; then
  machines+=("$other_machine")
elif [[ -d bin/$other_machine ]]; then
  # The content folder would get them, too.
  echo "package: removing bin/$other_machine, which is of other sources; make cross builds it again" >&2
  rm -r "bin/$other_machine"
fi

# put MODE FILE TARGET: in folders that are made as needed.
put() { install -D -m "$1" "$2" "$3"; }

# normalize FOLDER: removes what the modes and times say about this machine.
normalize() {
  chmod -R u=rwX,go=rX,a-s "$1"
  find "$1" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
}

# pack FOLDER: as bin/NAME.tar.gz.
pack() {
  normalize "$1"
  tar -C "${1%/*}" --format=gnu --sort=name --owner=0 --group=0 --numeric-owner -cf - "${1##*/}" | gzip -n >"bin/${1##*/}.tar.gz"
}

# All of the C library: what a host's own libcurl needs of it must come from the same build.
c_library() {
  local root
  root=$(root_of "$machine")
  dpkg-query --admindir="$root/var/lib/dpkg" --listfiles "libc6:$arch" "libgcc-s1:$arch" |
    grep -E "^/lib/$machine-linux-gnu/[^/]+\.so" | sed "s|^|$root|"
}

# Writes the SPDX file and the copyright file of one architecture's packages.
notices() {
  local each programs parts=("easel ($machine)=$(programs_of "$machine")/easel.libraries")
  for each in "${machines[@]}"; do
    programs=$(programs_of "$each")
    parts+=("easel-agent ($each)=$programs/easel-agent.libraries")
    [[ $each != "$machine" ]] || continue
    parts+=("easel in cluster-agent.tar ($each)=$programs/easel.libraries")
    parts+=("shared libraries in cluster-agent.tar ($each)=$programs/cluster-agent.tar.libraries")
  done
  c_library | xargs -d '\n' packaging/libraries.py >"$work/libc-$machine.libraries"
  parts+=("lib/easel/libc, only in the archive ($machine)=$work/libc-$machine.libraries")
  packaging/spdx.py "$version" "$machine" "${parts[@]}" >"bin/$name.spdx.json"
  packaging/licences.py "${parts[@]#*=}" >"$work/copyright"
}

# What both packages hold, below /usr or below the archive's folder.
files() {
  local to=$1 file each
  for each in "${machines[@]}"; do
    put 0755 "$(programs_of "$each")/easel-agent" "$to/lib/easel/agents/$each/easel-agent"
    [[ $each == "$machine" ]] || put 0644 "$(programs_of "$each")/cluster-agent.tar" "$to/lib/easel/agents/$each/cluster-agent.tar"
  done
  for file in themes/*.theme; do put 0644 "$file" "$to/share/easel/$file"; done
  for file in assets/terminfo/*/*; do put 0644 "$file" "$to/share/easel/${file#assets/}"; done
  put 0644 assets/easel-rules.yaml "$to/share/easel/easel-rules.yaml"
  mkdir -p "$to"/share/man/man1
  easel manual "$to/share/man/man1"
  gzip -9n "$to"/share/man/man1/*
  mkdir -p "$to"/share/{bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}
  easel completion bash >"$to/share/bash-completion/completions/easel"
  easel completion zsh >"$to/share/zsh/vendor-completions/_easel"
  easel completion fish >"$to/share/fish/vendor_completions.d/easel.fish"
  manual "$to/share/doc/easel"
}

# The pages keep their places, uncompressed, so that their links hold. They link to the files of assets/ that are named here.
manual() {
  mkdir -p "$1"
  cp -r --parents --no-preserve=mode README.md CHANGELOG.md SECURITY.md CONTRIBUTING.md LICENSE docs examples \
    assets/{easel-rules.yaml,kubernetes-versions.json,packs} "$1"
  # A link into the source becomes its text.
  find "$1" -name '*.md' -exec sed -Ei 's#\[([^][]*)\]\((\.\./)*(Tests|Sources|packaging|\.ci|Makefile)[^)]*\)#\1#g' {} +
  put 0644 "bin/$name.spdx.json" "$1/easel.spdx.json"
  put 0644 "$work/copyright" "$1/copyright"
}

# In KiB, as Debian's policy counts. The answer of du depends on the file system.
installed_size() { find "$1" -printf '%y %s\n' | awk '{ size += $1 == "f" ? int(($2 + 1023) / 1024) : 1 } END { print size }'; }

debian() {
  local root=$work/$arch units=$work/$arch/usr/lib/systemd/system unit size
  files "$root/usr"
  put 0755 "$(programs_of "$machine")/easel" "$root/usr/bin/easel"
  for unit in easel-engine.service easel.socket easel@.service; do
    put 0644 "assets/$unit" "$units/$unit"
    sed -i -e '/^#   \(install\|groupadd\)/d' -e 's|/usr/local/bin/|/usr/bin/|' "$units/$unit"
  done
  size=$(installed_size "$root")
  mkdir "$root/DEBIAN"
  install -m 0755 packaging/{postinst,prerm} "$root/DEBIAN/"
  sed -e "s/@VERSION@/$version/" -e "s/@ARCH@/$arch/" -e "s/@SIZE@/$size/" packaging/control >"$root/DEBIAN/control"
  normalize "$root"
  dpkg-deb -Zxz -z1 --root-owner-group --build "$root" "bin/easel_${version}_$arch.deb" >/dev/null
}

archive() {
  local root=$work/$name library
  files "$root"
  put 0755 packaging/start.sh "$root/bin/easel"
  put 0755 "$(programs_of "$machine")/easel" "$root/bin/easel-program"
  install -m 0644 assets/{easel-engine.service,easel.socket,easel@.service} "$root/share/easel/"
  c_library | while read -r library; do put 0755 "$library" "$root/lib/easel/libc/${library##*/}"; done
  pack "$root"
}

content() {
  local folder=bin/easel-$version-content records=(bin/{easel,easel-agent}.libraries)
  [[ ! -d bin/$other_machine ]] || records+=("bin/$other_machine"/*.libraries)
  easel --state "$work/no-site" content add-easel "$folder"
  packaging/licences.py "${records[@]}" >"$folder/copyright"
  pack "$folder"
}

rm -rf bin/easel_*.deb bin/easel-*.tar.gz bin/easel-*.spdx.json bin/easel-*-content
for machine in "${machines[@]}"; do
  arch=$(debian_architecture "$machine") name=easel-$version-$machine
  notices
  debian
  archive
done
content
rm -rf "$work"
stat -c '%n %s' bin/easel_*.deb bin/easel-*.tar.gz
