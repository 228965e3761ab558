"""Installations and removals that fail, and objects that the API server or another controller has a say in."""

from harness import AgentWrites, wait_until
from upgrades import DEFINITIONS, UpgradeCase, config_map, definition, healthy, manifest, workload


class FailureTests(UpgradeCase):
    def prices(self, namespace):
        return self.server.get(f"/api/v1/namespaces/{namespace}/configmaps/prices")["data"]

    def test_a_failed_hook_is_rolled_back_and_no_hook_runs_again(self):
        templates = "rollback-hook/{}/till/templates/all.yaml"
        failing = (self.user.home / templates.format("2.0.0")).read_text()
        self.user.write(templates.format("1.0.0"), failing.replace("v: b", "v: a").replace("broken", "till"))
        self.user.write(templates.format("2.0.0"), f"{failing}---\n{config_map('added')}")
        self.install("rollback-hook/1.0.0", states=healthy("1.0.0", "till"))
        writes = AgentWrites()
        self.install("rollback-hook/2.0.0", states={"till": "1.0.0 Failed"})
        self.assertRegex(self.server.add_ons()["till"]["message"], "1.0.0 was installed again: .*post-upgrade hooks")
        self.assertEqual(self.prices("rollback-hook"), {"v": "a"})
        self.assertIsNone(self.server.get("/api/v1/namespaces/rollback-hook/configmaps/added"))
        self.assertEqual(sum(w.startswith(("create", "patch")) and "/jobs" in w for w in writes()), 1, writes())

    def test_a_refused_change_is_rolled_back(self):
        self.install("rollback-immutable/1.0.0", states=healthy("1.0.0", "till"))
        # Version 2 cannot adopt this object, so its rollback must not delete it.
        maps = "/api/v1/namespaces/rollback-immutable/configmaps"
        self.server.send("POST", maps, config_map("foreign", v="a") | {"immutable": True})
        self.replace("rollback-immutable/2.0.0/till.yaml", "---\n", f"---\n{config_map('foreign', v='b')}\n---\n")
        self.install("rollback-immutable/2.0.0", states={"till": "1.0.0 Failed"})
        self.assertRegex(self.server.add_ons()["till"]["message"], "1.0.0 was installed again: .*immutable")
        self.assertEqual(self.prices("rollback-immutable"), {"v": "a"})
        self.existing(f"{maps}/foreign")

    def test_a_failed_removal_is_the_state_of_its_layer_alone(self):
        self.replace("delete-hook/1.0.0/till/templates/all.yaml", "pre-delete", "pre-delete, easel.test/stuck: a")
        self.install("delete-hook/1.0.0", states=healthy("1.0.0", "keep", "till"))
        self.install("delete-hook/2.0.0", states={"keep": "2.0.0 Healthy", "till": "1.0.0 Removing"})
        job = "/apis/batch/v1/namespaces/delete-hook/jobs/bye"

        def let_the_hook_fail():
            self.server.send("PATCH", job, {"metadata": {"annotations": {"easel.test/stuck": None}}})
            return self.server.add_ons()["till"]["phase"] == "Failed"

        self.wait(let_the_hook_fail)
        self.assertEqual(self.server.add_ons()["keep"]["phase"], "Healthy")
        self.assertRegex(self.server.add_ons()["till"]["message"], "^its removal has failed: .*bye")
        self.user.define("delete-hook/1.0.0")
        self.wait(lambda: not let_the_hook_fail())
        self.wait_for_states(healthy("1.0.0", "keep", "till"))
        releases = self.server.get("/api/v1/namespaces/delete-hook/secrets?labelSelector=owner=helm")["items"]
        self.assertEqual([each["metadata"]["labels"]["status"] for each in releases], ["deployed"])


