"""What leaves a layer is deleted only if no layer of the profile has it, will have it, or needs it."""

from upgrades import DEFINITIONS, UpgradeCase, claim, config_map, definition, healthy, manifest, workload


class OwnershipTests(UpgradeCase):
    def test_an_object_keeps_its_uid_wherever_it_moves(self):
        # Each place of an object is a layer and its part. Every place gives an object to every other one.
        places = [("a", "manifests"), ("b", "templates"), ("b", "manifests"), ("c", "templates"), ("d", "manifests")]
        moves = {f"from-{i}-to-{j}": (old, new) for i, old in enumerate(places) for j, new in enumerate(places)}
        dropped = {f"dropped-{i}": (old, None) for i, old in enumerate(places)}

        def profile(version, side):
            layers = {}
            for layer, part in places:
                names = [name for name, move in (moves | dropped).items() if move[side] == (layer, part)]
                layers.setdefault(layer, {})[part] = [config_map(name, version=version) for name in names]
            return self.write_profile("moves", version, **layers)

        maps = "/api/v1/namespaces/moves/configmaps"
        self.install(profile("1.0.0", 0), states=healthy("1.0.0", *"abcd"))
        before = self.existing(*(f"{maps}/{name}" for name in moves))
        self.install(profile("2.0.0", 1), states=healthy("2.0.0", *"abcd"))
        self.assertEqual(self.uids(*before), before)
        found = self.server.get(maps)["items"]
        self.assertEqual({m["metadata"]["name"]: m["data"]["version"] for m in found}, dict.fromkeys(moves, "2.0.0"))
        self.assertNotIn("resource-policy", str(found))
        self.assertEqual(self.kept(), set())

    def test_a_layer_that_waits_protects_what_it_will_have_and_nothing_else(self):
        moved, missing = [config_map("key"), claim("orders")], manifest("shop.example/v1", "Missing", "a")
        old = {"manifests": [*moved, *map(config_map, ["lock", "stale", "a"])]}
        self.install(self.write_profile("waits", "1.0.0", a=old), states=healthy("1.0.0", "a"))
        base = "/api/v1/namespaces/waits"
        before = self.existing(
            f"{base}/configmaps/key", f"{base}/configmaps/lock", f"{base}/persistentvolumeclaims/orders"
        )
        layers = {"a": {"manifests": [config_map("a")]}, "stuck": {"manifests": [missing]}}
        # Helm renders the first chart only with a cluster, and the second only without one.
        layers |= {"b": {"templates": moved}, "c": {"templates": [config_map("lock"), missing]}}
        second = self.write_profile("waits", "2.0.0", **layers)
        template = self.user.home / second / "b/templates/all.yaml"
        template.write_text('{{ if lookup "v1" "Namespace" "" "default" }}\n' + template.read_text() + "\n{{ end }}")
        states = {"a": "2.0.0 Healthy", "stuck": "2.0.0 Installing", "b": "Pending", "c": "Pending"}
        self.install(second, states=states, deleteData=["PersistentVolumeClaim/waits/orders"])
        self.assertEqual(self.uids(*before), before)
        self.assertIsNone(self.server.get(f"{base}/configmaps/stale"))
        self.assertEqual(self.kept(), set())

    def test_a_moved_object_survives_the_rollback_of_its_new_layer(self):
        def profile(version, a, b):
            layers = {"a": {"manifests": [config_map("a"), *a]}, "b": {"templates": [config_map("b"), *b]}}
            layers["b"]["onFailure"] = "rollBack"
            return self.write_profile("returns", version, **layers)

        self.install(profile("1.0.0", [config_map("key")], []), states=healthy("1.0.0", "a", "b"))
        before = self.existing("/api/v1/namespaces/returns/configmaps/key")
        broken = [config_map("key"), workload("Deployment", "till", "shop.example/broken:1")]
        self.install(profile("2.0.0", [], broken), states={"a": "2.0.0 Healthy", "b": "1.0.0 Failed"})
        self.assertEqual(self.uids(*before), before)
        self.assertIsNone(self.server.get("/apis/apps/v1/namespaces/returns/deployments/till"))

    def test_the_reported_cases_lose_nothing(self):
        def versions(number, *cases):
            return [f"{case}/{number}.0.0" for case in cases]

        cases = ["delete-data-shared", "delete-data-reused", "object-moved"]
        others = ["new", "keep", "first", "second"]
        self.install(*versions(1, *cases), states=healthy("1.0.0", "old", "db", *others))
        vouchers = "/apis/shop.example/v1/namespaces/delete-data-shared/vouchers"
        self.server.send("POST", vouchers, manifest("shop.example/v1", "Voucher", "gift"))
        secret = "/api/v1/namespaces/object-moved/secrets/signing-key"
        self.server.send("PATCH", secret, {"data": {"key": "YQ=="}})
        orders = "/api/v1/namespaces/delete-data-reused/persistentvolumeclaims/orders"
        before = self.existing(f"{vouchers}/gift", secret, orders)
        states = healthy("2.0.0", *others)
        self.install(*versions(2, *cases), states=states, deleteData=["old"])
        self.assertEqual(self.kept(), {"PersistentVolumeClaim/delete-data-reused/orders"})
        third = [*versions(2, cases[0]), *versions(3, cases[1]), *versions(2, cases[2])]
        self.install(*third, states=states | healthy("3.0.0", "keep", "store"), deleteData=["db"])
        self.assertEqual(self.kept(), set())
        self.assertEqual(self.uids(*before), before)
        self.assertEqual(self.server.get(secret)["data"], {"key": "YQ=="})

    def test_a_claim_that_moves_to_another_chart_is_not_offered_for_deletion(self):
        self.install("claim-moved/1.0.0", states=healthy("1.0.0", "first", "second"))
        self.install("claim-moved/2.0.0", states=healthy("2.0.0", "first", "second"))
        self.assertEqual(self.kept(), set())

    def test_delete_data_spares_what_other_layers_need(self):
        base = "/api/v1/namespaces/needs"
        old = [manifest("v1", "Namespace", "needs"), claim("mounted"), claim("data-db-0"), claim("unused")]
        old += [definition(kind) for kind in ("Shelf", "Carton", "Pallet", "Spare")]
        volume = {"name": "data", "persistentVolumeClaim": {"claimName": "mounted"}}
        templates = [{"metadata": {"name": "data"}, "spec": claim("data")["spec"]}]
        user = [workload("Deployment", "web", volumes=[volume]), manifest("shop.example/v1", "Shelf", "top")]
        user.append(workload("StatefulSet", "db", volumeClaimTemplates=templates))
        staying = {
            "user": {"manifests": user},
            "chart": {"templates": [config_map("a")], "crds": [definition("Carton")]},
        }
        staying = {name: layer | {"version": "1.0.0"} for name, layer in staying.items()}
        other = {"manifests": [manifest("shop.example/v1", "Pallet", "full")]}
        first = self.write_profile("needs", "1.0.0", old={"manifests": old}, other=other, **staying)
        self.install(first, states=healthy("1.0.0", "old", "other", *staying))
        needed = [base, f"{base}/persistentvolumeclaims/mounted", f"{base}/persistentvolumeclaims/data-db-0"]
        before = self.existing(*needed, *(f"{DEFINITIONS}/{k}s.shop.example" for k in ("shelf", "carton", "pallet")))
        unused = self.existing(f"{base}/persistentvolumeclaims/unused", f"{DEFINITIONS}/spares.shop.example")
        second = self.write_profile("needs", "2.0.0", **staying)
        self.install(second, states=healthy("1.0.0", *staying), deleteData=["old", "Namespace/needs"])
        self.wait(lambda: not any(self.uids(*unused).values()))
        self.assertEqual(self.uids(*before), before)
        self.assertEqual(self.kept(), {"CustomResourceDefinition/pallets.shop.example", "Pallet/needs/full"})

    def test_a_layer_that_returns_unchanged_is_installed_again(self):
        layers = {"a": {"manifests": [config_map("a")], "version": "1.0.0"}}
        both = self.write_profile("again", "1.0.0", **layers, db={"manifests": [claim("orders"), config_map("db")]})
        self.install(both, states=healthy("1.0.0", "a", "db"))
        self.install(self.write_profile("again", "2.0.0", **layers), states=healthy("1.0.0", "a"))
        self.install(both, states=healthy("1.0.0", "a", "db"))
        self.existing("/api/v1/namespaces/again/configmaps/db")
        self.assertEqual(self.kept(), set())
