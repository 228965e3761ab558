# screen.sh: reads and types on a console in tmux; sourced.
# shellcheck shell=bash

screen() { tmux -S "$WORK/tmux" "$@"; }
# open_console COMMAND...: in place of an earlier one. It finds the programs in $WORK/bin first.
open_console() {
  install_missing tmux:tmux
  if screen kill-server 2>/dev/null; then sleep 0.5; fi
  in_lab env HOME="$WORK" LANG=C.UTF-8 PATH="$WORK/bin:$PATH" tmux -S "$WORK/tmux" new-session -d -x 80 -y 24 "$@"
}
# shows PATTERN
shows() { screen capture-pane -p | has "$1"; }
# see PATTERN
see() { eventually 120 "'$1' on the screen" shows "$1"; }
answer() {
  local text
  for text; do screen send-keys -l -- "$text" && screen send-keys Enter && sleep 0.2 || return 1; done
}
# use_ssh OPTION...: the ssh that Easel and consoles find in $WORK/bin gets these options.
use_ssh() { printf '#!/bin/sh\nexec /usr/bin/ssh %s "$@"\n' "${*@Q}" | install -D /dev/stdin "$WORK/bin/ssh"; }
