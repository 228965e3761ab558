# build.sh: the cache. Three parts, each keyed by the hash of its inputs, built under a lock, published by rename; sourced.
# shellcheck shell=bash

LAB_BASE_PACKAGES=(systemd systemd-sysv dbus udev openssh-server iproute2 iptables nftables ebtables conntrack ethtool socat kmod
  containerd runc containernetworking-plugins procps sudo zstd iputils-ping ca-certificates rsync)

declare -A LAB_BASES                   # the common tree of the hosts that have a suite

# package_versions PACKAGE...: asked once for all, as apt-cache takes a second each time.
package_versions() { awk 'FNR == NR { wanted[$1 ":"] = 1; next } $1 in wanted' <(printf '%s\n' "$@") <(echo "$LAB_PACKAGE_VERSIONS"); }
ask_package_versions() {
  [[ -z ${LAB_PACKAGE_VERSIONS:-} ]] || return 0
  refresh_package_lists
  LAB_PACKAGE_VERSIONS=$(apt-cache policy "${LAB_BASE_PACKAGES[@]}" busybox-static docker-registry 2>/dev/null |
    awk '/^[^ ]/ { name = $1 } /Candidate:/ { print name, $2 }' | sort -u)
}

# part_key INPUT...: prints 16 hex digits; inputs that are files count by content, others as text.
part_key() {
  local input
  for input in "$@"; do
    if [[ -f $input ]]; then basename "$input"; cat "$input"; else echo "$input"; fi
  done | sha256sum | cut -c1-16
}

# base_key SUITE: the versions are this machine's Debian's; another suite is built anew when its packages change here as well.
base_key() {
  part_key base "$1" "$(dpkg --print-architecture)" "${LAB_BASE_PACKAGES[*]}" "$(package_versions "${LAB_BASE_PACKAGES[@]}")" \
    "$LAB_DIR"/build-base.sh "$LAB_DIR"/host/*
}
kubernetes_key() { part_key kubernetes "${LAB_VERSIONS[*]}" "$LAB_DIR/build-kubernetes.sh" ${EASEL_LAB_PROGRAMS:+"$EASEL_LAB_PROGRAMS"/1.*/* "$EASEL_LAB_PROGRAMS"/runtime/*}; }
tools_key() { part_key tools "$LAB_DIR/build-tools.sh"; }
mirror_key() {
  part_key mirror "$(base_key bookworm)" "$(kubernetes_key)" "$(tools_key)" "$(package_versions busybox-static docker-registry)" \
    "$LAB_DIR"/build-mirror.sh "$LAB_DIR"/push-image.py "$LAB_DIR"/stand-ins/* ${EASEL_LAB_COREDNS:+"$EASEL_LAB_COREDNS"}
}

# build_part PART KEY SCRIPT ARGUMENT...: sets the variable LAB_<PART> to the published directory; builds it when missing.
build_part() {
  local part=$1 key=$2 script=$3 published=$LAB_CACHE/$1/$2 scratch=$LAB_CACHE/$1/.building
  shift 3
  mkdir -p "$LAB_CACHE/$part"
  declare -g "LAB_${part^^}=$published"
  if [[ -d $published ]]; then say "$(printf '%-34s   cached   %s' "$part" "$key")"; return; fi
  (
    flock --nonblock 9 || { say "another build of $part is running; waiting for it"; flock 9; }
    [[ ! -d $published ]] || exit 0    # built by another one meanwhile
    rm -rf "$scratch"
    mkdir -p "$scratch"
    # mmdebstrap gives its next free descriptor to dash, which knows none above 9.
    step "$part: built" bash "$LAB_DIR/$script" "$scratch" "$@" 5>&- 6>&- 7>&- 8>&- 9>&-
    sync -f "$scratch"
    mv -T "$scratch" "$published"
  ) 9>"$LAB_CACHE/$part.lock"
}

# build_api_server: what a test beside an API server needs, without hosts.
build_api_server() {
  install_missing "${LAB_COMMANDS[@]}"
  command -v micromamba >/dev/null || die "needs micromamba on the PATH: Kubernetes comes from conda-forge's packages"
  build_part kubernetes "$(kubernetes_key)" build-kubernetes.sh "${LAB_VERSIONS[@]}"
  build_part tools "$(tools_key)" build-tools.sh
}

build_all() {
  build_api_server
  ask_package_versions
  local suite mirror
  mirror=$(mirror_key)
  for suite in trixie bookworm; do
    build_part base "$(base_key "$suite")" build-base.sh "$suite" "${LAB_BASE_PACKAGES[@]}"
    LAB_BASES[$suite]=$LAB_BASE
  done
  if is_minimal; then
    install_missing nft:nftables
    build_part minimal "$(part_key "$(base_key trixie)" "$LAB_DIR/build-minimal.sh")" build-minimal.sh
    LAB_BASES[minimal]=$LAB_MINIMAL
  fi
  [[ -d $LAB_CACHE/mirror/$mirror ]] || install_missing "${LAB_BUILD_COMMANDS[@]}"
  build_part mirror "$mirror" build-mirror.sh "${LAB_BASES[bookworm]}" "$LAB_KUBERNETES" "$LAB_TOOLS" "${LAB_VERSIONS[@]}"
}
