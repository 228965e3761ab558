#!/bin/bash
# release.sh KEY: checks the evidence, builds the packages of both architectures, and writes them into dist/VERSION with their checksums,
# which it signs with that secret key of minisign. It makes no tag and uploads nothing.
set -euo pipefail
export LC_ALL=C
umask 022

die() { echo "release: $*" >&2; exit 1; }
check_evidence() { /usr/bin/python3 -B Tests/Runner/evidence.py "$version"; }

# Make passes a tilde on as it is.
key=${1:-}
key=${key/#\~\//$HOME/}
[[ -n $key ]] || die "name the secret key: make release KEY=FILE (minisign -G creates one)"
[[ -f $key && -r $key ]] || die "cannot read the key $key"
# minisign would only say so after the build. The second line of a secret key has 158 bytes.
[[ $(sed -n 2p "$key" | base64 -d 2>/dev/null | wc -c) == 158 ]] || die "$key is not a secret key of minisign"
key=$(realpath "$key")

cd "$(dirname "$0")/.."
version=$(grep -rhoP --include='*.swift' '"@\(#\)Easel release \K[0-9][^"]*' Sources) || die "the sources state no version"
commit=$(git rev-parse HEAD)
check_evidence

make cross
# The build takes long enough for someone to change the checkout.
[[ $(git rev-parse HEAD) == "$commit" ]] || die "a commit was made during the build; run it again"
check_evidence >/dev/null || die "the checkout has changed during the build"

folder=dist/$version
rm -rf "$folder.new"
mkdir -p "$folder.new"
trap 'rm -rf "$folder.new"' EXIT
install -m 0644 "bin/easel_${version}_"{amd64,arm64}.deb "bin/easel-$version-"{x86_64,aarch64}.{tar.gz,spdx.json} \
  "bin/easel-$version-content.tar.gz" "$folder.new/"
(cd "$folder.new" && sha256sum easel* >SHA256SUMS)
minisign -S -s "$key" -m "$folder.new/SHA256SUMS" -t "Easel $version, commit $commit"
rm -rf "$folder"
mv "$folder.new" "$folder"

ls "$folder"/*
echo "To tag this release, run: git tag -a v$version -m 'Easel $version' $commit"
