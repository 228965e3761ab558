"""Healthy means that this site said so recently."""

import json
import shutil

from harness import FleetTest, Site

REF = "refs/easel/reports/lyon"


class HealthTests(FleetTest):
    def status(self, site):
        self.fleet.hq("sync", *site.route)
        return self.fleet.status("lyon")

    def copy(self, site):
        site.wait_for_idle()
        shutil.copytree(self.fleet.root / site.name, self.fleet.root / "copy")
        return Site(self.fleet, "copy", site.route)

    def send(self, **fields):
        """Signed with the site's own key, as another release or another clock would have it."""
        host, git = ("git -C host.git", "-c user.name=x -c user.email=x -c gpg.format=ssh")
        report = json.loads(self.fleet.run(f"{host} log -1 --format=%B {REF}"))
        text = json.dumps(report | {"serial": report["serial"] + 1} | fields)
        command = f"{host} {git} -c user.signingkey=../lyon/fleet-cache/key commit-tree -S {REF}^{{tree}}"
        self.fleet.run(f"{host} update-ref {REF}", self.fleet.run(command, stdin=text).strip())

    def test_a_copied_site_hides_no_failure(self):
        lyon = self.fleet.add_site("lyon")
        lyon.sync()
        copy = self.copy(lyon)
        lyon.easel("host power-off host1 --yes --wait")
        lyon.sync()
        # Headquarters has not seen the report that the copy replaces.
        self.assertIn("a copy of this site", copy.sync())
        self.assertEqual((self.status(lyon)["health"], self.status(lyon)["causes"]), ("Warning", ["DuplicateSite"]))
        lyon.sync()
        self.assertEqual(self.status(lyon)["health"], "Critical")

    def test_a_copy_with_a_stick_of_its_own_is_noticed_at_headquarters(self):
        lyon = self.fleet.add_site("lyon", by_stick=True)
        copy = self.copy(lyon)
        copy.route = ["--stick", shutil.copytree(self.fleet.stick, self.fleet.root / "second stick")]
        lyon.easel("host power-off host1 --yes --wait")
        lyon.sync()
        self.assertEqual(self.status(lyon)["health"], "Critical")
        copy.sync()
        self.assertIn("DuplicateSite", self.status(copy)["causes"])

    def test_a_restored_site_reports_above_a_serial_from_the_future(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        lyon.easel("site backup site.backup --passphrase-file alice.pub")
        self.send(serial=4_000_000_000_000)
        self.assertEqual(self.status(lyon)["health"], "Healthy")
        lyon.name = "restored"
        lyon.easel("site restore site.backup --passphrase-file alice.pub")
        with lyon.engine():
            fleet.wait_for("lyon", lambda status: status["causes"])
        self.assertEqual(self.status(lyon)["causes"], ["SiteRestored"])

    def test_wrong_clocks_and_a_later_release_are_named(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        lyon.sync()
        self.assertEqual(self.status(lyon)["easel"], lyon.easel("version").split()[1])
        for shift, cause in [("-3hours", "ClockBehind"), ("+20minutes", "ClockAhead")]:
            self.send(at=fleet.run(f"date -u -d {shift} +%FT%TZ").strip())
            self.assertEqual((self.status(lyon)["health"], self.status(lyon)["causes"]), ("Warning", [cause]))
        lyon.sync()
        order = json.loads(fleet.hq("status lyon -o json"))["order"] | {"state": "Dreaming"}
        self.send(order=order, findings=[{"cause": "Flood", "severity": "critical", "summary": "wet"}], format=2)
        status = self.status(lyon)
        self.assertEqual((status["health"], status["versions"]), ("Critical", ["v1.32.2"]))
        self.assertLessEqual({"Flood", "NewerRelease"}, set(status["causes"]))

    def test_an_order_that_is_only_in_the_clone_is_not_sent(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        lyon.sync()
        fleet.edit("sites/lyon/cluster-edge.yaml", "v1.32.2", "v1.33.1")
        self.assertEqual(fleet.status("lyon")["order"], "Unpublished")
        self.assertEqual(self.status(lyon)["order"], "Sent")
        fleet.git("switch -q -c draft")
        self.assertIn("on the branch draft", fleet.hq("sync"))