class ObjectTests(UpgradeCase):
    def test_nulls_in_custom_resources_have_the_effect_of_kubectl_create(self):
        text, free = {"type": "string"}, {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
        racks = {"type": "array", "items": {"type": "object", "properties": {"label": text}}}
        properties = {"plain": text, "defaulted": text | {"default": "a"}, "values": free, "racks": racks}
        properties |= {"nullable": text | {"nullable": True, "default": "a"}, "empty": free}
        properties["map"] = {"type": "object", "additionalProperties": text}
        spec = dict.fromkeys(properties) | {"values": {"a": None}, "racks": [{"label": None}], "map": {"a": None}}

        def tank(name):
            return manifest("shop.example/v1", "Tank", name, spec=spec)

        layer = {"crds": [definition("Tank", **properties)], "templates": [tank("chart")], "manifests": [tank("file")]}
        self.addCleanup(self.server.send, "DELETE", f"{DEFINITIONS}/cellars.shop.example")
        profile = self.write_profile("nulls", "1.0.0", tanks=layer)
        self.install("empty-field", profile, states=healthy("1.0.0", "cellar", "tanks"))
        self.assertEqual(self.server.get("/apis/shop.example/v1/namespaces/empty-field/cellars/main")["spec"], {})
        tanks = "/apis/shop.example/v1/namespaces/nulls/tanks"
        expected = self.server.send("POST", tanks, tank("created"))["spec"]
        for name in ("chart", "file"):
            self.assertEqual(self.server.get(f"{tanks}/{name}")["spec"], expected, name)

    def test_only_a_webhook_whose_server_comes_later_lets_the_next_layer_start(self):
        def guard(name):
            service = {"name": name, "namespace": "guards"}
            hook = {"name": "check.shop.example", "sideEffects": "None", "admissionReviewVersions": ["v1"]}
            hooks = [hook | {"clientConfig": {"service": service}}]
            spec = {"selector": {"app": name}, "ports": [{"port": 443}]}
            return [
                manifest("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", name, webhooks=hooks),
                manifest("v1", "Service", name, spec=spec),
            ]

        layers = {"early": {"manifests": guard("late")}, "late": {"templates": [workload("Deployment", "late")]}}
        api = {"group": "late.example", "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 100}
        api["service"] = {"name": "late", "namespace": "guards"}
        layers["early"]["manifests"].append(
            manifest("apiregistration.k8s.io/v1", "APIService", "v1.late.example", spec=api)
        )
        self.addCleanup(self.server.send, "DELETE", "/apis/apiregistration.k8s.io/v1/apiservices/v1.late.example")
        layers["own"] = {"manifests": [*guard("own"), workload("Deployment", "own")]}
        layers["last"] = {"manifests": [workload("Deployment", "last")]}
        states = dict.fromkeys(["base", "early", "own"], "1.0.0 Installing") | healthy("1.0.0", "server", "late")
        self.install(
            "webhook-first", self.write_profile("guards", "1.0.0", **layers), states=states | {"last": "Pending"}
        )
        self.wait(lambda: "no pod serves guards/own" in self.server.add_ons()["own"]["message"])
        self.assertEqual(self.server.add_ons()["last"]["phase"], "Pending")

    def test_ignored_fields_are_left_to_others_and_the_rest_is_repaired(self):
        hook = {"name": "check.shop.example", "failurePolicy": "Ignore", "sideEffects": "None", "timeoutSeconds": 5}
        hook |= {"admissionReviewVersions": ["v1"], "clientConfig": {"url": "https://check.shop.example/"}}
        kind = "ValidatingWebhookConfiguration"
        chart = {"templates": [manifest("admissionregistration.k8s.io/v1", kind, "fields", webhooks=[hook])]}
        chart["ignoreFields"] = [{"kind": kind, "name": "fields", "path": "/webhooks/*/failurePolicy"}]
        files = {"manifests": [config_map("prices", mine="a", theirs="a")]}
        ignored = [{"kind": "ConfigMap", "path": "/data/theirs"}]

        def install(version):
            profile = self.write_profile("fields", version, chart=chart, files=files)
            self.install(profile, states=healthy(version, "chart", "files"), ignoreFields=ignored)

        hooks = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/fields"
        prices = "/api/v1/namespaces/fields/configmaps/prices"

        def state():
            found = self.server.get(hooks)["webhooks"][0]
            return found["failurePolicy"], found["timeoutSeconds"], self.server.get(prices)["data"]

        install("1.0.0")
        self.assertEqual(state(), ("Ignore", 5, {"mine": "a", "theirs": "a"}))
        self.server.send("PATCH", hooks, {"webhooks": [hook | {"failurePolicy": "Fail", "timeoutSeconds": 9}]})
        self.server.send("PATCH", prices, {"data": {"mine": "b", "theirs": "b"}})
        expected = ("Fail", 5, {"mine": "a", "theirs": "b"})
        wait_until(state, lambda: state() == expected)
        install("2.0.0")
        self.assertEqual(state(), expected)

    def test_an_ignored_field_is_not_shown_as_drift(self):
        layer = {"manifests": [config_map(name, mine="a", theirs="a") for name in ("quiet", "loud")], "drift": "show"}
        layer["ignoreFields"] = [{"kind": "ConfigMap", "path": "/data/theirs"}]
        self.install(self.write_profile("shown", "1.0.0", a=layer), states=healthy("1.0.0", "a"))
        self.server.send("PATCH", "/api/v1/namespaces/shown/configmaps/quiet", {"data": {"theirs": "b"}})
        self.server.send("PATCH", "/api/v1/namespaces/shown/configmaps/loud", {"data": {"mine": "b"}})
        self.assertRegex(self.wait(lambda: self.condition("Drifted")), "^ConfigMap/shown/loud: ")
        self.assertEqual(self.server.get("/api/v1/namespaces/shown/configmaps/loud")["data"]["mine"], "b")
