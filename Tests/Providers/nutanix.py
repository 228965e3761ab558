"""Stands in for Prism Central, which has every cluster, subnet, image and category that it is asked for."""

import base64
import json
import re

from cloud import PASSWORD, Cloud, Request
from management import CERTIFICATE, kubectl
from objects import VERSION, Object

ENTITIES: dict[str, Object] = {
    "clusters": {"$objectType": "clustermgmt.v4.config.Cluster", "config": {"clusterFunction": ["AOS"]}},
    "subnets": {"$objectType": "networking.v4.config.Subnet", "subnetType": "OVERLAY"},
    "images": {"$objectType": "vmm.v4.content.Image"},
    "categories": {"$objectType": "prism.v4.config.Category"},
}


class Nutanix(Cloud):
    port = 9440
    variables = {"NUTANIX_ENDPOINT": ""}
    changes = "certificate=ignore memoryGiB=16 workers.subnet=vlan1"

    def __init__(self) -> None:
        super().__init__()
        self.cases = {
            "default": (f"ca='{CERTIFICATE.read_text()}'", [f"id-kube-{VERSION}", "id-PE1", "id-vlan0", "UefiBoot"]),
            "smallest": (
                "certificate=ignore bootType=legacy memoryGiB=2 diskGiB=20",
                ["LegacyBoot", f'"memorySizeBytes":{2 << 30}', f'"diskSizeBytes":{20 << 30}'],
            ),
        }

    def credentials(self) -> dict[str, str]:
        login = {"prismCentral": {"username": "easel", "password": PASSWORD}}
        return {"credentials": json.dumps([{"type": "basic_auth", "data": login}])}

    def check_webhook(self, template: Object) -> None:
        """This provider's only webhook refuses nothing: it fills in a missing image name."""
        template["metadata"]["name"] = "no-image-name"
        del template["spec"]["template"]["spec"]["image"]["name"]
        created = json.loads(kubectl("create", "-f-", "-ojson", stdin=json.dumps(template)))
        assert "name" in created["spec"]["template"]["spec"]["image"], created

    def respond(self, request: Request) -> tuple[int, Object]:
        if request.authorization != "Basic " + base64.b64encode(f"easel:{PASSWORD}".encode()).decode():
            return 401, {}
        kind = request.path.split("/")[-1]
        if request.method == "OPTIONS":
            return 200, {"data": "v4.2"}
        if (request.method, kind) == ("POST", "vms"):
            self.machine_requests[json.loads(request.body)["name"]] = request.body
            return 403, {}
        if kind not in ENTITIES:
            return 200, {"metadata": {"totalAvailableResults": 0}}
        fields = dict(re.findall(r"(\w+) eq '(.*?)'", request.query.get("$filter", "")))
        entity = ENTITIES[kind] | fields | {"extId": "-".join(["id", *fields.values()])}
        return 200, {"data": [entity], "metadata": {"totalAvailableResults": 1}}
