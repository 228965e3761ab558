#!/bin/bash
# package-test.sh: unpacks what `make package` made where there is nothing else, and plays a cluster's life there on simulated hosts.
set -uo pipefail
here=$(cd "$(dirname "$0")" && pwd)
for part in common requirements build; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
passed=0 failed=0

check() {
  local name=$1 output started=$EPOCHREALTIME result=ok
  shift
  if output=$("$@" 2>&1); then passed=$((passed + 1)); else failed=$((failed + 1)) result=FAILED; fi
  printf '%-7s %-66s %5.1f s\n' "$result" "$name" "$(awk -v a="$started" -v b="$EPOCHREALTIME" 'BEGIN { print b - a }')"
  [[ $result == ok ]] || printf '%s\n' "$output" | tail -n 30 | sed 's/^/        /'
}

# within TREE COMMAND...: with the tree as its root, no network, and processes that end when the command does.
within() {
  local tree=$1
  shift
  env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root TERM=tmux-256color \
    unshare --mount --net --pid --fork --kill-child --root="$tree" --mount-proc "$@"
}

# A cluster's life, as the README has it. EASEL is the program.
life='set -e
$EASEL site init --simulated 6
$EASEL create cluster edge --control-plane 1 --workers 2 --version v1.31.4 --yes --wait
$EASEL scale cluster edge --control-plane 3 --yes --wait
$EASEL upgrade cluster edge --version v1.32.1 --yes --wait
$EASEL delete cluster edge --yes --wait
$EASEL audit verify'
lives() { within "$1" /bin/sh -c "EASEL=$2; $life"; }

# The doctor's status speaks of ssh as well, which is not there.
finds_its_agent() { { within "$1" /bin/sh -c "$2 doctor" || true; } | grep -E '^ok +agent: '; }

# The console, with a theme that lies only in the package's folder and no description of terminals but the package's.
console_opens() {
  local tree=$1 program=$2 share=$3 socket=easel-package-$$ limit=$((SECONDS + 30)) screen=
  sed 's/^summary.*/summary = of this test/' "$tree$share/themes/dark.theme" >"$tree$share/themes/of-this-test.theme"
  tmux -L "$socket" new-session -d -x 80 -y 24 "$(declare -f within); within '$tree' $program --theme of-this-test; sleep 5" || return 1
  until [[ $screen == *Clusters* ]] || ((SECONDS > limit)); do
    sleep 0.2
    screen=$(tmux -L "$socket" capture-pane -p 2>&1)
  done
  tmux -L "$socket" kill-server
  rm "$tree$share/themes/of-this-test.theme"
  printf '%s\n' "$screen"
  [[ $screen == *Clusters* ]]
}

is_installed() {
  cp "$deb" "$1/tmp/easel.deb"
  within "$1" dpkg -i /tmp/easel.deb && within "$1" easel version && within "$1" bash -n /usr/share/bash-completion/completions/easel
}
# What the package brought, and only that, is gone with it.
is_removed() {
  within "$1" dpkg --purge easel || return 1
  ! find "$1"/{usr,lib,etc} -xdev -name '*easel*' | grep . || return 1
}
manual_is_clean() {
  local page output
  for page in "$1"/usr/share/man/man1/easel*; do
    output=$(zcat "$page" | LC_ALL=C.UTF-8 groff -man -ww -z -Tutf8 2>&1)
    [[ -z $output ]] || { echo "$page: $output"; return 1; }
  done
}
# docs_are_whole FOLDER PROGRAM: it has each page that the program names, and what the pages link to, except for tests and sources.
docs_are_whole() (
  cd "$1" || exit 1
  {
    printf '%s\n' README.md CHANGELOG.md SECURITY.md docs/tested.md examples/edge-stack/README.md
    grep -aoE 'docs/(start|guides|reference|internals)/[a-z-]+\.md' "$2"
    grep -roP --include='*.md' '\]\(\K[^):#]+(?=[)#])' . | sed -E 's|[^/]*\.md:||'
  } | xargs -d '\n' realpath --canonicalize-missing --relative-to=. | grep -vE '^(Tests|Sources)/' | sort -u | xargs -d '\n' ls -d >/dev/null
)
# libraries_are_listed FOLDER
libraries_are_listed() {
  local name
  for name in glibc openssl sqlite3 swift swift-foundation; do
    grep -q "\"name\": \"$name\"" "$1/easel.spdx.json" && grep -qE "^====.* $name [0-9]" "$1/copyright" || { echo "$name is missing"; return 1; }
  done
}

[[ $EUID == 0 ]] || die "needs root, to change the root of processes"
install_missing "${LAB_COMMANDS[@]}" busybox:busybox-static tmux:tmux groff:groff-base
deb=$(ls "$LAB_CHECKOUT"/bin/easel_*_"$(dpkg --print-architecture)".deb) && archive=$(ls "$LAB_CHECKOUT"/bin/easel-*-"$(uname -m)".tar.gz) ||
  die "there is no package; run: make package"
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT

for suite in bookworm trixie; do
  build_part empty "$(part_key "$suite" "$here/build-empty.sh")" build-empty.sh "$suite"
  tree=$work/$suite
  mkdir "$tree"
  tar -C "$tree" -xf "$LAB_EMPTY/root.tar"
  check "$suite: the package installs with what every Debian has" is_installed "$tree"
  check "$suite: a cluster lives and ends" lives "$tree" easel
  check "$suite: the agent is found" finds_its_agent "$tree" easel
  [[ $suite != bookworm ]] || check "$suite: the manual pages are clean" manual_is_clean "$tree"
  check "$suite: the documentation is whole" docs_are_whole "$tree/usr/share/doc/easel" "$tree/usr/bin/easel"
  check "$suite: the libraries are listed" libraries_are_listed "$tree/usr/share/doc/easel"
  check "$suite: nothing is left when the package is removed" is_removed "$tree"
done

tree=$work/empty program=/opt/$(basename "$archive" .tar.gz)/bin/easel
mkdir -p "$tree"/{bin,dev,opt,proc,root,tmp}
mknod -m 0666 "$tree/dev/null" c 1 3
cp "$(command -v busybox)" "$tree/bin/busybox"
for name in sh dirname readlink; do ln -s busybox "$tree/bin/$name"; done
tar -C "$tree/opt" -xzf "$archive"
check "archive, no other file but a shell: a cluster lives and ends" lives "$tree" "$program"
check "archive, no other file but a shell: the agent is found" finds_its_agent "$tree" "$program"
check "archive, no other file but a shell: the console opens" console_opens "$tree" "$program" "${program%/bin/easel}/share/easel"
check "archive: the documentation is whole" docs_are_whole "$tree${program%/bin/easel}/share/doc/easel" "$tree$program-program"
check "archive: the libraries are listed" libraries_are_listed "$tree${program%/bin/easel}/share/doc/easel"
echo "$passed passed, $failed failed"
[[ $failed == 0 ]]
