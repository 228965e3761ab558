#!/bin/bash
# build-registry.sh OUT: Debian's docker-registry, without its service.
set -euo pipefail
out=$1
mkdir -p "$out/work"
cd "$out/work"
apt-get -oAPT::Sandbox::User=root download -q docker-registry >/dev/null
dpkg-deb -x ./*.deb .
cp usr/bin/docker-registry "$out/"
rm -rf "$out/work"
