"""A fleet that the release in $EARLIER has made, with one site that stays on it."""

import os
import unittest
from unittest import mock

import harness
from harness import EASEL, Fleet, settings


def earlier():
    return mock.patch.object(harness, "EASEL", os.environ["EARLIER"])


@unittest.skipUnless("EARLIER" in os.environ, "the scenario fleet/earlier-release runs it")
class EarlierReleaseTests(unittest.TestCase):
    def test_old_and_new_sites_share_a_fleet(self):
        fleet = Fleet()
        self.addCleanup(fleet.temporary.cleanup)
        with earlier():
            fleet.create()
            old, carried, upgraded = (fleet.add_site(name, name == "metz") for name in ["lyon", "metz", "nice"])
            for site in [old, carried, upgraded]:
                site.sync()
                site.wait_for_idle()
        new = fleet.add_site("paris")

        def exchange():
            fleet.hq("sync", *carried.route)
            with earlier():
                texts = [old.sync(), carried.sync()]
            for text in [*texts, upgraded.sync(), new.sync()]:
                self.assertIn("Applied", text)
            return fleet.hq("sync", *carried.route)

        exchange()
        release = fleet.run(f"{EASEL} version").split()[1]
        self.assertEqual([site["easel"] for site in fleet.status()["sites"]], ["0.2.0", "0.2.0", release, release])
        fleet.commit({"groups/all/site.yaml": settings("backupHours: 6")})
        fleet.hq("rollout --changes --waves 1,100% --yes")
        self.assertIn("done", [exchange() for _ in range(4)][-1])
        fleet.hq("rollout --version v1.33.1 --waves 100% --yes")
        self.assertIn("done", [exchange() for _ in range(2)][-1])
        with earlier():
            self.assertEqual(old.get("sites")["spec"]["backupHours"], 6)

        self.assertIn("0.2.0", fleet.hq("backup lyon --yes", status=3))
        fleet.hq("backup paris nice --yes")
        exchange()
        expected = [("Healthy", "Applied", ["v1.33.1"])] * 4
        self.assertEqual(
            [(site["health"], site["order"], site["versions"]) for site in fleet.status()["sites"]], expected
        )
        # A colleague's clone that is not upgraded yet.
        with earlier():
            fleet.run(f"git clone -q {fleet.host} other")
            fleet.run(f"{harness.EASEL} --fleet other fleet sync")
            self.assertIn("4 healthy", fleet.run(f"{harness.EASEL} --fleet other fleet status"))


if __name__ == "__main__":
    unittest.main()
