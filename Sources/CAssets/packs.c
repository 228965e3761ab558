#include "CAssets.h"

static const unsigned char argo_cd[] = {
#embed "../../assets/packs/argo-cd.yaml"
};
static const unsigned char aws_ebs_csi[] = {
#embed "../../assets/packs/aws-ebs-csi.yaml"
};
static const unsigned char azure_disk_csi[] = {
#embed "../../assets/packs/azure-disk-csi.yaml"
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
static const unsigned char cloud_provider_aws[] = {
#embed "../../assets/packs/cloud-provider-aws.yaml"
};
static const unsigned char cloud_provider_azure[] = {
#embed "../../assets/packs/cloud-provider-azure.yaml"
};
static const unsigned char cloud_provider_gcp[] = {
#embed "../../assets/packs/cloud-provider-gcp.yaml"
};
static const unsigned char cloud_provider_nutanix[] = {
#embed "../../assets/packs/cloud-provider-nutanix.yaml"
};
static const unsigned char cloud_provider_openstack[] = {
#embed "../../assets/packs/cloud-provider-openstack.yaml"
};
static const unsigned char cloud_provider_vsphere[] = {
#embed "../../assets/packs/cloud-provider-vsphere.yaml"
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
static const unsigned char gcp_pd_csi[] = {
#embed "../../assets/packs/gcp-pd-csi.yaml"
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
static const unsigned char metallb_addresses[] = {
#embed "../../assets/packs/metallb-addresses.yaml"
};
static const unsigned char metrics_server[] = {
#embed "../../assets/packs/metrics-server.yaml"
};
static const unsigned char network_policies[] = {
#embed "../../assets/packs/network-policies.yaml"
};
static const unsigned char nutanix_csi[] = {
#embed "../../assets/packs/nutanix-csi.yaml"
};
static const unsigned char openstack_cinder_csi[] = {
#embed "../../assets/packs/openstack-cinder-csi.yaml"
};
static const unsigned char traefik[] = {
#embed "../../assets/packs/traefik.yaml"
};
static const unsigned char traefik_on_nodes[] = {
#embed "../../assets/packs/traefik-on-nodes.yaml"
};
static const unsigned char victoria_logs[] = {
#embed "../../assets/packs/victoria-logs.yaml"
};
static const unsigned char vsphere_csi[] = {
#embed "../../assets/packs/vsphere-csi.yaml"
};

static const cassets_file files[] = {
    {"argo-cd.yaml", argo_cd, sizeof argo_cd},
    {"aws-ebs-csi.yaml", aws_ebs_csi, sizeof aws_ebs_csi},
    {"azure-disk-csi.yaml", azure_disk_csi, sizeof azure_disk_csi},
    {"calico.yaml", calico, sizeof calico},
    {"calico-operator.yaml", calico_operator, sizeof calico_operator},
    {"cert-manager.yaml", cert_manager, sizeof cert_manager},
    {"cilium.yaml", cilium, sizeof cilium},
    {"cloud-provider-aws.yaml", cloud_provider_aws, sizeof cloud_provider_aws},
    {"cloud-provider-azure.yaml", cloud_provider_azure, sizeof cloud_provider_azure},
    {"cloud-provider-gcp.yaml", cloud_provider_gcp, sizeof cloud_provider_gcp},
    {"cloud-provider-nutanix.yaml", cloud_provider_nutanix, sizeof cloud_provider_nutanix},
    {"cloud-provider-openstack.yaml", cloud_provider_openstack, sizeof cloud_provider_openstack},
    {"cloud-provider-vsphere.yaml", cloud_provider_vsphere, sizeof cloud_provider_vsphere},
    {"cluster-autoscaler.yaml", cluster_autoscaler, sizeof cluster_autoscaler},
    {"flannel.yaml", flannel, sizeof flannel},
    {"gateway-api.yaml", gateway_api, sizeof gateway_api},
    {"gcp-pd-csi.yaml", gcp_pd_csi, sizeof gcp_pd_csi},
    {"ingress-nginx.yaml", ingress_nginx, sizeof ingress_nginx},
    {"kube-prometheus-stack.yaml", kube_prometheus_stack, sizeof kube_prometheus_stack},
    {"local-path.yaml", local_path, sizeof local_path},
    {"longhorn.yaml", longhorn, sizeof longhorn},
    {"metallb.yaml", metallb, sizeof metallb},
    {"metallb-addresses.yaml", metallb_addresses, sizeof metallb_addresses},
    {"metrics-server.yaml", metrics_server, sizeof metrics_server},
    {"network-policies.yaml", network_policies, sizeof network_policies},
    {"nutanix-csi.yaml", nutanix_csi, sizeof nutanix_csi},
    {"openstack-cinder-csi.yaml", openstack_cinder_csi, sizeof openstack_cinder_csi},
    {"traefik.yaml", traefik, sizeof traefik},
    {"traefik-on-nodes.yaml", traefik_on_nodes, sizeof traefik_on_nodes},
    {"victoria-logs.yaml", victoria_logs, sizeof victoria_logs},
    {"vsphere-csi.yaml", vsphere_csi, sizeof vsphere_csi},
};

const cassets_file *cassets_packs(size_t *count) {
  *count = sizeof files / sizeof files[0];
  return files;
}
