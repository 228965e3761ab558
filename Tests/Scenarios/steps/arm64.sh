# arm64.sh: the emulated arm64 host box1, and what `make cross` has built; sourced.
# shellcheck shell=bash
# shellcheck source=../../Lab/vm.sh
. "$LAB_DIR/vm.sh"
# shellcheck source=../../Lab/arm64.sh
. "$LAB_DIR/arm64.sh"

BUILT=$(dirname "$EASEL")

require_cross_build() { [[ -e $BUILT/aarch64/sources ]] || fail "there are no programs for arm64; run: make cross"; }

create_arm64_host() {
  require_cross_build
  build_arm64_host
  arm64_create box1
}

# play_tutorial HOST: runs the blocks of the tutorial that are marked `sh`. One marked `text` has parts of what the block before it prints.
play_tutorial() {
  local line kind=
  while read -r line; do
    case $kind:$line in
      :'```sh')
        kind='sh'
        : >"$WORK/printed"
        ;;
      :'```text') kind=text ;;
      *:'```') kind= ;;
      sh:easel*) on -n "$1" "$line 2>&1" >>"$WORK/printed" || [[ $line == 'easel diagnose'* ]] || fail "$line: $(<"$WORK/printed")" || return 1 ;;
      text:*) tr -s ' \n' ' ' <"$WORK/printed" | contains "$(tr -s ' ' <<<"$line")" && echo "    $line" || return 1 ;;
    esac
  done <"$LAB_CHECKOUT/docs/start/tutorial.md"
}
