#!/bin/bash
# Pull requests on a protected branch work as the manual says, in each way that Gitea can merge them. The sites follow a renamed repository.
# deadline: 10
# real: Gitea; git over HTTP
# stand-ins: simulated hosts
# files: Tests/Fleet/harness.py

micromamba create --yes --quiet --no-deps --no-rc --prefix "$WORK/gitea" --channel conda-forge gitea=1.25.5
GITEA=$WORK/gitea/bin/gitea python3 -B "$LAB_CHECKOUT/Tests/Fleet/test_gitea.py"
