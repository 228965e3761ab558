"""`easel apply` and a real API server judge the same manifests, each with one seeded mistake."""

import copy
import json
import random
import re
import urllib.error

from harness import Server, wait_until
from test_inputs import UserCase

PATHS = {
    "Deployment": "/apis/apps/v1/namespaces/default/deployments",
    "Service": "/api/v1/namespaces/default/services",
    "Crate": "/apis/shop.example/v1/namespaces/default/crates",
    "CustomResourceDefinition": "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
}
VALUES = ["text", "80", "512MB", "1Gi", 7, 1.5, True, None, [], ["a"], {}, {"a": "b"}]
# How the server says that an object does not fit its schema.
SCHEMA_ERRORS = r"failed to create typed patch object|quantities must match"


def places(value):
    for key in value if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else []:
        yield value, key
        yield from places(value[key])


def with_mistake(original, chance):
    changed = copy.deepcopy(original)
    parent, key = chance.choice([*places(changed["spec"]), *places(changed["metadata"]["labels"])])
    if isinstance(key, str) and chance.random() < 0.3:
        parent[key + "x"] = parent.pop(key)
    else:
        parent[key] = chance.choice(VALUES)
    return changed


class SchemaTests(UserCase):
    def setUp(self):
        super().setUp()
        self.easel("site", "init")
        self.server = Server()

    def refusal(self, manifest, query="&dryRun=All"):
        path = f"{PATHS[manifest['kind']]}/{manifest['metadata']['name']}?fieldManager=test&fieldValidation=Ignore"
        try:
            self.assertIsNotNone(self.server.send("PATCH", path + query, manifest, "application/apply-patch+yaml"))
        except urllib.error.HTTPError as error:
            return error.msg
        return None

    def test_easel_refuses_what_does_not_fit_a_schema_and_nothing_that_the_server_accepts(self):
        convert = ["kubectl", "patch", "--local", "--type=merge", "-p{}", "-ojsonpath={@}{'\\n'}", "-f"]
        *originals, definition = map(json.loads, self.user.run(*convert, "schemas/objects.yaml").splitlines())
        self.assertIsNone(self.refusal(definition, query=""))
        wait_until("the kind is served", lambda: self.server.get(PATHS["Crate"]))
        self.assertEqual([self.refusal(each) for each in originals], [None] * 3)
        for seed in range(8):
            chance = random.Random(seed)
            manifests = [with_mistake(chance.choice(originals), chance) for _ in range(60)]
            self.user.write("schemas/objects.yaml", "\n---\n".join(map(json.dumps, [*manifests, definition])))
            output = self.easel("apply", "-f", "schemas", status=2)
            refused = {int(line) // 2 for line in re.findall(r"error: schemas/objects.yaml:(\d+)", output)}
            for index, manifest in enumerate(manifests):
                reason = self.refusal(manifest)
                if reason is None or re.search(SCHEMA_ERRORS, reason) and "associative list" not in reason:
                    with self.subTest(seed=seed, manifest=manifest, reason=reason):
                        self.assertEqual(index in refused, reason is not None)

    def test_a_mistake_is_named_with_its_place_and_its_fix(self):
        self.assertNotIn("warning", self.easel("apply", "-f", "schemas"))
        for old, new, status, expected in [
            ("replicas:", "replica:", 2, r"objects.yaml:5:3: Deployment has no field spec.replica\n.*mean replicas"),
            ("port: 80,", 'port: "80",', 2, r"spec.ports\[0\].port must be a whole number\n.*remove the quotes"),
            ("64Mi", "64MB", 2, r"memory must be a quantity"),
            ("NodePort", "Nodeport", 2, r"spec.type must be one of ClusterIP, NodePort"),
            ("tier: front", "tier: the front", 2, r"objects.yaml:3:.*the label tier"),
            ("bottles: 6", "botles: 6", 2, r"Crate has no field spec.botles"),
            ("cache, emptyDir", "cash, emptyDir", 0, r"warning: .*objects.yaml:\d+.* without a volume cache"),
        ]:
            with self.subTest(new):
                self.replace("schemas/objects.yaml", old, new)
                output = self.easel("apply", "-f", "schemas", status=status)
                self.replace("schemas/objects.yaml", new, old)
                self.assertRegex(output, expected)

    def test_a_mistake_in_what_a_chart_renders_names_its_template(self):
        self.replace("chart-images/chart/templates/objects.yaml", "containers:", "container:")
        self.assertRegex(self.easel("apply", "-f", "chart-images", status=2), r"templates/objects.yaml.* has no field")
