#!/bin/bash
# build-edge.sh OUT: the files of three images, each in its folder: conda-forge's PostgreSQL and Traefik, and Debian's busybox.
set -euo pipefail
out=$1 work=$1/.work
mkdir -p "$work" "$out/busybox/bin"
(cd "$work" && apt-get -qq -oAPT::Sandbox::User=root download busybox-static && dpkg-deb -x ./*.deb .)
cp "$work/bin/busybox" "$out/busybox/bin/"
for command in $("$work/bin/busybox" --list | grep -vx busybox); do ln -s busybox "$out/busybox/bin/$command"; done

export MAMBA_ROOT_PREFIX=$work
micromamba create --yes --quiet --no-rc --prefix "$work/env" --relocate-prefix /usr/local --channel conda-forge postgresql=17 traefik=3.7.1 >/dev/null
# add_program IMAGE NAME: with the libraries that it loads.
add_program() {
  local library
  install -D "$work/env/bin/$2" "$out/$1/usr/local/bin/$2"
  for library in $({ ldd "$work/env/bin/$2" && readelf -lW "$work/env/bin/$2"; } | grep -oE '/[^] ]+\.so[^] ]*'); do
    install -D "$library" "$out/$1${library/#"$work/env/bin/.."//usr/local}"
  done
}
add_program traefik traefik
strip "$out/traefik/usr/local/bin/traefik"
cp -a "$out/busybox" "$out/postgres"
for program in postgres initdb psql; do add_program postgres $program; done
mkdir -p "$out"/postgres/{etc,usr/local/share} && install -d -m 1777 "$out/postgres/tmp"
cp -r "$work"/env/share/{postgres.bki,*.sql,*.txt,*.sample,timezonesets,tsearch_data,extension} "$out/postgres/usr/local/share/"
cp "$work"/env/lib/{plpgsql,dict_snowball}.so "$out/postgres/usr/local/lib/"
echo 'postgres:x:999:999::/tmp:/bin/sh' >"$out/postgres/etc/passwd"
rm -rf "$work"
