# timing.sh: pairs of measurements; sourced.
# shellcheck shell=bash

# timed NAME COMMAND...: appends the seconds to the file NAME.
timed() {
  local name=$1 started=$EPOCHREALTIME
  shift
  "$@" >"$WORK/output" 2>&1 || { tail -n 30 "$WORK/output"; return 1; }
  awk -v a="$started" -v b="$EPOCHREALTIME" 'BEGIN { printf "%.1f\n", b - a }' | tee -a "$WORK/$name.seconds"
}
median_of() { sort -n "$WORK/$1.seconds" | awk '{ v[NR] = $1 } END { print NR % 2 ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2 }'; }
compare() { awk -v title="$1" -v a="$(median_of "$2")" -v peer="$3" -v b="$(median_of "$4")" -v goal="$5" \
  'BEGIN { printf "  %s: %.1f s; %s: %.1f s; ratio %.2f, goal %s\n", title, a, peer, b, a / b, goal }'; }
