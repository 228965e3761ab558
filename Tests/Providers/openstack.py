"""Stands in for Keystone, Nova, Neutron, Glance, Cinder and Octavia, as collections that keep what they are sent."""

import json
import re
from collections import defaultdict
from uuid import uuid4

from cloud import PASSWORD, TOKEN, Cloud, Request
from management import CERTIFICATE, define
from objects import VERSION, Object

URL = "https://127.0.0.1:5000"
NETWORK, SUBNET = str(uuid4()), str(uuid4())
SERVICES = {"compute": "v2.1/", "network": "", "image": "", "volumev3": "v3/", "load-balancer": ""}
DEFAULTS: dict[str, Object] = {
    "floatingips": {"floating_ip_address": "192.0.2.100"},
    "loadbalancers": {"provisioning_status": "ACTIVE", "vip_port_id": "vip", "vip_address": "192.0.2.101"},
    "volumes": {"status": "available"},
}


class OpenStack(Cloud):
    port = 5000
    cases = {
        "default": ("", [f'"imageRef":"id-kube-{VERSION}"', '"flavorRef":"id-medium"']),
        "volumes": (
            "bootVolumeGiB=50 bootVolumeType=fast zone=a controlPlaneZones=b dnsServer=192.0.2.53",
            ['"source_type":"volume"', '"availability_zone":"b"'],
        ),
        "internal": ("externalNetwork=none network=own", [NETWORK]),
        "kube-vip": (
            "loadBalancer=none network=own subnet=own controlPlaneAddress=192.0.2.10",
            [SUBNET, '"allowed_address_pairs": [{"ip_address": "192.0.2.10"}]', '"security_groups": ["'],
        ),
    }
    changes = "dnsServer=192.0.2.54 controlPlaneZones=a,b workers.workerFlavor=medium"

    def __init__(self) -> None:
        super().__init__()
        define("openstack.k-orc.cloud/v1alpha1", "Image")
        self.collections: dict[str, list[Object]] = defaultdict(list)
        existing: list[tuple[str, str, Object]] = [
            ("networks", "public", {"router:external": True}),
            ("networks", "own", {"id": NETWORK, "subnets": [SUBNET]}),
            ("subnets", "own", {"id": SUBNET, "network_id": NETWORK, "cidr": "192.0.2.0/24"}),
            ("images", f"kube-{VERSION}", {}),
            ("flavors", "medium", {}),
            ("flavors", "large", {}),
        ]
        for kind, name, fields in existing:
            self.collections[kind].append({"id": f"id-{name}", "name": name} | fields)

    def credentials(self) -> dict[str, str]:
        auth = {"auth_url": f"{URL}/v3", "user_id": "easel", "password": PASSWORD, "project_id": "project"}
        return {"clouds.yaml": json.dumps({"clouds": {"openstack": {"auth": auth}}}), "cacert": CERTIFICATE.read_text()}

    def respond(self, request: Request) -> tuple[int, Object]:
        if request.path == "/v3/auth/tokens" and (PASSWORD in request.body or request.authorization == TOKEN):
            catalog = [
                {"type": name, "endpoints": [{"interface": "public", "url": f"{URL}/{name}/{version}"}]}
                for name, version in SERVICES.items()
            ]
            token = {"catalog": catalog, "project": {"id": "project"}, "expires_at": "2100-01-01T00:00:00Z"}
            return 201 if request.method == "POST" else 200, {"token": token}
        if request.authorization != TOKEN:
            return 401, {}
        path = re.sub(r"^/[^/]+/(v[\d.]+/)?(lbaas/)?|/detail$", "", request.path).replace("-", "_")
        if request.path == "/compute/v2.1/":
            return 200, {"version": {"id": "v2.1", "status": "CURRENT", "min_version": "2.1", "version": "2.90"}}
        if not path:
            return 200, {"versions": [{"id": "v3.0" if "volume" in request.path else "v2.0", "status": "CURRENT"}]}
        if path == "os_availability_zone":
            return 200, {"availabilityZoneInfo": [{"zoneName": n, "zoneState": {"available": True}} for n in "ab"]}
        if (request.method, path) == ("POST", "servers"):
            name = json.loads(request.body)["server"]["name"]
            ports = [port for port in self.collections["ports"] if port["id"] in request.body]
            self.machine_requests[name] = request.body + json.dumps(ports)
            return 403, {}
        return self.access(request, *path.split("/")[:2])

    def access(self, request: Request, kind: str, identifier: str = "") -> tuple[int, Object]:
        items, singular = self.collections[kind], kind.removesuffix("s")
        fields = json.loads(request.body or "{}").get(singular, {})
        if identifier:
            item = next((each for each in items if each["id"] == identifier), {})
            item.update(fields)
            return 200 if item else 404, {singular: item}
        if request.method == "POST":
            items.append({"id": uuid4().hex, "project_id": "project", "status": "ACTIVE"} | fields)
            items[-1].update(DEFAULTS.get(kind, {}))
            return 202, {singular: items[-1]}
        for key, value in request.query.items():
            items = [each for each in items if str(each.get(key)).lower() == value.lower()]
        return 200, {kind: items}
