"""Headquarters steers without a trip."""

import re

from harness import FleetTest, cluster

MEMBER = "sites/lyon/member.yaml"


class ActionTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.lyon = self.fleet.add_site("lyon", by_stick=True)

    def exchange(self):
        self.fleet.hq("sync", *self.lyon.route)
        text = self.lyon.sync()
        self.fleet.hq("sync", *self.lyon.route)
        return text

    def count(self, verb):
        return sum(item["spec"]["verb"] == verb for item in self.lyon.get("operations")["items"])

    def stop_an_upgrade(self):
        self.lyon.easel("host power-off host2 --yes --wait")
        self.fleet.hq("rollout --version v1.33.1 --waves 100% --yes")
        self.assertIn("has stopped", self.exchange())

    def test_an_action_runs_once_and_expires(self):
        fleet, lyon = self.fleet, self.lyon
        before = self.count("backup-cluster")
        fleet.hq("backup lyon")
        fleet.hq("backup --all")
        self.assertRegex(self.exchange(), "(?s)Applied.*backup edge: accepted.* is now succeeded")
        fleet.revert()
        self.exchange()
        fleet.revert()
        self.exchange()
        self.assertEqual(self.count("backup-cluster"), before + 1)
        lyon.easel("fleet mode hold")
        fleet.hq("backup lyon --expires 1h")
        self.assertIn("on hold: backup edge", self.exchange())
        text = (fleet.clone / MEMBER).read_text()
        fleet.commit({MEMBER: re.sub("expiresAt: .*", "expiresAt: 2020-01-01T00:00:00Z", text)})
        lyon.easel("fleet mode follow")
        self.assertIn("Failed: backup edge: it has expired", self.exchange())
        self.assertEqual(self.count("backup-cluster"), before + 1)

    def test_a_restored_site_does_not_repeat_an_action(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("site backup site.backup --passphrase-file alice.pub")
        fleet.hq("backup lyon")
        self.exchange()
        lyon.name = "restored"
        lyon.easel("site restore site.backup --passphrase-file alice.pub")
        self.assertIn("ordered before the site was restored", self.exchange())

    def test_a_stopped_upgrade_is_retried_skipped_and_completed(self):
        fleet, lyon = self.fleet, self.lyon
        self.assertIn("no such operation that has stopped", fleet.hq("retry lyon", status=3))
        self.stop_an_upgrade()
        self.assertIn("lyon: retry upgrade-edge", fleet.hq("retry --selector region=south"))
        self.assertIn("has stopped", self.exchange())
        self.assertRegex(lyon.easel("audit list"), r"alice \(fleet\) +retry")
        fleet.hq("skip lyon --yes")
        self.assertIn("skip upgrade-edge", self.exchange())
        self.assertRegex(lyon.easel("audit list"), r"alice \(fleet\) +skip")

    def test_an_abort_needs_the_sites_approval(self):
        fleet, lyon = self.fleet, self.lyon
        self.stop_an_upgrade()
        lyon.easel("fleet mode approve")
        fleet.hq("abort lyon --yes")
        self.assertIn("alice orders: abort upgrade-edge", self.exchange())
        lyon.easel("fleet approve --yes")
        self.assertRegex(self.exchange(), "upgrade-edge-.* was aborted")

    def test_a_change_is_called_off_only_before_its_first_node(self):
        fleet, lyon = self.fleet, self.lyon
        day = fleet.run("date -u -d 3days +%a").strip()
        fleet.commit({"groups/all/window.yaml": cluster(f"maintenance: {{windows: ['{day} 02:00-05:00']}}")})
        self.exchange()
        with lyon.engine("--pace", "50"):
            fleet.hq("rollout --version v1.33.1 --yes")
            self.assertIn("Waiting", self.exchange())
            fleet.hq("cancel lyon --yes")
            self.assertIn("was aborted", self.exchange())
        self.assertEqual(lyon.spec()["kubernetesVersion"], "v1.32.2")

    def test_a_repair_with_nothing_to_do_is_no_failure(self):
        self.fleet.hq("repair lyon --yes")
        self.assertRegex(self.exchange(), "(?s)Applied.*repair edge: ")

    def test_a_revert_calls_off_a_pool_that_waits_for_hosts(self):
        fleet, lyon = self.fleet, self.lyon
        fleet.order({"sites/lyon/more.yaml": cluster("pools: [{name: workers, replicas: 9}]")})
        self.assertIn("Add hosts", self.exchange())
        fleet.revert()
        self.assertIn("Applied", self.exchange())
        self.assertEqual(lyon.spec()["pools"][0]["replicas"], 1)

    def test_an_order_that_has_left_on_a_stick_is_not_known_to_be_undone(self):
        fleet, lyon = self.fleet, self.lyon
        self.exchange()
        fleet.hq("delete-cluster lyon edge --yes")
        fleet.hq("sync", *lyon.route)
        self.assertIn("may already have run", fleet.revert())
        self.assertEqual(fleet.status("lyon")["order"], "Sent")
        self.assertIn("where no site looks", fleet.hq("sync --stick", next(fleet.stick.iterdir()), status=2))
        self.exchange()
        self.assertEqual(fleet.status("lyon")["order"], "Applied")

    def test_an_action_publishes_no_definitions(self):
        self.fleet.commit({"sites/lyon/more.yaml": cluster("pools: [{name: workers, replicas: 2}]")})
        self.assertIn("sites/lyon/more.yaml", self.fleet.hq("backup lyon --yes", status=5))
