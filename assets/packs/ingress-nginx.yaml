name: ingress-nginx
description: An ingress controller on node ports; its project has ended
kind: addon
dependsOn: []
manifests:
  - https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-{version}/deploy/static/provider/baremetal/deploy.yaml
palette: [nginx]
