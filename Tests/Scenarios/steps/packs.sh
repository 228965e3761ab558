# packs.sh: compares packs with Helm and kubectl; sourced.
# shellcheck shell=bash

# packs_checked [PACK...]: without names, all that can be installed together.
packs_checked() { "$LAB_DIR/kube-test.sh" python3 "$LAB_CHECKOUT/Tests/AddOns/packs.py" check "$MIRROR" "$@"; }
