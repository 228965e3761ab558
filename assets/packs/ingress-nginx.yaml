name: ingress-nginx
description: An ingress controller on node ports; its project has ended
kind: addon
versions: [v1.15.1]
manifests:
  - https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-{version}/deploy/static/provider/baremetal/deploy.yaml
palette: [nginx]
