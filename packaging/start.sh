#!/bin/sh
# Starts Easel with this machine's C library, or, where that is too old or of another kind, with the one in lib/easel/libc.
bin=$(dirname "$(readlink -f "$0")")
if "$bin/easel-program" version >/dev/null 2>&1; then exec "$bin/easel-program" "$@"; fi
libc=$bin/../lib/easel/libc
exec "$libc"/ld-linux-*.so.[12] --argv0 "$bin/easel" --library-path "$libc" "$bin/easel-program" "$@"
