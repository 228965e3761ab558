"""What the git host, or someone with access to it, cannot do."""

import base64
import http.server
import json
import shutil
import subprocess

from harness import EASEL, FleetTest, Site

FILE = "sites/lyon/cluster-edge.yaml"
REF = "refs/easel/reports/lyon"


class TrustTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.lyon = self.fleet.add_site("lyon")
        self.lyon.sync()

    def host(self, line, *more, stdin=""):
        return self.fleet.run(f"git -C host.git {line}", *more, stdin=stdin).strip()

    def push_as(self, name, version, sign="-S"):
        """From another clone, with an upgrade, and with the key added to the signers."""
        fleet, other = self.fleet, self.fleet.root / "other"
        shutil.rmtree(other, ignore_errors=True)
        fleet.run("git clone -q host.git other")
        fleet.run(f"sed -i s/v1.3.\\../{version}/ other/{FILE}")
        with (other / "allowed_signers").open("a") as signers:
            signers.write(f"{name} {(fleet.root / f'{name}.pub').read_text()}")
        git = f"git -C other -c user.name=alice -c user.email=alice -c gpg.format=ssh -c user.signingkey=../{name}"
        for _ in range(2):
            fleet.run(f"{git} commit -q --allow-empty -am change {sign}")
        fleet.run(f"{git} push -q")

    def test_a_forged_order_and_a_rewound_branch_are_named_and_ignored(self):
        fleet, lyon = self.fleet, self.lyon
        fleet.key("mallory")
        for sign in ("-S", ""):
            self.push_as("mallory", "v1.33.1", sign)
            self.assertIn("forged or unsigned", lyon.sync(status=1))
            self.assertIn("forged or unsigned", fleet.hq("sync", status=1))
            self.assertIn("forged", fleet.run(f"{EASEL} --fleet other fleet set lyon --label a=b", status=3))
            self.assertEqual(fleet.status("lyon")["causes"], ["ForgedOrder"])
            fleet.hq("sync --overwrite")
        self.host("update-ref refs/heads/main main~")
        self.assertRegex(lyon.sync(status=1), "(?s)Applied.*rewound")
        self.assertIn("rewound", fleet.hq("sync", status=1))
        lyon.sync()
        self.assertEqual(lyon.spec()["kubernetesVersion"], "v1.32.2")
        self.assertEqual(lyon.easel("audit list").count("reject"), 3)

    def test_overwriting_keeps_a_colleagues_order(self):
        fleet = self.fleet
        fleet.key("mallory")
        self.push_as("alice", "v1.33.1")
        self.lyon.sync()
        self.push_as("mallory", "v1.34.2")
        fleet.hq("sync --overwrite")
        self.assertIn("Applied", self.lyon.sync())
        self.assertIn("v1.33.1", (fleet.clone / FILE).read_text())

    def test_a_signer_counts_between_being_added_and_removed(self):
        fleet, lyon = self.fleet, self.lyon
        before = (fleet.clone / "allowed_signers").read_text()
        bob = fleet.key("bob", "ecdsa").with_suffix(".pub").read_text()
        fleet.commit({"allowed_signers": before + bob})
        self.assertIn("is not a name followed by", fleet.hq("sync", status=2))
        fleet.commit({"allowed_signers": "\ufeff" + (before + "bob " + bob).replace("\n", "\r\n")})
        fleet.hq("sync")
        self.push_as("bob", "v1.33.1")
        fleet.commit({"notes.txt": "at the same time"})
        fleet.hq("sync")
        self.assertIn("signed by bob", lyon.sync())
        # By an unsigned draft and a signed merge, as the manual advises for reviews.
        fleet.git("switch -q -c draft")
        (fleet.clone / "allowed_signers").write_text(before)
        fleet.git("commit -q --no-gpg-sign -am draft")
        fleet.git("switch -q main")
        fleet.git("merge -q --no-ff --no-verify-signatures -S draft")
        fleet.hq("sync")
        self.push_as("bob", "v1.34.2")
        self.assertIn("forged", lyon.sync(status=1))
        self.assertEqual(lyon.spec()["kubernetesVersion"], "v1.33.1")

    def test_only_the_sites_own_newest_report_is_believed(self):
        fleet = self.fleet
        key = json.loads(fleet.hq("status lyon -o json"))["key"]
        (fleet.root / "signers").write_text(f"lyon ssh-ed25519 {key}\n")
        self.assertIn("Good", self.host("-c gpg.ssh.allowedSignersFile=../signers verify-commit", REF))
        old, report = self.host("rev-parse", REF), json.loads(self.host("log -1 --format=%B", REF))

        def send(signer, **fields):
            git = f"-c user.name=x -c user.email=x -c gpg.format=ssh -c user.signingkey=../{signer}"
            text = json.dumps({**report, "serial": report["serial"] + 1, **fields})
            self.host("update-ref", REF, self.host(f"{git} commit-tree -S {old}^{{tree}}", stdin=text))
            return fleet.hq("sync")

        other = fleet.key("mallory").with_suffix(".pub").read_text().split()[1]
        own = "lyon/fleet-cache/key"
        for signer, fields in [
            ("mallory", {}),
            ("mallory", {"key": other}),
            (own, {"fleet": "x"}),
            (own, {"build": "x" * 600000}),
        ]:
            self.assertIn("forged report for lyon", send(signer, clusters=[], **fields))
            self.assertEqual(fleet.status("lyon")["versions"], ["v1.32.2"])
        send(
            own,
            at="2020-01-01T00:00:00Z",
            findings=[{"cause": "X", "severity": "", "summary": "a\x1b[2J\nHealth b" + "c" * 9000}],
        )
        self.assertRegex(fleet.hq("status lyon"), r"a \[2J Health bc{900,1000}\n")
        self.host("update-ref", REF, old)
        fleet.hq("sync")
        self.assertEqual(fleet.status("lyon")["causes"], ["ClockBehind", "X"])

    def test_a_lost_repository_is_filled_again(self):
        fleet, lyon = self.fleet, self.lyon
        shutil.rmtree(fleet.host)
        self.assertIn("missing or empty", lyon.sync(status=1))
        self.assertIn("missing or empty", fleet.hq("sync", status=1))
        self.assertEqual(fleet.status("lyon")["health"], "Healthy")
        fleet.run("git init -q --bare host.git")
        self.assertIn("published", fleet.hq("sync", status=1))
        for path in (fleet.root / "lyon/fleet-cache/repository/objects").glob("*/*"):
            path.unlink()
            path.touch()
        lyon.sync()
        self.assertIn("new reports: 1", fleet.hq("sync"))

    def test_a_commit_on_a_stick_cannot_be_dropped(self):
        fleet = self.fleet
        fleet.git("remote set-url origin /nonexistent")
        fleet.commit({"notes.txt": ""})
        fleet.hq("sync --stick", fleet.stick, status=1)
        fleet.git("commit -q --amend -m other")
        self.assertIn("that a stick carries", fleet.hq("sync", status=3))

    def test_joining_checks_the_id_and_accepting_the_fingerprint(self):
        fleet, nice = self.fleet, Site(self.fleet, "nice", [])
        fleet.git("remote remove origin")
        self.assertIn("not of 0000", nice.easel(f"fleet join shops --name nice --id {'0' * 20}", status=1))
        nice.easel(f"fleet join shops --id {fleet.status()['id']}")
        fleet.hq("accept nice --fingerprint SHA256:wrong", status=3)
        self.assertEqual(fleet.status("nice")["health"], "Pending")
        fleet.hq("remove nice --yes")
        fleet.hq("sync")
        self.assertEqual(len(fleet.status()["sites"]), 1)

    def test_shards_over_http_with_a_login(self):
        fleet = self.fleet

        class Backend(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                if self.headers["Authorization"] != "Basic " + base64.b64encode(b"shop:t@ken").decode():
                    return self.send_error(403)
                path, _, query = self.path.partition("?")
                variables = {"GIT_PROJECT_ROOT": str(fleet.root), "GIT_HTTP_EXPORT_ALL": "1", "REMOTE_USER": "shop"}
                variables |= {"PATH_INFO": path, "QUERY_STRING": query, "REQUEST_METHOD": self.command}
                variables |= {"CONTENT_TYPE": self.headers["Content-Type"] or ""}
                body = self.rfile.read(int(self.headers["Content-Length"] or 0))
                reply = subprocess.check_output(["git", "http-backend"], env=variables, input=body)
                return self.wfile.write(b"HTTP/1.0 200 OK\r\n" + reply)

            def do_POST(self):
                self.do_GET()

        port = fleet.serve(self, Backend)
        fleet.run("git init -q --bare host-reports-0.git")
        fleet.edit("fleet.yaml", "reportShards: 0", "reportShards: 1")
        fleet.hq("sync")
        text = self.lyon.easel(f"fleet join http://shop:t%40ken@127.0.0.1:{port}/host.git")
        self.assertNotIn("shop:t", text + self.lyon.easel("audit export") + str(self.lyon.get("memberships")))
        self.assertIn(REF, fleet.run("git -C host-reports-0.git for-each-ref"))
        self.assertIn("new reports: 1", fleet.hq("sync"))
