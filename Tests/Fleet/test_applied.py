"""Applied means that the site is as ordered."""

import shutil
import tarfile
import unittest

from harness import ROOT, Fleet, Site, cluster, settings

STACK = "profile: {name: edge-stack, version: 1.0.0}, kubernetesVersion: v1.32.2"


class AppliedTests(unittest.TestCase):
    def setUp(self):
        self.fleet = Fleet()
        self.addCleanup(self.fleet.temporary.cleanup)
        self.fleet.create()
        self.lyon = self.fleet.add_site("lyon")

    def test_settings_change_where_they_are_named_and_return_with_a_revert(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("site set --backup-every 12 --notify http://127.0.0.1:1/own-token")
        before = lyon.get("sites")["spec"]
        order = settings("automation: {repair: all}, backupHours: 6, notify: ['http://127.0.0.1:2']")
        fleet.order({"groups/all/site.yaml": order})
        self.assertIn("Applied", lyon.sync())
        changed = {"automation": before["automation"] | {"repair": "all"}, "backupHours": 6}
        self.assertEqual(lyon.get("sites")["spec"], before | changed | {"notify": ["http://127.0.0.1:2"]})
        fleet.revert()
        self.assertIn("Applied", lyon.sync())
        self.assertEqual(lyon.get("sites")["spec"], before)

    def test_labels_are_applied_and_what_has_no_effect_is_named(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("set cluster edge --label own=yes")
        labelled = cluster("allowUntested: true", "edge, labels: {tier: gold}, annotations: {a: b}")
        fleet.order({"sites/lyon/more.yaml": labelled, "groups/all/typo.yaml": cluster("pools: []", "egde")})
        text = lyon.sync()
        self.assertEqual(lyon.get("cluster edge")["metadata"]["labels"], {"own": "yes", "tier": "gold"})
        for words in ("Applied", "metadata.annotations has no", "spec.allowUntested has no", "egde is not at the site"):
            self.assertIn(words, text)
        fleet.revert()
        self.assertNotIn("Unused", lyon.sync())
        self.assertEqual(lyon.get("cluster edge")["metadata"]["labels"], {"own": "yes"})
        (fleet.root / "edge.yaml").write_text(lyon.easel("get cluster edge -o yaml").replace("own:", "new:"))
        lyon.easel("apply -f edge.yaml --yes")
        self.assertEqual(lyon.get("cluster edge")["metadata"]["labels"], {"own": "yes", "new": "yes"})

    def test_a_sealed_value_that_nothing_uses_is_named(self):
        fleet, lyon = self.fleet, self.lyon
        shutil.copytree(ROOT / "examples/edge-stack", fleet.clone / "profiles/edge-stack")
        fleet.commit({"sites/lyon/web.yaml": cluster(STACK, "web")})
        fleet.hq("seal web lyon --set-file password=-", stdin="hunter2hunter2\n")
        fleet.hq("seal web lyon --set-file later=-", stdin="hunter3hunter3\n")
        self.assertIn("the sealed value later of web is used by no", lyon.sync())

    def test_reverting_an_upgrade_that_waits_for_its_window_calls_it_off(self):
        fleet, lyon = self.fleet, self.lyon
        day = fleet.run("date -u -d 3days +%a").strip()
        fleet.order({"groups/all/window.yaml": cluster(f"maintenance: {{windows: ['{day} 02:00-05:00']}}")})
        lyon.sync()
        with lyon.engine("--pace", "50"):
            for version in ("v1.33.1", "v1.34.2"):
                fleet.order({"sites/lyon/upgrade.yaml": cluster(f"kubernetesVersion: {version}")})
                self.assertIn("Waiting", lyon.sync())
                fleet.revert()
                self.assertIn("Applied", lyon.sync())
                self.assertEqual(lyon.get("cluster edge")["status"]["kubernetesVersion"], "v1.32.2")
                self.assertEqual(lyon.spec()["kubernetesVersion"], "v1.32.2")


class EarlierReleaseTests(unittest.TestCase):
    def test_a_fleet_of_383e6d72_continues(self):
        fleet = Fleet()
        self.addCleanup(fleet.temporary.cleanup)
        with tarfile.open(ROOT / "Tests/Fixtures/383e6d72/fleet.tar.gz") as archive:
            archive.extractall(fleet.root)
        fleet.run("chown -R --reference . . ")
        fleet.run("chmod 700 lyon metz")
        fleet.git("remote set-url origin", fleet.host)
        fleet.git("config user.signingkey", fleet.clone / ".git/signing-key")
        lyon, metz = (Site(fleet, name, []) for name in ("lyon", "metz"))
        before = (metz.get("sites")["spec"], metz.spec(), len(metz.get("operations")["items"]))
        for site in (lyon, metz):
            site.easel("fleet join", fleet.host)
            self.assertIn("Applied", site.sync())
        self.assertEqual((metz.get("sites")["spec"], metz.spec(), len(metz.get("operations")["items"])), before)
        self.assertIn("released wave 2", fleet.hq("sync"))
        metz.sync()
        self.assertIn("done", fleet.hq("sync"))
        self.assertEqual((metz.spec()["kubernetesVersion"], metz.spec()["pools"][0]["replicas"]), ("v1.33.6", 2))
