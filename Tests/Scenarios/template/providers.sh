#!/bin/bash
# The objects of each environment equal its provider's own template, apart from listed differences.
# deadline: 5
# files: Tests/Providers
# needs: TEMPLATES/aws.yaml
# real: the providers' templates
install_missing /usr/lib/python3/dist-packages/yaml:python3-yaml

/usr/bin/python3 "$LAB_CHECKOUT/Tests/Providers/templates.py" "$TEMPLATES"
