#!/bin/bash
# Prints a hash of all that the programs are built from. Documents are not part of it.
set -euo pipefail
cd "$(dirname "$0")/.."
find Package.swift Sources assets -type f ! -name '*.md' ! -name '*.pot' -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum | cut -c1-12
