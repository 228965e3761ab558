"""Any change can go in waves."""

import os
import pty
import shutil
import subprocess
import time

from harness import EASEL, ROOT, FleetTest, cluster, eventually, settings

FILE = "groups/all/site.yaml"


class WaveTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.sites = [self.fleet.add_site(name) for name in ("a", "b", "c")]
        self.exchange()

    def exchange(self):
        for site in self.sites:
            self.assertRegex(site.sync(), "Applied|Refused")
        return self.fleet.hq("sync")

    def hours(self):
        return [site.get("sites")["spec"]["backupHours"] for site in self.sites]

    def test_a_groups_file_goes_in_waves_that_soak(self):
        fleet = self.fleet
        fleet.order({FILE: settings("backupHours: 12"), "groups/all/z.yaml": settings("backupHours: 8")})
        self.exchange()
        (fleet.clone / "groups/all/z.yaml").unlink()
        fleet.commit({FILE: settings("backupHours: 6")})
        self.assertIn("backupHours: 8 -> 6", fleet.hq("rollout --changes --waves 1,100% --soak 2s --yes"))
        self.assertIn("wave 1 of 2 soaks", self.exchange())
        self.assertEqual(self.hours(), [6, 8, 8])
        fleet.commit({FILE: settings("backupHours: 7")})
        self.assertIn("the open rollout changes this file", fleet.hq("sync", status=5))
        fleet.git("reset -q --hard origin/main")
        time.sleep(2)
        self.assertIn("soaks", fleet.hq("sync"))
        self.assertIn("released wave 2", self.exchange())
        self.assertIn("done", self.exchange())
        self.assertEqual(self.hours(), [6, 6, 6])
        self.assertEqual([path for path in fleet.git("ls-files").split() if "rollout/" in path or "z.yaml" in path], [])

    def test_a_command_that_is_killed_at_its_question_gives_the_change_to_no_site(self):
        fleet = self.fleet
        fleet.commit({FILE: settings("backupHours: 6")})
        near, far = pty.openpty()
        self.addCleanup(os.close, near)
        command = [EASEL, "--fleet", "shops", "fleet", "rollout", "--changes"]
        with subprocess.Popen(command, cwd=fleet.root, env=fleet.environment, stdin=far, stdout=far, stderr=far) as run:
            os.close(far)
            shown = b""
            while b"Sign and start it?" not in shown:
                shown += os.read(near, 4096)
            run.kill()
        self.assertIn("was never confirmed", fleet.hq("sync", status=3))
        fleet.hq("rollout --changes --waves 1,100% --soak 1h --yes")
        self.exchange()
        self.assertEqual(self.hours(), [6, 24, 24])

    def test_reverting_the_first_wave_of_a_file_gives_it_to_no_site(self):
        fleet = self.fleet
        fleet.commit({FILE: settings("backupHours: 6")})
        fleet.hq("rollout --changes --yes")
        self.sites[0].sync()
        self.assertIn("as a wave was reverted", fleet.revert())
        self.exchange()
        self.assertEqual(self.hours(), [24, 24, 24])

    def test_a_revert_stops_its_rollout(self):
        fleet = self.fleet
        fleet.hq("rollout --version v1.33.1 --waves 1,2,100% --yes")
        self.assertIn("released wave 2", self.exchange())
        self.assertIn("as a wave was reverted", fleet.revert())
        self.exchange()
        self.exchange()
        self.assertEqual([site.spec()["kubernetesVersion"] for site in self.sites], ["v1.33.1", "v1.32.2", "v1.32.2"])

    def test_a_sealed_value_goes_in_waves_beside_an_action(self):
        fleet = self.fleet
        shutil.copytree(ROOT / "examples/edge-stack", fleet.clone / "profiles/edge-stack")
        fleet.order(
            {
                "groups/all/web.yaml": cluster(
                    "profile: {name: edge-stack, version: 1.0.0}, kubernetesVersion: v1.32.2", "web"
                )
            }
        )
        self.exchange()
        fleet.hq("seal web --all --set-file password=- --waves 1,100% --yes", stdin="hunter2hunter2")
        fleet.hq("backup c --cluster edge")

        def have_it():
            return ["variable.password" in site.get("cluster web")["status"]["secrets"] for site in self.sites]

        self.exchange()
        self.assertEqual(have_it(), [True, False, False])
        self.exchange()
        self.assertEqual(have_it(), [True, True, True])
        self.assertIn("backup edge: accepted", fleet.hq("status c"))

    def test_only_a_site_that_changes_can_release_a_wave(self):
        fleet = self.fleet
        fleet.order({"sites/a/site.yaml": settings("backupHours: 12")})
        self.exchange()
        fleet.commit({FILE: settings("backupHours: 6")})
        fleet.hq("rollout --changes --waves 1,100% --soak 1d --yes")
        self.exchange()
        self.assertEqual(self.hours(), [12, 6, 24])
        fleet.commit({"sites/b/site.yaml": settings("backupHours: 24")})
        self.assertIn("b is trying the open rollout", fleet.hq("sync", status=5))

    def test_a_site_that_keeps_its_own_value_or_had_a_fault_releases_no_wave(self):
        fleet, first = self.fleet, self.sites[0]
        fleet.commit({FILE: settings("backupHours: 6")})
        fleet.hq("rollout --changes --waves 1,100% --soak 1s --yes")
        self.assertIn("soaks", self.exchange())
        first.easel("host power-off host2 --yes --wait")
        first.sync()
        first.easel("host power-on host2 --yes --wait")
        with first.engine("--pace", "100"):
            eventually(lambda: '"healthy": true' in first.easel("diagnose edge -o json", status=None))
        first.sync()
        self.assertIn("soaks", fleet.hq("sync"))
        first.easel("site set --backup-every 7")
        first.sync()
        first.easel("fleet resolve --keep site --yes")
        for _ in range(2):
            time.sleep(1)
            self.assertIn("wave 1 of 2 waits for a", self.exchange())

    def test_neither_a_relabelled_site_nor_a_new_one_gets_a_rollout_that_is_not_for_it(self):
        fleet = self.fleet
        fleet.hq("rollout --version v1.33.1 --selector region=south --waves 1,100% --yes")
        fleet.hq("set c --label region=north")
        self.assertIn("released wave 2 of 2 of v1.33.1 to 1 site", self.exchange())
        self.sites[1].easel("host power-off host2 --yes --wait")
        self.sites[1].sync()
        self.assertIn("failed: b", fleet.hq("sync"))
        fleet.hq("rollout --abort --yes")
        self.assertFalse((fleet.clone / "new-sites.yaml").exists())
        self.assertIn("Applied", self.sites[2].sync())
        self.assertEqual(self.sites[2].spec()["kubernetesVersion"], "v1.32.2")
