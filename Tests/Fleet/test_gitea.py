"""A fleet at a real Gitea on loopback, which $GITEA names."""

import base64
import json
import os
import socket
import subprocess
import unittest
import urllib.request

from harness import EASEL, Fleet, eventually, settings

PASSWORD = "a-password-1"
REPOSITORY = "repos/alice/shops"
CONFIGURATION = """I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
WORK_PATH = {root}
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = {port}
ROOT_URL = http://127.0.0.1:{port}/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[cron.update_checker]
ENABLED = false
"""


@unittest.skipUnless("GITEA" in os.environ, "the scenario fleet/pull-requests runs it")
class GiteaTests(unittest.TestCase):
    def setUp(self):
        self.fleet = fleet = Fleet()
        self.addCleanup(fleet.temporary.cleanup)
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]
        (fleet.root / "app.ini").write_text(CONFIGURATION.format(root=fleet.root / "gitea", port=self.port))
        gitea = f"{os.environ['GITEA']} --config {fleet.root}/app.ini"
        fleet.run(f"{gitea} migrate")
        for name in ["alice", "bob", "shop"]:
            user = f"--username {name} --password {PASSWORD} --email {name}@example.com --must-change-password=false"
            fleet.run(f"{gitea} admin user create {user}")
        server = subprocess.Popen([*gitea.split(), "web"], env=fleet.environment, stdout=subprocess.DEVNULL)
        self.addCleanup(server.wait)
        self.addCleanup(server.terminate)
        eventually(lambda: self.call("GET", "version") == 200)
        self.assertEqual(self.call("POST", "user/repos", name="shops", private=True, default_branch="main"), 201)
        for name in ["bob", "shop"]:
            self.assertEqual(self.call("PUT", f"{REPOSITORY}/collaborators/{name}", permission="write"), 204)
        fleet.run(f"{EASEL} fleet init shops --signer alice --key {fleet.key('alice')} --remote", self.url("alice"))
        fleet.host = self.url("shop")
        self.lyon = fleet.add_site("lyon")
        self.lyon.sync()
        protection = {"enable_push": True, "enable_push_whitelist": True, "push_whitelist_usernames": ["alice"]}
        self.assertEqual(self.call("POST", f"{REPOSITORY}/branch_protections", rule_name="main", **protection), 201)
        fleet.run("git clone -q", self.url("bob"), "draft")
        self.pulls = 0

    def url(self, user):
        return f"http://{user}:{PASSWORD}@127.0.0.1:{self.port}/alice/shops.git"

    def call(self, method, path, **body):
        login = base64.b64encode(f"alice:{PASSWORD}".encode()).decode()
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.port}/api/v1/{path}",
            json.dumps(body).encode() if body else None,
            {"Authorization": f"Basic {login}", "Content-Type": "application/json"},
            method=method,
        )
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as reply:
                return reply.status
        except OSError as error:
            return getattr(error, "code", None)

    def draft(self, line, status=0):
        return self.fleet.run(f"git -C draft -c user.name=bob -c user.email=bob@example.com {line}", status=status)

    def proposed(self, branch, hours, signing=""):
        self.draft("fetch -q")
        self.draft(f"checkout -q -b {branch} origin/main")
        (self.fleet.root / "draft/groups/all").mkdir(parents=True, exist_ok=True)
        (self.fleet.root / "draft/groups/all/site.yaml").write_text(settings(f"backupHours: {hours}"))
        self.draft("add --all")
        self.draft(f"{signing} commit -q -m {branch}")
        self.draft(f"push -q origin {branch}")
        self.assertEqual(self.call("POST", f"{REPOSITORY}/pulls", head=branch, base="main", title=branch), 201)
        self.pulls += 1
        self.fleet.git("fetch -q")

    def merged(self, way):
        # Gitea refuses until it has checked the request.
        eventually(lambda: self.call("POST", f"{REPOSITORY}/pulls/{self.pulls}/merge", Do=way) == 200)
        return self.draft("ls-remote origin refs/heads/main")[:10]

    def hours(self):
        self.lyon.sync(status=None)
        return self.lyon.get("sites")["spec"].get("backupHours")

    def test_pull_requests_and_a_new_address(self):
        fleet = self.fleet
        for hours, way in enumerate(["merge", "squash", "rebase"], 2):
            self.proposed(way, hours)
            self.assertIn("protected branch", self.draft(f"push origin {way}:main", status=1))
            self.assertIn("lyon", fleet.hq(f"plan origin/{way}"))
            commit = self.merged(way)
            self.assertNotEqual(self.hours(), hours)
            self.assertIn(f"--sign {commit}", fleet.hq("sync", status=None))
            self.assertIn("backupHours", fleet.hq("plan", commit))
            fleet.hq("sync --sign", commit)
            self.assertEqual(self.hours(), hours)
            fleet.hq("sync")
            self.assertEqual((fleet.status("lyon")["order"], fleet.status("lyon")["causes"]), ("Applied", []))

        self.assertEqual(
            self.call("PATCH", REPOSITORY, has_pull_requests=True, allow_fast_forward_only_merge=True), 200
        )
        self.proposed("signed", 6, "-c gpg.format=ssh -c user.signingkey=../alice -c commit.gpgSign=true")
        self.merged("fast-forward-only")
        self.assertEqual(self.hours(), 6)

        self.proposed("refused", 2**63 - 1)
        self.assertIn("lyon", fleet.hq("plan origin/refused", status=3))

        self.assertEqual(self.call("PATCH", REPOSITORY, name="stores"), 200)
        fleet.order({"groups/all/site.yaml": settings("backupHours: 7")})
        self.assertEqual(self.hours(), 7)
        fleet.hq("sync")
        self.assertEqual(fleet.status("lyon")["order"], "Applied")


if __name__ == "__main__":
    unittest.main()
