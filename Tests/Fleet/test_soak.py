"""Exchanges are lost, repeated, reordered and cut short. EASEL_SEEDS and EASEL_SEED choose the seeds."""

import contextlib
import json
import os
import random
import shutil
import subprocess
import unittest

from harness import EASEL, Fleet

HEAD = "apiVersion: easel.internal/v1\nkind: Cluster\nmetadata: {name: edge}\n"


class Soak:
    def __init__(self, fleet, seed):
        self.fleet, self.random = fleet, random.Random(seed)
        self.sites = [
            fleet.add_site("lyon"),
            fleet.add_site("nice", by_stick=True),
            fleet.add_site("metz", by_stick=True),
        ]
        self.number, self.minor, self.copies, self.changed = 0, 32, [], set()
        self.applied, self.serials = {}, {}

    def order(self, _):
        """Its number is in the patch command, where a replay would show."""
        self.number += 1
        self.minor = min(36, self.minor + (self.random.random() < 0.4))
        spec = f"spec: {{kubernetesVersion: v1.{self.minor}.20, maintenance: {{patchCommand: '{self.number}'}}}}"
        self.fleet.commit({f"sites/{site.name}/order.yaml": HEAD + spec for site in self.sites})

    def sync_headquarters(self, site):
        self.fleet.hq("sync --stick", self.fleet.stick, status=None)
        serial = json.loads(self.fleet.hq(f"status {site.name} -o json"))["serial"]
        assert serial >= self.serials.get(site.name, 0), "an older report has replaced a newer one"
        self.serials[site.name] = serial
        self.remember(self.random.choice([self.fleet.stick, self.fleet.host]))

    def sync_site(self, site):
        site.easel("fleet sync", *site.route, status=None)
        number = int(site.spec().get("maintenance", {}).get("patchCommand", 0))
        assert number >= self.applied.get(site.name, 0), "an older order was applied"
        self.applied[site.name] = number
        self.remember(self.fleet.stick if site.route else self.fleet.host)

    def remember(self, carrier):
        self.copies.append((carrier, shutil.copytree(carrier, self.fleet.root / f"copy-{len(self.copies)}")))

    def replay(self, _):
        if self.copies:
            carrier, copy = self.random.choice(self.copies)
            shutil.rmtree(carrier)
            shutil.copytree(copy, carrier)

    def lose(self, site):
        shutil.rmtree(self.fleet.stick if site.route else self.fleet.host)
        self.fleet.stick.mkdir(exist_ok=True)
        self.fleet.run("git init -q --bare host.git")

    def cut_short(self, _):
        if bundles := sorted(self.fleet.stick.rglob("*.bundle")):
            bundle = self.random.choice(bundles)
            os.truncate(bundle, int(self.random.random() * bundle.stat().st_size))

    def kill(self, site):
        arguments, timeout = [EASEL, "--state", site.name, "fleet", "sync", *site.route], self.random.random() * 0.3
        with contextlib.suppress(subprocess.TimeoutExpired):
            subprocess.run(
                arguments,
                cwd=self.fleet.root,
                env=self.fleet.environment,
                capture_output=True,
                timeout=timeout,
                check=False,
            )
        self.sync_site(site)

    def change_locally(self, site):
        site.settle()
        site.easel("scale cluster edge --workers 2 --yes --wait")
        self.changed.add(site.name)

    def exchange(self):
        self.fleet.hq("sync --stick", self.fleet.stick, status=None)
        for site in self.sites:
            site.sync()
        self.fleet.hq("sync --stick", self.fleet.stick)
        return {site["name"]: (site["order"], site["versions"]) for site in self.fleet.status()["sites"]}

    def run(self):
        steps = {self.order: 5, self.sync_headquarters: 8, self.sync_site: 12, self.replay: 5, self.lose: 1}
        steps |= {self.cut_short: 2, self.kill: 3, self.change_locally: 0.5}
        for step in [self.order, *self.random.choices(list(steps), list(steps.values()), k=60)]:
            step(self.random.choice(self.sites))
        results = self.exchange()
        for name, (order, _) in results.items():
            assert order == ("Diverged" if name in self.changed else "Applied"), self.fleet.hq(f"status {name}")
        for name in self.changed:
            self.fleet.hq(f"resolve {name} --keep site --yes")
        results = self.exchange()
        for site in self.sites:
            assert results[site.name] == ("Applied", [f"v1.{self.minor}.20"]), self.fleet.hq(f"status {site.name}")
            assert site.spec()["maintenance"]["patchCommand"] == str(self.number)
            assert site.spec()["pools"][0]["replicas"] == (2 if site.name in self.changed else 1)


class SoakTests(unittest.TestCase):
    def test_every_site_ends_at_the_last_order_or_says_why_not(self):
        first = int(os.environ.get("EASEL_SEED", "1"))
        for seed in range(first, first + int(os.environ.get("EASEL_SEEDS", "1"))):
            fleet = Fleet()
            with self.subTest(seed=seed), fleet.temporary:
                fleet.create()
                Soak(fleet, seed).run()
