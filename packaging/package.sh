#!/bin/bash
# package.sh: makes two packages of what lies in bin/: one for Debian and Ubuntu, and an archive for any other Linux, which brings the C
# library that it was built with. It also makes the content folder from which sites upgrade themselves.
set -euo pipefail
cd "$(dirname "$0")/.."
version=$(bin/easel version | cut -d' ' -f2)
arch=$(dpkg --print-architecture) machine=$(uname -m)
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct 2>/dev/null || echo 0)
export SOURCE_DATE_EPOCH               # the same files give the same packages
work=.build/package
rm -rf "$work"
umask 022

# put MODE FILE TARGET: in folders that are made as needed.
put() { install -D -m "$1" "$2" "$3"; }

# What both packages hold, below /usr or below the archive's folder.
files() {
  local to=$1 file
  put 0755 bin/easel-agent "$to/lib/easel/agents/$machine/easel-agent"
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
  for file in docs/{agent,content,keys,roles}.md; do put 0644 "$file" "$to/share/doc/easel/${file#docs/}"; done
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
  local root=$work/debian units=$work/debian/usr/lib/systemd/system unit
  files "$root/usr"
  put 0755 bin/easel "$root/usr/bin/easel"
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
  local name=easel-$version-$machine root library
  root=$work/$name
  files "$root"
  put 0755 packaging/start.sh "$root/bin/easel"
  put 0755 bin/easel "$root/bin/easel-program"
  install -m 0644 assets/{easel-engine.service,easel.socket,easel@.service} "$root/share/easel/"
  # all of the C library: what a host's own libcurl needs of it must come from the same build
  for library in $(dpkg -L libc6 libgcc-s1 | grep -E "^/lib/$machine-linux-gnu/[^/]+\.so"); do
    put 0755 "$library" "$root/lib/easel/libc/${library##*/}"
  done
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -cf - "$name" |
    gzip -n >"bin/$name.tar.gz"
}

rm -rf bin/easel_*.deb bin/easel-*.tar.gz bin/easel-*-content
debian
archive
bin/easel --state "$work/no-site" content add-easel "bin/easel-$version-content"
rm -rf "$work"
ls -l bin/easel_*.deb bin/easel-*.tar.gz | awk '{ print $9, $5 }'
