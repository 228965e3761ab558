#!/bin/bash
# The provider for `azure` accepts Easel's objects and their updates, and requests the first machine.
# deadline: 20
# files: Tests/Providers
# needs: PROGRAMS/infrastructure-azure/manager
# real: an API server; the caller's Cluster API and provider, with their webhooks
# stand-ins: the environment's API, which boots nothing
install_missing /usr/lib/python3/dist-packages/yaml:python3-yaml

"$LAB_DIR/kube-test.sh" /usr/bin/python3 "$LAB_CHECKOUT/Tests/Providers/providers.py" "$PROGRAMS" azure
