# screen.sh: reads and types on a console in tmux; sourced after scenario.sh.
# shellcheck shell=bash

screen() { tmux -S "$WORK/tmux" "$@"; }
shows() { grep -qE "$1" <<<"$(screen capture-pane -p)"; }
see() { eventually 90 "'$1' on the screen" shows "$1" || { screen capture-pane -p; return 1; }; }
answer() { local text; for text; do screen send-keys -l -- "$text"; screen send-keys Enter; sleep 0.2; done; }
