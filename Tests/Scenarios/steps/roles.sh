# roles.sh: the package on lab1, whose site a viewer, an operator and an administrator share; sourced.
# They log in by ssh, and use it from outside as from a laptop.
# shellcheck shell=bash
# shellcheck source=screen.sh
. "$STEPS/screen.sh"

as() { on "$1@lab1" "${@:2}"; }
# easel WORD...
easel() { as admin sudo easel "$@"; }
at_home() { in_lab env PATH="$WORK/bin:$PATH" HOME="$WORK/home/$1" "${@:2}"; }
# is_audited PATTERN
is_audited() { easel audit list | has "$1"; }
# needs_role ROLE COMMAND...
needs_role() { exits 3 "${@:2}" | has "needs the role $1"; }

# The package starts an engine when one is needed.
keep_engine() { :; }
without_engine() { on lab1 'pkill -f "[e]asel.* engine"' || true; }
