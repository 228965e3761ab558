"""Stands in for Entra ID, Azure Resource Manager and Azure Service Operator."""

import json
import time
from threading import Thread

from cloud import PASSWORD, TOKEN, Cloud, Request
from management import CERTIFICATE, apply, define, get
from objects import VERSION, Object

LOGIN = "https://login.microsoftonline.com/tenant"
PROVIDERS = "/subscriptions/subscription/resourceGroups/own/providers"
IDENTITY = f"{PROVIDERS}/Microsoft.ManagedIdentity/userAssignedIdentities/nodes"
OPERATOR_KINDS = {
    "ResourceGroup": "resources.azure.com/v1api20200601",
    "VirtualNetwork": "network.azure.com/v1api20201101",
    "VirtualNetworksSubnet": "network.azure.com/v1api20201101",
    "NatGateway": "network.azure.com/v1api20220701",
    "PrivateEndpoint": "network.azure.com/v1api20220701",
    "BastionHost": "network.azure.com/v1api20220701",
}
SIZE = {
    "resourceType": "virtualMachines",
    "name": "Standard_D2s_v5",
    "locationInfo": [{"location": "westeurope", "zones": ["1", "2", "3"]}],
    "capabilities": [
        {"name": "vCPUs", "value": "2"},
        {"name": "MemoryGB", "value": "8"},
        {"name": "CpuArchitectureType", "value": "x64"},
    ],
}


def run_operator() -> None:
    """Reports every resource as ready. Those named own* exist already, and so lack the provider's tags."""
    ready = {"type": "Ready", "status": "True", "reason": "Succeeded", "lastTransitionTime": "2020-01-01T00:00:00Z"}
    while True:
        time.sleep(3)
        for each in get(",".join(OPERATOR_KINDS)):
            if not each.get("status"):
                name = each["metadata"]["name"]
                tags = {} if name.startswith("own") else each["spec"].get("tags", {})
                head = {"apiVersion": each["apiVersion"], "kind": each["kind"], "metadata": {"name": name}}
                apply([head | {"status": {"id": name, "tags": tags, "conditions": [ready]}}])


class Azure(Cloud):
    port = 443
    hosts = ["login.microsoftonline.com", "management.azure.com"]
    variables = {"SSL_CERT_FILE": str(CERTIFICATE), "EXP_MACHINE_POOL": "false", "EXP_ASO_API": "false"}
    cases = {
        "default": ("", ['"vmSize":"Standard_D2s_v5"', '"diskSizeGB":128', f"/{VERSION[1:]}"]),
        "identity": (
            f"identity={IDENTITY} image={PROVIDERS}/Microsoft.Compute/images/kube-{{version}} zone=2 diskGiB=2048",
            [IDENTITY, f"images/kube-{VERSION[1:]}"],
        ),
        "network": (
            "vnet=own vnetResourceGroup=own controlPlaneSubnet=first workerSubnet=second workerSecurityGroup=own",
            [f"{PROVIDERS}/Microsoft.Network/virtualNetworks/own/subnets/first"],
        ),
    }
    changes = "workers.diskGiB=30 zone=3 clientID=other"

    def __init__(self) -> None:
        super().__init__()
        self.resources: dict[str, Object] = {}
        for kind, api_version in OPERATOR_KINDS.items():
            define(api_version, kind)
        Thread(target=run_operator, daemon=True).start()

    def credentials(self) -> dict[str, str]:
        return {"clientSecret": PASSWORD}

    def respond(self, request: Request) -> tuple[int, Object]:
        path, name = request.path, request.path.split("/")[-1]
        if name == "instance":
            return 200, {"tenant_discovery_endpoint": f"{LOGIN}/v2.0/.well-known/openid-configuration"}
        if name == "openid-configuration":
            return 200, {"issuer": f"{LOGIN}/v2.0", "authorization_endpoint": LOGIN, "token_endpoint": f"{LOGIN}/token"}
        if name == "token" and PASSWORD in request.body:
            return 200, {"access_token": TOKEN, "expires_in": 3600}
        if request.authorization != f"Bearer {TOKEN}":
            return 401, {}
        if name == "skus":
            return 200, {"value": [SIZE, {"resourceType": "availabilitySets", "name": "Aligned"}]}
        if name == "inboundNatRules":
            return 200, {"value": []}
        if path == IDENTITY:
            return 200, {"properties": {"clientId": "nodes"}}
        if request.method == "PUT":
            if "/virtualMachines/" in path:
                interfaces = [each for key, each in self.resources.items() if key in request.body]
                self.machine_requests[name] = request.body + json.dumps(interfaces)
                return 403, {}
            self.resources[path] = json.loads(request.body) | {"id": path, "name": name}
        return (200, self.resources[path]) if path in self.resources else (404, {})
