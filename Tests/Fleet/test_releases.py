"""Easel upgrades itself. A later release is this program with another number."""

import functools
import hashlib
import http.server
import json
import os
import re
import shutil
import signal
import subprocess
import time
import unittest
from pathlib import Path

from harness import EASEL, Fleet, Site, eventually

# It migrates the store beyond repair, and ends.
BROKEN = """#!/bin/sh
case "$*" in
*version*) echo '{"version": "9.0.0"}' ;;
*--pace*) echo garbage >"$2/state.db"; echo 'no such table: hosts' >&2; exit 1 ;;
*) exit 1 ;;
esac
"""


class ReleaseTests(unittest.TestCase):
    def setUp(self):
        self.fleet = Fleet()
        self.addCleanup(self.fleet.temporary.cleanup)

    def release(self, version, target, script=None):
        folder = self.fleet.root / f"build-{version}"
        folder.mkdir(exist_ok=True)
        program = re.sub(rb"(@\(#\)Easel release )\d\.\d\.\d", rb"\g<1>" + version.encode(), Path(EASEL).read_bytes())
        for name, data in [("easel", program), ("easel-agent", b"agent")]:
            (folder / name).write_bytes(data)
            (folder / name).chmod(0o755)
        self.fleet.run(f"{folder}/easel --state none content add-easel", target)
        if script:
            index = json.loads((target / "content.json").read_text())
            item = next(item for item in index["items"] if item["name"] == "easel" and version in item["version"])
            item |= {"sha256": hashlib.sha256(script.encode()).hexdigest(), "size": len(script)}
            (target / item["path"]).write_text(script)
            (target / "content.json").write_text(json.dumps(index))
        return target

    def site(self):
        site = Site(self.fleet, "lyon", [])
        site.easel("site init --simulated 2")
        site.easel("create cluster edge --version v1.32.2 --yes --wait")
        return site

    def test_a_release_that_cannot_start_is_rolled_back_and_a_good_one_takes_over(self):
        fleet, site = self.fleet, self.site()
        before = site.easel("version")
        self.assertIn("has no release of Easel", site.easel("upgrade site --yes", status=4))
        site.easel("content add", self.release("9.0.0", fleet.root / "broken", BROKEN))
        self.assertIn(
            "rolled back: its engine has ended: exit status 1; no such table",
            site.easel("upgrade site --yes", status=1),
        )
        self.assertEqual((site.easel("version"), site.get("cluster edge")["status"]["phase"]), (before, "Running"))
        self.assertIn("none changed", site.easel("audit verify"))
        fleet.run(f"{EASEL} content keygen key --no-password")
        site.easel("content trust add key.pub")
        good = self.release("9.0.0", fleet.root / "good")
        site.easel("content add", good, status=3)
        site.easel("content sign --key key", good)
        site.easel("content add", good)
        self.assertIn("the site runs Easel 9.0.0", site.easel("upgrade site --yes"))
        self.assertIn("easel 9.0.0", site.easel("version"))
        site.easel("scale cluster edge --workers 1 --yes --wait")
        site.easel("upgrade site --yes", status=3)

    def test_a_kill_at_any_point_leaves_one_of_the_two_working(self):
        fleet, site = self.fleet, self.site()
        site.easel("content add", self.release("9.0.0", fleet.root / "good"))
        site.wait_for_idle()
        shutil.copytree(fleet.root / "lyon", fleet.root / "original", ignore=shutil.ignore_patterns("content"))
        shutil.move(fleet.root / "lyon/content", fleet.root / "content")
        for number, delay in enumerate([0, 0.02, 0.05, 0.3, 1.5, 2.6, 2.9]):
            site.name = f"lyon{number}"
            state = shutil.copytree(fleet.root / "original", fleet.root / site.name)
            (state / "content").symlink_to(fleet.root / "content")
            journal = state / "releases/journal.json"
            options = {"env": fleet.environment, "stderr": subprocess.DEVNULL, "stdout": subprocess.DEVNULL}
            with subprocess.Popen([EASEL, "--state", state, "engine", "--pace", "1"], **options) as engine:
                eventually(lambda: "leading" in site.easel("engine status"))
                with subprocess.Popen([EASEL, "--state", state, "upgrade", "site", "--yes"], **options) as command:
                    while not journal.exists() or '"isInTrial":true' not in journal.read_text():
                        self.assertIsNone(command.poll())
                        time.sleep(0.002)
                    command.kill()
                time.sleep(delay)
                engine.send_signal(signal.SIGSTOP)
                for child in fleet.run(f"pgrep -P {engine.pid}", status=None).split():
                    os.kill(int(child), signal.SIGKILL)
                engine.kill()
            self.assertEqual(site.get("cluster edge")["metadata"]["name"], "edge")
            site.easel("engine --until-idle")
            self.assertIn("easel 9.0.0", site.easel("version"))
            self.assertIn("none changed", site.easel("audit verify"))
            shutil.rmtree(state)

    def test_one_order_upgrades_a_connected_site_and_one_by_stick(self):
        fleet = self.fleet
        fleet.create()
        content = self.release("9.0.0", fleet.clone / "content", BROKEN)
        port = fleet.serve(self, functools.partial(http.server.SimpleHTTPRequestHandler, directory=content))
        fleet.edit("fleet.yaml", "stickDays", f"contentURL: http://127.0.0.1:{port}\nstickDays")
        lyon, nice = fleet.add_site("lyon"), fleet.add_site("nice", by_stick=True)
        lyon.sync()
        fleet.hq("rollout --easel 9.0.0 --yes")
        self.assertIn("Failed: Easel 9.0.0 was rolled back", lyon.sync())
        self.assertIn("stopped at its failure budget", fleet.hq("sync"))
        fleet.hq("retry lyon")
        self.assertIn("rolled back", lyon.sync())
        self.assertEqual(lyon.easel("audit export").count("roll-back-site"), 2)
        self.release("9.0.0", content)
        fleet.order({})
        self.assertIn("Applied", lyon.sync())
        self.assertIn("released wave 2", fleet.hq("sync", *nice.route))
        self.assertIn("Applied", nice.sync())
        self.assertIn("Easel 9.0.0: done", fleet.hq("sync", *nice.route))
        self.assertEqual([(site["easel"], site["causes"]) for site in fleet.status()["sites"]], [("9.0.0", [])] * 2)
