#!/bin/bash
# build-monitoring.sh OUT: Debian's Alertmanager, promtool and rclone. They are unpacked, as their packages would start servers on this machine.
set -euo pipefail
cd "$1"
for package in rclone prometheus-alertmanager prometheus; do
  apt-get -qq -oAPT::Sandbox::User=root download $package
  dpkg-deb -x "$package"_*.deb .
  rm "$package"_*.deb
done
mv usr/bin/* .
