#!/bin/bash
# package.sh: makes two packages of what lies in bin/: one for Debian and Ubuntu, and an archive for any other Linux, which brings the C
# library that it was built with. It also makes the content folder from which sites upgrade themselves.
#
# If cross.sh has built the same sources, it makes the packages of both architectures, and each has the agents of both.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/architectures.sh
version=$(bin/easel version | cut -d' ' -f2)
machines=("$own_machine")
if cmp -s bin/sources "bin/$other_machine/sources"; then
  machines+=("$other_machine")
elif [[ -d bin/$other_machine ]]; then
  # The content folder would get them, too.
  echo "package: removing bin/$other_machine, which is of other sources; make cross builds it again" >&2
  rm -r "bin/$other_machine"
fi
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || echo 0)
export SOURCE_DATE_EPOCH               # the same files give the same packages
work=.build/package
rm -rf "$work"
umask 022

# put MODE FILE TARGET: in folders that are made as needed.
put() { install -D -m "$1" "$2" "$3"; }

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
  bin/easel manual "$to/share/man/man1"
  gzip -9n "$to"/share/man/man1/*
  mkdir -p "$to"/share/{bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}
  bin/easel completion bash >"$to/share/bash-completion/completions/easel"
  bin/easel completion zsh >"$to/share/zsh/vendor-completions/_easel"
  bin/easel completion fish >"$to/share/fish/vendor_completions.d/easel.fish"
  for file in docs/{internals/agent,reference/{content,keys,roles}}.md; do put 0644 "$file" "$to/share/doc/easel/${file#docs/}"; done
  licences >"$to/share/doc/easel/copyright"
}

# Easel's own licence, and those of the libraries that are linked in.
licences() {
  local package
  cat packaging/copyright LICENSE
  for package in libncurses-dev libsqlite3-dev libyaml-dev libsodium-dev libssl-dev libarchive-dev zlib1g-dev libbz2-dev libstdc++-12-dev libc6-dev; do
    printf '\n==== %s ====\n\n' "$package"
    cat "/usr/share/doc/$package/copyright"
  done
}

debian() {
  local root=$work/$arch units=$work/$arch/usr/lib/systemd/system unit
  files "$root/usr"
  put 0755 "$(programs_of "$machine")/easel" "$root/usr/bin/easel"
  for unit in easel-engine.service easel.socket easel@.service; do
    put 0644 "assets/$unit" "$units/$unit"
    sed -i -e '/^#   \(install\|groupadd\)/d' -e 's|/usr/local/bin/|/usr/bin/|' "$units/$unit"
  done
  mkdir "$root/DEBIAN"
  install -m 0755 packaging/{postinst,prerm} "$root/DEBIAN/"
  sed -e "s/@VERSION@/$version/" -e "s/@ARCH@/$arch/" \
    -e "s/@SIZE@/$(du -sk --apparent-size "$root" | cut -f1)/" packaging/control >"$root/DEBIAN/control"
  dpkg-deb -z1 --root-owner-group --build "$root" "bin/easel_${version}_$arch.deb" >/dev/null
}

archive() {
  local name=easel-$version-$machine root pattern library
  root=$work/$name
  files "$root"
  put 0755 packaging/start.sh "$root/bin/easel"
  put 0755 "$(programs_of "$machine")/easel" "$root/bin/easel-program"
  install -m 0644 assets/{easel-engine.service,easel.socket,easel@.service} "$root/share/easel/"
  # all of the C library: what a host's own libcurl needs of it must come from the same build
  for pattern in $(dpkg -L libc6 libgcc-s1 | sed -nE "s|^/lib/$own_machine-linux-gnu/([^/]+\.so)|\1|p" | sed 's/^ld-linux.*/ld-linux*/'); do
    for library in "$(root_of "$machine")/lib/$machine-linux-gnu/"$pattern; do
      [[ ! -e $library ]] || put 0755 "$library" "$root/lib/easel/libc/${library##*/}"
    done
  done
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -cf - "$name" |
    gzip -n >"bin/$name.tar.gz"
}

rm -rf bin/easel_*.deb bin/easel-*.tar.gz bin/easel-*-content
for machine in "${machines[@]}"; do
  arch=$(debian_architecture "$machine")
  debian
  archive
done
bin/easel --state "$work/no-site" content add-easel "bin/easel-$version-content"
rm -rf "$work"
ls -l bin/easel_*.deb bin/easel-*.tar.gz | awk '{ print $9, $5 }'
