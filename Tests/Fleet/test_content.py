"""Content on its way to real sites. Its files are placeholders, and no site has the profile: no cluster is created."""

import functools
import hashlib
import http.server
import json

from harness import FleetTest

CLUSTER = """{apiVersion: easel.internal/v1, kind: Cluster, metadata: {name: edge},
  spec: {profile: {name: absent, version: 1.0.0}, kubernetesVersion: v1.33.1}}"""


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()


class ContentTests(FleetTest):
    def setUp(self):
        super().setUp()
        fleet = self.fleet
        arch = fleet.run("dpkg --print-architecture").strip()
        versions = {"old": "v1.33.1", "new": "v1.34.2", "shared": "v1.0.0"}
        items = [
            {
                "path": name,
                "sha256": digest(name),
                "size": len(name),
                "role": "binary",
                "version": version,
                "arch": arch,
            }
            | {"name": "crictl" if name == "shared" else "kubelet", "images": []}
            for name, version in versions.items()
        ]
        releases = [
            {"version": versions[name], "arch": arch, "files": [digest(name), digest("shared")]}
            for name in ("old", "new")
        ]
        index = json.dumps({"version": 2, "items": items, "releases": releases})
        fleet.commit(
            {f"content/{name}": name for name in versions}
            | {"content/content.json": index, "groups/all/edge.yaml": CLUSTER}
        )

    def load(self):
        self.fleet.hq("sync --stick", self.fleet.stick)
        return {path.read_text(): path for path in self.fleet.stick.glob("*/content/*")}

    def test_a_stick_has_exactly_what_its_round_lacks(self):
        fleet = self.fleet
        lyon, nice = (fleet.add_site(name, by_stick=True, hosts=0) for name in ("lyon", "nice"))
        self.assertEqual(fleet.git("ls-files content"), "content/content.json")
        self.load()["old"].write_text("bad")
        self.assertIn("Waiting: the stick is damaged", lyon.sync())
        self.assertEqual(set(self.load()), {"old", "shared"})
        for site in (lyon, nice):
            self.assertIn("waits for a stick with all of v1.33.1", site.sync())
        self.assertEqual(self.load(), {})
        fleet.edit("groups/all/edge.yaml", "v1.33.1", "v1.34.2")
        self.assertEqual(set(self.load()), {"new"})
        self.load()["new"].unlink()
        self.assertIn("waits for a stick with kubelet v1.34.2", lyon.sync())

    def test_a_link_on_a_stick_leads_nowhere(self):
        self.load()
        folder = next(self.fleet.stick.glob("*/content"))
        folder.rmdir()
        folder.symlink_to(self.fleet.clone / "content")
        self.assertIn("is a link", self.fleet.hq("sync --stick", self.fleet.stick, status=3))
        self.assertTrue((folder / "old").exists())

    def test_a_web_server_must_have_the_signed_digests(self):
        fleet = self.fleet
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=fleet.clone / "content")
        fleet.edit("fleet.yaml", "stickDays", f"contentURL: http://127.0.0.1:{fleet.serve(self, handler)}\nstickDays")
        lyon = fleet.add_site("lyon", hosts=0)
        (fleet.clone / "content/old").write_text("bad")
        self.assertRegex(lyon.sync(), "Refused: .*SHA-256")
        (fleet.clone / "content/old").write_text("old")
        lyon.sync()
        self.assertEqual((fleet.root / "lyon/content/old").read_text(), "old")
