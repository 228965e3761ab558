#include "CAssets.h"

static const unsigned char argo_cd[] = {
#embed "../../assets/packs/argo-cd.yaml"
};
static const unsigned char calico[] = {
#embed "../../assets/packs/calico.yaml"
};
static const unsigned char calico_operator[] = {
#embed "../../assets/packs/calico-operator.yaml"
};
static const unsigned char cert_manager[] = {
#embed "../../assets/packs/cert-manager.yaml"
};
static const unsigned char cilium[] = {
#embed "../../assets/packs/cilium.yaml"
};
static const unsigned char cluster_autoscaler[] = {
#embed "../../assets/packs/cluster-autoscaler.yaml"
};
static const unsigned char flannel[] = {
#embed "../../assets/packs/flannel.yaml"
};
static const unsigned char gateway_api[] = {
#embed "../../assets/packs/gateway-api.yaml"
};
static const unsigned char ingress_nginx[] = {
#embed "../../assets/packs/ingress-nginx.yaml"
};
static const unsigned char kube_prometheus_stack[] = {
#embed "../../assets/packs/kube-prometheus-stack.yaml"
};
static const unsigned char local_path[] = {
#embed "../../assets/packs/local-path.yaml"
};
static const unsigned char longhorn[] = {
#embed "../../assets/packs/longhorn.yaml"
};
static const unsigned char metallb[] = {
#embed "../../assets/packs/metallb.yaml"
};
static const unsigned char metrics_server[] = {
#embed "../../assets/packs/metrics-server.yaml"
};
static const unsigned char traefik[] = {
#embed "../../assets/packs/traefik.yaml"
};

static const cassets_file files[] = {
    {"argo-cd.yaml", argo_cd, sizeof argo_cd},
    {"calico.yaml", calico, sizeof calico},
    {"calico-operator.yaml", calico_operator, sizeof calico_operator},
    {"cert-manager.yaml", cert_manager, sizeof cert_manager},
    {"cilium.yaml", cilium, sizeof cilium},
    {"cluster-autoscaler.yaml", cluster_autoscaler, sizeof cluster_autoscaler},
    {"flannel.yaml", flannel, sizeof flannel},
    {"gateway-api.yaml", gateway_api, sizeof gateway_api},
    {"ingress-nginx.yaml", ingress_nginx, sizeof ingress_nginx},
    {"kube-prometheus-stack.yaml", kube_prometheus_stack, sizeof kube_prometheus_stack},
    {"local-path.yaml", local_path, sizeof local_path},
    {"longhorn.yaml", longhorn, sizeof longhorn},
    {"metallb.yaml", metallb, sizeof metallb},
    {"metrics-server.yaml", metrics_server, sizeof metrics_server},
    {"traefik.yaml", traefik, sizeof traefik},
};

const cassets_file *cassets_packs(size_t *count) {
  *count = sizeof files / sizeof files[0];
  return files;
}
