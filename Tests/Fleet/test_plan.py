"""Headquarters knows before it publishes."""

import json
import shutil

from harness import ROOT, FleetTest, cluster, settings

STACK = "profile: {name: edge-stack, version: 1.0.0}, kubernetesVersion: v1.32.2"


class PlanTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.lyon = self.fleet.add_site("lyon")
        self.lyon.sync()

    def take_back(self):
        self.fleet.git("reset -q --hard origin/main")

    def test_the_plan_agrees_with_the_site(self):
        fleet = self.fleet
        for text, words in [
            (cluster("kubernetesVersion: v1.31.4"), "downgrade"),
            (cluster("pools: [{name: workers, replicas: 2, hosts: [host9]}]"), "no host"),
            (cluster("network: {podCIDR: 10.9.0.0/16}"), "network"),
            (cluster("profile: {name: absent, version: 1.0.0}, kubernetesVersion: v1.32.2", "new"), "no profile"),
            (settings("backupHours: 9223372036854775807"), "1 to 8760"),
            (settings("backupTargets: [/copies]"), "need a key"),
            (cluster("pools: [{name: workers, replicas: 2}]"), "pools.workers.replicas: 1 -> 2"),
            (settings("automation: {repair: all}"), "automation.repair: drift -> all"),
        ]:
            refuses = "->" not in words
            (fleet.clone / "sites/lyon/more.yaml").write_text(text)
            self.assertIn(words, fleet.hq("plan", status=3 if refuses else 0))
            self.assertEqual(fleet.git("status --short"), "?? sites/lyon/more.yaml")
            self.assertRegex(
                fleet.order({}), f"(?s)1 site will {'refuse' if refuses else 'change'}.*{words}.*published"
            )
            self.assertRegex(self.lyon.sync(), f"Refused.*{words}" if refuses else "Applied")
            fleet.revert()
            self.lyon.sync()
        fleet.commit({"sites/lyon/more.yaml": cluster("pools: [{name: workers, replicas: 9}]")})
        self.assertIn("lacks 7 free hosts", fleet.hq("plan"))
        self.take_back()
        self.assertEqual(json.loads(fleet.hq("plan -o json"))["outcomes"][0]["result"], "Unchanged")

    def test_a_branch_is_planned_as_merged(self):
        fleet = self.fleet
        fleet.git("switch -q -c draft")
        fleet.commit({"sites/lyon/more.yaml": cluster("kubernetesVersion: v1.33.1")})
        fleet.git("switch -q main")
        fleet.order({"notes.md": ""})
        self.assertIn("v1.32.2 -> v1.33.1", fleet.hq("plan draft"))
        self.assertIn("No site will change", fleet.hq("plan"))

    def test_each_file_that_reaches_no_site_is_named(self):
        paths = ["sites/lyo/a.yaml", "groups/region=South/a.yaml", "group/all/a.yaml", "sites/lyon/w.yaml.txt"]
        text = self.fleet.order(dict.fromkeys(paths, settings("backupHours: 6")) | {"README.md": "", "ci.yml": "a: b"})
        for output in (text, self.fleet.hq("plan")):
            self.assertEqual(
                sorted(line.split()[1] for line in output.splitlines() if "no site:" in line), sorted(paths)
            )
        self.assertNotIn("no site:", self.fleet.order({"notes.md": ""}))

    def test_no_commit_with_a_secret_in_plain_text_is_published(self):
        fleet = self.fleet
        shutil.copytree(ROOT / "examples/edge-stack", fleet.clone / "profiles/edge-stack")
        fleet.order({})
        for path, text in [
            ("sites/lyon/web.yaml", cluster(STACK + ", variables: {password: MARKED}", "web")),
            ("sites/nobody/web.yaml", cluster("variables: {password: MARKED}", "web")),
            ("groups/all/site.yaml", settings("notify: ['https://chat.example/hooks/MARKED0123456789']")),
            ("groups/all/edge.yaml", cluster("settings: {proxy: {http: 'http://me:MARKED@proxy:3128'}}")),
        ]:
            fleet.commit({path: text})
            self.assertNotIn("MARKED", fleet.hq("sync --stick", fleet.stick, status=3) + fleet.hq("plan", status=3))
            fleet.git("revert --no-edit HEAD")
            self.assertIn("git reset --soft", fleet.hq("sync", status=3))
            self.take_back()
        self.assertNotIn("MARKED", fleet.run("git -C host.git log --all -p"))
        self.assertEqual(list(fleet.stick.rglob("orders.bundle")), [])
        fleet.commit({"sites/lyon/web.yaml": cluster(STACK + ", variables: {greeting: hello}", "web")})
        self.assertIn("did you mean password", fleet.hq("seal web lyon --set-file Password=-", stdin="x", status=3))
        self.assertIn("later of web is used by no", fleet.hq("seal web lyon --set-file later=-", stdin="x"))
        self.assertIn("UnusedInOrder", self.lyon.sync() and fleet.hq("sync") and fleet.status("lyon")["causes"])
        fleet.hq("seal web lyon --remove later")
        self.assertNotIn("Unused", self.lyon.sync())

    def test_only_what_differs_is_pinned_and_pins_can_be_freed(self):
        fleet, file = self.fleet, self.fleet.clone / "sites/lyon/cluster-edge.yaml"
        self.assertEqual(sum(1 for line in file.read_text().splitlines() if line.startswith("  ")), 8)
        fleet.commit({"sites/lyon/cluster-edge.yaml": file.read_text() + "  mode: agent\n# stays\n"})
        fleet.commit({"sites/lyon/flow.yaml": cluster("network: {podCIDR: 10.244.0.0/16}")})
        shared = "profile: {name: kubeadm, version: 1.0.0}, pools: [{name: workers, replicas: 1}]"
        shared += ", kubernetesVersion: v1.33.1"
        self.assertIn("override cluster/edge kubernetesVersion", fleet.order({"groups/all/edge.yaml": cluster(shared)}))
        self.assertNotIn("will change", fleet.hq("unpin --all"))
        self.assertTrue(file.read_text().endswith("spec:\n  kubernetesVersion: v1.32.2\n# stays\n"), file.read_text())
        self.assertFalse((file.parent / "flow.yaml").exists())
        head = fleet.git("rev-parse main")
        self.assertIn("v1.32.2 -> v1.33.1", fleet.hq("unpin lyon --field kubernetesVersion", status=2))
        self.assertEqual(fleet.git("rev-parse main"), head)
        fleet.hq("unpin lyon --field kubernetesVersion --yes")
        self.lyon.sync()
        self.assertEqual(self.lyon.spec()["kubernetesVersion"], "v1.33.1")

    def test_half_written_and_misspelled_files_are_named_before_they_are_published(self):
        fleet = self.fleet
        shutil.copytree(ROOT / "examples/edge-stack", fleet.clone / "profiles/edge-stack")
        fleet.order({})
        for text, words in [
            (cluster("pools: "), "would remove all workers"),
            (cluster("settings: {proxy: {https: 'bob:hunter2@127.0.0.1:3128'}}"), "every site could read"),
            (cluster(STACK + ", variables: {Password: hunter2}", "web"), "every site could read"),
        ]:
            fleet.commit({"sites/lyon/z.yaml": text})
            self.assertIn(words, fleet.hq("sync", status=None))
            self.assertNotEqual(fleet.git("rev-parse origin/main"), fleet.git("rev-parse main"))
            self.take_back()
        fleet.commit({"sites/lyon/add.yaml": cluster("pools: [{name: workers, replicas: 2}]")})
        self.assertIn("a later file of the site overrides cluster/edge pools", fleet.hq("plan"))
