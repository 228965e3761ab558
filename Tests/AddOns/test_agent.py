"""The cases in cases/ that show only in a cluster: the agent against a real API server. No pod runs."""

import json
import time

from harness import DEFINITION, AgentWrites, Server, role_aggregation, wait_until
from test_inputs import UserCase

SHOP = "/api/v1/namespaces/shop"
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


class AgentTests(UserCase):
    def setUp(self):
        super().setUp()
        self.server = Server()
        self.server.send("DELETE", DEFINITION)
        self.enterContext(self.server.simulated_pods())

    def wait_for(self, name, phase="Healthy", version=None):
        def probe():
            state = self.server.add_ons().get(name, {})
            return state.get("phase") == phase and version in (None, state.get("version")) and state

        return wait_until(lambda: f"{self.server.add_ons()}\n{(self.user.home / 'agent.log').read_text()}", probe)

    def data(self, name):
        return (self.server.get(f"{SHOP}/configmaps/{name}") or {}).get("data")

    def assert_quiet(self):
        # A repair that causes the next one does so within a second or two.
        time.sleep(2)
        writes = AgentWrites()
        time.sleep(6)
        self.assertEqual(writes(), [])

    def test_objects_are_those_of_kubectl_and_helm(self):
        self.write_large_profile()
        twice = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": f"sign-{n}"}} for n in range(20)]
        documents = [json.dumps(each | {"data": {"text": text}}) for each in twice for text in ("first", "second")]
        self.user.write("same-object-twice/objects.yaml", "\n---\n".join(documents))
        self.replace("variable-literal/objects.yaml", "${vars", "$${vars")
        expected = {
            "chart-hidden-file": ("hidden", {"env": "MODE=shop\n"}),
            "template-tag": ("typed", {"word": "shop"}),
            "merge-key": ("merged", {"team": "shop", "floor": "ground"}),
            "merge-key-template": ("merged-template", {"team": "shop", "floor": "ground"}),
            "merge-key-values": ("merged-values", {"size": "s", "door": "open"}),
            "exported-object": ("exported", {"a": "b"}),
            "variable-in-key": ("ports", {"9000": "shop/till:80"}),
            "variable-literal": ("script", {"page.js": "console.log(`${vars.user}`)"}),
        }
        names = [
            *expected,
            "large-profile",
            "same-object-twice",
            "empty-namespace",
            "empty-namespace-chart",
            "duplicate-env",
        ]
        self.user.define(*names, "typed-list")
        with self.user.agent():
            for name in [*names, "typed-list"]:
                self.wait_for(name)
        for case, (name, data) in expected.items():
            self.assertEqual(self.data(name), data, case)
        self.assertEqual({self.data(f"sign-{n}")["text"] for n in range(20)}, {"second"})
        self.assertEqual(self.data("prices-39")["list"].count("\n"), 1700)
        for name in ("nowhere", "nowhere-chart", "shelf"):
            self.assertIsNotNone(self.server.get(f"{SHOP}/configmaps/{name}"), name)
        pod = self.server.get("/apis/apps/v1/namespaces/shop/deployments/twice")["spec"]["template"]["spec"]
        self.assertEqual(pod["containers"][0]["env"], [{"name": "MODE", "value": "b"}])

    def test_a_repair_keeps_a_generated_secret_and_causes_no_other(self):
        self.user.define("chart-random-secret", "aggregated-role")
        with role_aggregation(), self.user.agent():
            self.wait_for("aggregated-role")
            wait_until(
                "aggregation",
                lambda: self.server.get("/apis/rbac.authorization.k8s.io/v1/clusterroles/shop-all")["rules"],
            )
            secret = self.server.get(f"{SHOP}/secrets/random")["data"]
            for path in ("configmaps/beside", "secrets/random"):
                self.server.send("DELETE", f"{SHOP}/{path}")
                wait_until(path, lambda path=path: self.server.get(f"{SHOP}/{path}"))
            self.assert_quiet()
            self.assertEqual(self.server.get(f"{SHOP}/secrets/random")["data"], secret)
        self.assertEqual(len(self.server.get(f"{SHOP}/secrets?labelSelector=name=chart-random-secret")["items"]), 1)

    def test_a_fight_with_another_controller_is_reported_and_backed_off(self):
        self.user.define("merge-key")
        with self.user.agent():
            self.wait_for("merge-key")

            def fight():
                self.server.send("PATCH", f"{SHOP}/configmaps/merged?fieldManager=rival", {"data": {"floor": "roof"}})
                return "rival keeps changing" in self.server.add_ons()["merge-key"].get("message", "")

            wait_until("the conflict is reported", fight)
            fight()
            self.assert_quiet()

    def test_an_operator_is_applied_before_its_kind_exists(self):
        self.user.define("late-kind")
        with self.user.agent():
            wait_until("the operator", lambda: self.server.get("/apis/apps/v1/namespaces/shop/deployments/keeper"))
            text = (self.user.home / "chart-crds/1.0.0/chart/crds/basket.yaml").read_text()
            self.user.run(
                "kubectl",
                "--context=admin",
                "create",
                "-f-",
                stdin=text.replace("basket", "cellar").replace("Basket", "Cellar"),
            )
            self.wait_for("late-kind")
        self.assertIsNotNone(self.server.get("/apis/shop.example/v1/namespaces/shop/cellars/main"))

    def test_a_pod_that_does_not_run_is_named_before_what_waits_for_it(self):
        self.user.define("waiting-webhook")
        with self.user.agent():
            message = self.wait_for("waiting-webhook", "Installing")["message"]
        self.assertRegex(message, r"^Pod/shop/guard: .*; waits for the kind Vault")

    def test_the_definitions_of_a_chart_are_upgraded_and_repaired(self):
        self.user.define("chart-crds/1.0.0")
        with self.user.agent():
            self.wait_for("chart-crds")
            self.user.define("chart-crds/1.1.0")
            self.wait_for("chart-crds", version="1.1.0")
            path = f"{DEFINITIONS}/baskets.shop.example"
            versions = self.server.get(path)["spec"]["versions"]
            self.assertIn("size", versions[0]["schema"]["openAPIV3Schema"]["properties"])
            changed = versions[0] | {"schema": {"openAPIV3Schema": {"type": "object"}}}
            self.server.send("PATCH", path, {"spec": {"versions": [changed]}})
            wait_until("the repair", lambda: self.server.get(path)["spec"]["versions"] == versions)

    def test_the_definitions_of_enabled_subcharts_belong_to_the_layer(self):
        definition = (self.user.home / "chart-crds/1.0.0/chart/crds/basket.yaml").read_text()
        for name in ("barrel", "bucket"):
            self.user.write(f"{name}/Chart.yaml", f"{{apiVersion: v2, name: {name}, version: 1.0.0}}")
            self.user.write(f"{name}/crds/a.yaml", definition.replace("basket", name).replace("Basket", name.title()))
            self.user.run("helm", "package", name, "-d", "nested/chart/charts")
        dependencies = [
            {"name": "barrel", "version": "1.0.0", "alias": "cask", "condition": "cask.enabled"},
            {"name": "bucket", "version": "1.0.0", "condition": "bucket.enabled"},
        ]
        chart = {"apiVersion": "v2", "name": "nested", "version": "1.0.0", "dependencies": dependencies}
        self.user.write("nested/chart/Chart.yaml", json.dumps(chart))
        self.user.write("nested/chart/values.yaml", "{cask: {enabled: false}, bucket: {enabled: false}}")
        needs_cluster = '{{ if not (lookup "v1" "Namespace" "" "default") }}{{ fail "no cluster" }}{{ end }}'
        objects = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: nested}\n"
        self.user.write("nested/chart/templates/a.yaml", needs_cluster + objects)
        self.user.write("nested/values.yaml", "cask: {enabled: true}")
        self.profile("nested", chart="chart", values="values.yaml")
        self.user.define("nested")
        with self.user.agent():
            self.wait_for("nested")
        self.assertIn("easel.dev/layer", self.server.get(f"{DEFINITIONS}/barrels.shop.example")["metadata"]["labels"])
        self.assertIsNone(self.server.get(f"{DEFINITIONS}/buckets.shop.example"))

    def test_a_text_keeps_its_last_line_break_unless_helm_drops_it(self):
        self.user.define("chart-last-newline")
        with self.user.agent():
            self.wait_for("chart-last-newline")
        drops = self.user.run("helm", "version", "--short").startswith(("v4.2.0", "v4.2.1", "v4.2.2", "v4.2.3"))
        self.assertEqual(self.data("motd")["motd"], "open\ntoday" + ("" if drops else "\n"))
