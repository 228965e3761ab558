name: argo-cd
description: Deploys applications from Git repositories
kind: addon
dependsOn: []
namespace: argocd
repository: https://argoproj.github.io/argo-helm
chart: argo-cd
palette: [argocd]
