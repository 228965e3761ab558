#!/bin/bash
# /etc is an overlay, in which a file that was changed on the box hides the image's. This notices when an image has changed such a file too.
#   check            at each boot: writes the paths of those files to hidden-files in $runtime
#   use-image PATH   replaces the box's file with the image's
#   keep PATH        keeps the box's file, until an image changes it again
#
# The baseline has, for each path, the image's version that the box's file was made from.
set -euo pipefail
[[ -n ${HAS_OWN_MOUNTS:-} ]] || HAS_OWN_MOUNTS=1 exec unshare --mount "$0" "$@"
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
baseline_file=/var/etc/baseline
declare -A image box baseline

# Without the mounts below it, the root shows its own /etc.
mount --bind / /mnt

# describe DIRECTORY: lines of a file's digest or a link's target, a tab, and its path in the directory.
describe() {
  local plain=(. ! -path $'*[\t\n]*' ! -path ./machine-id)
  cd "$1"
  find "${plain[@]}" -type l ! -lname $'*[\t\n]*' -printf '-> %l\t%P\n'
  find "${plain[@]}" -type f -printf '%P\0' | xargs -0r sha256sum --zero -- | sed -z 's/  /\t/' | tr '\0' '\n'
}

# load ARRAY: from such lines.
load() {
  local -n versions=$1
  local version path
  # shellcheck disable=SC2004,SC2034 # it names an associative array
  while IFS=$'\t' read -r version path; do versions[$path]=$version; done
}

copy_from_image() {
  mkdir -p "$(dirname "/etc/$1")" && cp -aT --remove-destination "/mnt/etc/$1" "/etc/$1.new" && sync -f /var &&
    mv -T "/etc/$1.new" "/etc/$1" && box[$1]=${image[$1]}
}

check() {
  local path hidden=() lines=
  for path in "${!image[@]}"; do
    # An unchanged copy of an earlier image's file follows the image.
    if [[ -n ${box[$path]:-} && ${box[$path]} == "${baseline[$path]:-}" && ${box[$path]} != "${image[$path]}" ]]; then
      copy_from_image "$path" || true
    fi
    if [[ ${box[$path]:-} == "${image[$path]}" ]]; then
      baseline[$path]=${image[$path]}
    elif [[ ${baseline[$path]:-} != "${image[$path]}" ]]; then
      hidden+=("/etc/$path")
    fi
  done
  printf '%s\n' "${hidden[@]}" | sed '/^$/d' | sort >$runtime/hidden-files
  for path in "${!baseline[@]}"; do lines+=${baseline[$path]}$'\t'$path$'\n'; done
  printf %s "$lines" | sort | save $baseline_file
}

load image < <(describe /mnt/etc)
load box < <(describe /etc)
if [[ -e $baseline_file ]]; then
  load baseline <$baseline_file
else
  # Earlier images kept no baseline. Every node has its own version of these.
  for path in hosts containerd/config.toml; do [[ -z ${image[$path]:-} ]] || baseline[$path]=${image[$path]}; done
fi

case ${1:-} in
  check) ;;
  use-image | keep)
    grep -qsxF -- "${2:-}" $runtime/hidden-files || die "${2:-} hides no file of the image"
    path=${2#/etc/}
    if [[ $1 == keep ]]; then baseline[$path]=${image[$path]}; else copy_from_image "$path"; fi
    ;;
  *) die "usage: see the start of $0" ;;
esac
check
