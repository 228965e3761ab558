"""What a site does with its orders."""

import json
import shutil

from harness import ROOT, FleetTest, eventually

FILE = "sites/lyon/cluster-edge.yaml"
HEAD = "apiVersion: easel.internal/v1\nkind: Cluster\nmetadata: {name: edge}\n"


class OrderTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.lyon = self.fleet.add_site("lyon")

    def test_a_local_change_waits_for_a_decision_on_either_side(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("scale cluster edge --workers 2 --yes --wait")
        fleet.hq("rollout --version v1.33.1 --yes")
        self.assertIn("pools.workers.replicas: 2 at the site, 1 in the fleet", lyon.sync())
        self.assertEqual(lyon.spec()["kubernetesVersion"], "v1.32.2")
        fleet.hq("resolve lyon --keep site --yes")
        self.assertEqual(fleet.status("lyon")["causes"], ["Diverged"])
        lyon.sync()
        self.assertEqual((lyon.spec()["kubernetesVersion"], lyon.spec()["pools"][0]["replicas"]), ("v1.33.1", 2))
        self.assertRegex(lyon.easel("audit list"), r"alice \(fleet\) +upgrade")
        lyon.easel("scale cluster edge --workers 0 --yes --wait")
        self.assertIn("Diverged", lyon.sync())
        lyon.easel("fleet resolve --keep fleet --yes")
        self.assertNotIn("Differences", lyon.sync())
        self.assertEqual(lyon.spec()["pools"][0]["replicas"], 1)

    def test_hold_and_approval_apply_to_each_order(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("fleet mode hold")
        fleet.hq("rollout --version v1.33.1 --yes")
        self.assertIn("Held", lyon.sync())
        lyon.easel("fleet mode approve")
        self.assertIn("Needs approval", lyon.sync())
        self.assertEqual(lyon.spec()["kubernetesVersion"], "v1.32.2")
        lyon.easel("fleet approve --yes")
        fleet.hq("rollout --version v1.34.2 --yes")
        self.assertIn("Needs approval", lyon.sync())
        self.assertEqual(lyon.spec()["kubernetesVersion"], "v1.33.1")

    def test_only_an_explicit_order_deletes_and_only_that_cluster(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.sync()
        fleet.git("rm", FILE)
        fleet.commit({})
        fleet.hq("sync")
        self.assertIn("cluster/edge exists only at the site", lyon.sync())
        fleet.hq("delete-cluster lyon edge --yes")
        self.assertIn("Applied", lyon.sync())
        self.assertEqual(lyon.get("clusters")["items"], [])
        lyon.easel("create cluster edge --version v1.32.2 --yes --wait")
        self.assertIn("Diverged", lyon.sync())
        fleet.hq("resolve lyon --keep site --yes")
        self.assertNotIn("Differences", lyon.sync())
        self.assertEqual(len(lyon.get("clusters")["items"]), 1)

    def test_a_groups_window_holds_an_upgrade_and_a_scale(self):
        fleet, lyon = self.fleet, self.lyon
        day = fleet.run("date -u -d 3days +%a").strip()
        fleet.commit(
            {"groups/region=south/window.yaml": HEAD + f"spec: {{maintenance: {{windows: ['{day} 02:00-05:00']}}}}"}
        )
        fleet.hq("sync")
        self.assertIn("Applied", lyon.sync())
        fleet.commit({"sites/lyon/more.yaml": HEAD + "spec: {pools: [{name: workers, replicas: 2}]}"})
        fleet.hq("sync")
        self.assertIn(f"waits for the window from {day}", lyon.sync())
        fleet.commit({"sites/lyon/more.yaml": HEAD + "spec: {kubernetesVersion: v1.33.1}"})
        fleet.hq("sync")
        lyon.easel("fleet sync")
        self.assertIn("window", [item["spec"].get("schedule") for item in lyon.get("operations")["items"]])

    def test_mistakes_are_named_with_their_file(self):
        fleet = self.fleet
        fleet.commit({"groups/all/typo.yaml": HEAD + "spec: {pols: []}"})
        self.assertIn("groups/all/typo.yaml:4:", fleet.hq("sync", status=2))
        fleet.git("reset --hard HEAD~")
        fleet.commit({"groups/south/edge.yaml": HEAD})
        self.assertIn("no site would read it", fleet.hq("sync", status=2))
        fleet.git("reset --hard HEAD~")
        fleet.commit({"sites/lyon/older.yaml": HEAD + "spec: {kubernetesVersion: v1.31.4}"})
        fleet.hq("sync")
        self.assertIn("Refused: sites/lyon/older.yaml:4:", self.lyon.sync())

    def test_profiles_masked_values_and_settings(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("site set --backup-every 6")
        shutil.copytree(ROOT / "examples/edge-stack", fleet.clone / "profiles/edge-stack")
        spec = "spec:\r\n  profile: {name: edge-stack, version: 1.0.0}  # stays\r\n  kubernetesVersion: v1.32.2\r\n"
        site = "{apiVersion: easel.internal/v1, kind: Site, metadata: {name: any}, spec: {workerParallelism: 3}}"
        fleet.commit({"sites/lyon/stack.yaml": HEAD.replace("edge", "web") + spec, "groups/all/site.yaml": site})
        fleet.hq("seal web -l region=south --set-file password=-", stdin="hunter2hunter2\n")
        self.assertIn("Applied", lyon.sync())
        self.assertIn("variable.password", lyon.get("cluster web")["status"]["secrets"])
        self.assertNotIn("hunter2", fleet.run("git -C host.git log --all -p"))
        settings = lyon.get("sites")["spec"]
        self.assertEqual((settings["workerParallelism"], settings["backupHours"]), (3, 6))
        fleet.hq("rollout --profile edge-stack@1.1.0 --yes")
        self.assertIn(b"version: 1.1.0}  # stays\r\n", (fleet.clone / "sites/lyon/stack.yaml").read_bytes())
        self.assertIn("Applied", lyon.sync())
        self.assertEqual(lyon.get("cluster web")["spec"]["profile"]["version"], "1.1.0")

    def test_the_engine_syncs_and_passes_through_missed_minors(self):
        fleet = self.fleet
        fleet.edit("fleet.yaml", "syncSeconds: 300", "syncSeconds: 5")
        fleet.hq("rollout --version v1.34.2 --yes")
        with self.lyon.engine():
            eventually(lambda: "done; 1 of 1 healthy" in fleet.hq("sync"))
        self.assertEqual(fleet.status("lyon")["versions"], ["v1.34.2"])

    def test_a_restored_site_is_still_a_member_and_only_observes(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("site backup site.backup --passphrase-file alice.pub")
        lyon.sync()
        fleet.hq("rollout --version v1.33.1 --yes")
        lyon.name = "restored"
        lyon.easel("site restore site.backup --passphrase-file alice.pub")
        self.assertIn("Held: the site was restored", lyon.sync())
        lyon.easel("backup cluster edge --wait")
        lyon.sync()
        self.assertIn("done", fleet.hq("sync"))

    def test_an_image_goes_only_to_boxes(self):
        fleet, box = self.fleet, self.fleet.add_site("nice", by_stick=True, boxes=True)
        version = box.easel("upgrade cluster edge --image demo-os@2 --dry-run").split(" to v")[1].split()[0]
        item = {
            "sha256": "0" * 64,
            "size": 1,
            "role": "os",
            "version": f"v{version}",
            "arch": "amd64",
            "images": [],
            "osImage": "demo-os@2",
        }
        (fleet.clone / "content").mkdir()
        index = {"version": 2, "items": [item | {"path": name, "name": name} for name in ("boot", "root", "verity")]}
        (fleet.clone / "content/content.json").write_text(json.dumps(index))
        self.assertIn("nothing to change at lyon", fleet.hq("rollout --image demo-os@2 --yes"))
        self.assertEqual(fleet.git("status --short"), "")
        fleet.hq("sync", *box.route)
        box.sync()
        self.assertIn("demo-os@2: done", fleet.hq("sync", *box.route))

    def test_a_cluster_in_controller_mode_is_taken_unchanged_and_upgraded(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("account add demo --environment aws")
        lyon.easel("create cluster cloud --environment aws --set region=eu-central-1 --version v1.33.4 --yes --wait")
        lyon.sync()
        fleet.hq("resolve lyon --keep site --yes")
        self.assertIn("Applied", lyon.easel("fleet sync"))
        fleet.hq("rollout --version v1.34.2 --yes")
        lyon.sync()
        self.assertIn("done", fleet.hq("sync"))
        self.assertEqual(fleet.status("lyon")["versions"], ["v1.34.2"])

    def test_a_site_that_is_installed_again_inherits_no_deletion(self):
        fleet = self.fleet
        fleet.hq("delete-cluster lyon edge --yes")
        (fleet.root / "lyon").rename(fleet.root / "lost")
        self.assertNotIn("Differences", fleet.add_site("lyon").sync())

    def test_an_unchanged_site_sends_heartbeats(self):
        fleet, reports = self.fleet, set()
        fleet.edit("fleet.yaml", "syncSeconds: 300\nheartbeatSeconds: 1800", "syncSeconds: 5\nheartbeatSeconds: 5")
        fleet.hq("sync")
        self.lyon.sync()

        def has_two_more():
            reports.add(fleet.run("git -C host.git rev-parse refs/easel/reports/lyon"))
            return len(reports) > 2

        with self.lyon.engine():
            eventually(has_two_more)
