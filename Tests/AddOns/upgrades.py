"""What the tests of upgrades share: profiles written from objects, and an agent that runs for the whole test."""

import json

from harness import DEFINITION, Server, wait_until
from test_inputs import UserCase

INVENTORIES = "/api/v1/namespaces/easel-system/secrets?labelSelector=easel.dev/inventory"
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


def manifest(api_version, kind, name, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}} | fields


def config_map(name, **data):
    return manifest("v1", "ConfigMap", name, data=data)


def claim(name):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return manifest("v1", "PersistentVolumeClaim", name, spec=spec)


def workload(kind, name, image="shop.example/till:1", volumes=(), **spec):
    pod = {"containers": [{"name": "main", "image": image}], "volumes": list(volumes)}
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    return manifest(
        "apps/v1", kind, name, spec={"selector": {"matchLabels": {"app": name}}, "template": template} | spec
    )


def definition(kind, **properties):
    plural = f"{kind.lower()}s"
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": properties}}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    names = {"kind": kind, "plural": plural}
    spec = {"group": "shop.example", "scope": "Namespaced", "names": names, "versions": [version]}
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{plural}.shop.example", spec=spec)


class UpgradeCase(UserCase):
    def setUp(self):
        super().setUp()
        self.server = Server()
        self.forget_add_ons()
        self.addCleanup(self.forget_add_ons)
        self.enterContext(self.server.simulated_pods())
        self.agent = None

    def forget_add_ons(self):
        self.server.send("DELETE", DEFINITION)
        self.server.send("DELETE", INVENTORIES)

    def write_profile(self, name, version, **layers):
        """A layer has lists of objects in `manifests`, `templates` and `crds`. Its namespace is the profile's name."""
        folder, forms = f"{name}/{version}", []
        for layer, fields in layers.items():
            form = {"name": layer, "kind": "addon", "version": version, "namespace": name} | fields
            for part in ("manifests", "templates", "crds"):
                if part in form:
                    self.user.write(
                        f"{folder}/{layer}/{part}/all.yaml", "\n---\n".join(map(json.dumps, form.pop(part)))
                    )
            if "manifests" in fields:
                self.user.run("mv", f"{folder}/{layer}/manifests/all.yaml", f"{folder}/{layer}.yaml")
                form["manifests"] = [f"{layer}.yaml"]
            if "templates" in fields:
                self.user.write(f"{folder}/{layer}/Chart.yaml", f"{{apiVersion: v2, name: {layer}, version: 1.0.0}}")
                form["chart"] = layer
            forms.append(form)
        spec = {"version": version, "layers": forms}
        self.user.write(f"{folder}/profile.yaml", json.dumps(manifest("easel.internal/v1", "Profile", name, spec=spec)))
        return folder

    def install(self, *folders, states, **fields):
        """Changes the definition, and waits until the add-ons are in these states, each `VERSION PHASE`."""
        self.user.define(*folders, **fields)
        self.agent = self.agent or self.enterContext(self.user.agent())
        self.wait_for_states(states)

    def wait_for_states(self, states):
        def probe():
            resource = self.server.get(DEFINITION)
            status = resource.get("status", {})
            found = {a["name"]: f"{a.get('version', '')} {a['phase']}".strip() for a in status.get("addOns", [])}
            return status.get("observedGeneration") == resource["metadata"]["generation"] and found == states

        self.wait(probe)

    def wait(self, probe):
        """Binds claims meanwhile, as no controller does."""

        def bind_and_probe():
            for each in self.server.get("/api/v1/persistentvolumeclaims?labelSelector=easel.dev/layer")["items"]:
                if each["status"]["phase"] != "Bound":
                    path = "/api/v1/namespaces/{namespace}/persistentvolumeclaims/{name}/status"
                    self.server.send("PATCH", path.format(**each["metadata"]), {"status": {"phase": "Bound"}})
            return probe()

        log = self.user.home / "agent.log"
        return wait_until(lambda: f"{self.server.add_ons()}\n{log.read_text()}", bind_and_probe, interval=0.2)

    def uids(self, *paths):
        """None for an object that does not exist or is being deleted: no controller removes finalizers."""
        found = {path: (self.server.get(path) or {}).get("metadata", {}) for path in paths}
        return {path: None if "deletionTimestamp" in each else each.get("uid") for path, each in found.items()}

    def existing(self, *paths):
        uids = self.uids(*paths)
        self.assertNotIn(None, uids.values(), uids)
        return uids

    def condition(self, name):
        conditions = self.server.get(DEFINITION)["status"]["conditions"]
        return next(each.get("message", "") for each in conditions if each["type"] == name)

    def kept(self):
        return set(filter(None, self.condition("DataKept").partition(": ")[0].split(", ")))


def healthy(version, *layers):
    return dict.fromkeys(layers, f"{version} Healthy")
