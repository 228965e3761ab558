"""A marked value goes into every option and field that can hold a secret, its use fails, and no reader gets it."""

import base64
import http.server
import json
import re
import tarfile

from harness import EASEL, ROOT, FleetTest, Site, cluster, eventually, settings

MARK = "MARKED7x0123456789"
# Nothing listens on port 1.
URLS = [
    f"https://me:{MARK}@127.0.0.1:1/shops.git",
    f"https://me:a/{MARK}@127.0.0.1:1/shops.git",
    f"https://me:a@{MARK}#%@127.0.0.1:1",
    f"http://{MARK}@127.0.0.1:1/",
    f"ssh://me:{MARK}@127.0.0.1:1/shops",
]
RECEIVERS = [f"http://127.0.0.1:1/hooks/{MARK}", f"alertmanager+http://me:{MARK}@127.0.0.1:1/?key={MARK}"]
CREATE = "create cluster web --version v1.32.2 --yes"
# By the name of the option: the commands at a site that take it, and the values.
AT_SITE = {
    "proxy": (["set cluster edge --yes"], URLS),
    "registry-mirror": (["set cluster edge --yes"], [f"docker.io={url}" for url in URLS]),
    "proxy-login": (["set cluster edge --yes --proxy http://127.0.0.1:1"], ["login"]),
    "registry-login": (["set cluster edge --yes"], ["127.0.0.1:1=login"]),
    "set-file": ([f"{CREATE} --profile edge-stack"], ["password=login", "Password=login"]),
    "from-file": (["account add cloud --environment aws", "account add lan --environment maas"], ["login"]),
    "site": (["status"], URLS),
    "backup-to": (["site set"], [*URLS, "rclone:az:box"]),
    "heartbeat": (["site set"], RECEIVERS),
    "notify": (["site set"], RECEIVERS),
}
AT_HEADQUARTERS = {
    "ssh": (["set lyon"], URLS),
    "url": (["invite metz --to invitations"], URLS),
    "to": (["notify --test"], RECEIVERS),
    "remote": (["init other --signer bob"], URLS),
}
# They name a file whose secrets go the way of another option's, or stay with the caller.
ELSEWHERE = {"filename", "key", "bundle", "report", "encrypt-secrets"}
RCLONE = f"""#!/bin/sh
echo 'Failed: GET https://shop.blob.example/box?sv=1&sig={MARK}: PROPFIND https://dav.example/s/{MARK}/a' >&2
exit 1
"""


class SecretTests(FleetTest):
    def setUp(self):
        super().setUp()
        fleet = self.fleet
        self.lyon = fleet.add_site("lyon", hosts=5)
        (fleet.root / "login").write_text(f"me:{MARK}\n")
        (fleet.root / "rclone").write_text(RCLONE)
        (fleet.root / "rclone").chmod(0o755)
        fleet.environment["PATH"] = f"{fleet.root}:{fleet.environment['PATH']}"
        self.posts = posts = []

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                posts.append(self.rfile.read(int(self.headers["Content-Length"])).decode())
                self.send_response(200)
                self.end_headers()

        self.receiver = f"http://127.0.0.1:{fleet.serve(self, Receiver)}"

    def assert_hidden(self, *sites):
        fleet = self.fleet
        texts = {"the receiver": str(self.posts), "headquarters": fleet.hq("sync", status=None) + fleet.hq("metrics")}
        texts["the repository"] = fleet.run("git -C host.git log --all --patch")
        texts["the report"] = fleet.hq("status lyon")
        usage = " ".join(fleet.run(f"{EASEL} get --help").split("arguments:")[1].split())
        kinds = re.search(r"TYPE (.*), packs", usage)[1].split(", ")
        lines = [f"get {kind} -o json" for kind in kinds]
        lines += ["events", "audit export", "metrics", "status", "doctor", "site show", "fleet status", "diagnose edge"]
        for site in sites:
            texts |= {f"{site.name}: {line}": site.easel(line, status=None) for line in lines}
        self.lyon.easel("diagnose edge --bundle bundle.tar.gz", status=None)
        with tarfile.open(fleet.root / "bundle.tar.gz") as archive:
            texts |= {entry.name: str(archive.extractfile(entry).read()) for entry in archive if entry.isfile()}
        for place, text in texts.items():
            self.assertNotIn(MARK, text, place)
            self.assertNotIn(base64.b64encode(f"me:{MARK}".encode()).decode(), text, place)

    def test_every_option_for_secrets_in_the_reference_is_tried(self):
        # The help of an option continues on indented lines.
        reference = re.sub(r"\n {8,}(?=\S)", " ", (ROOT / "docs/reference/cli.md").read_text())
        options = re.findall(r"^ +(?:-., )?--([a-z-]+) ([A-Z].*)", reference, re.MULTILINE)
        secret = {name for name, rest in options if re.search(r"URL|RECEIVER|TARGET|standard input|[Ss]ecret", rest)}
        self.assertEqual(secret - ELSEWHERE, {*AT_SITE, *AT_HEADQUARTERS})

    def test_secrets_in_options_reach_no_reader(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("apply --yes -f", ROOT / "examples/edge-stack/1.0.0")
        for table, run in [(AT_SITE, lyon.easel), (AT_HEADQUARTERS, fleet.hq)]:
            for option, (lines, values) in table.items():
                for line, value in [(line, value) for line in lines for value in values]:
                    self.assertNotIn("unknown option", run(f"{line} --{option}", value, status=None))
                    lyon.settle()
        lyon.easel("site set --notify", self.receiver, "--notify", RECEIVERS[0], "--notify", RECEIVERS[1])
        with lyon.engine("--pace", "20"):
            lyon.easel("site test-notify", status=1)
            eventually(lambda: any("BackupNotCopied" in post for post in self.posts))
        self.assertIn("shop.blob.example", lyon.easel("describe site site"))
        lyon.sync()
        joiners = [Site(fleet, f"new{number}", []) for number in range(2)]
        for site, url in zip(joiners, URLS[1:], strict=False):
            site.easel("fleet join", url, status=None)
        self.assert_hidden(lyon, *joiners)

    def test_secrets_in_orders_reach_no_reader(self):
        fleet, lyon = self.fleet, self.lyon
        for url in URLS[:2]:
            for text in [
                settings(f"notify: ['{RECEIVERS[0]}']"),
                settings(f"heartbeat: ['{url}']"),
                settings(f"backupTargets: ['{url}']"),
                cluster(f"settings: {{proxy: {{url: '{url}'}}}}"),
                cluster(f"settings: {{registries: [{{host: docker.io, mirrors: ['{url}']}}]}}"),
            ]:
                fleet.commit({"sites/lyon/new.yaml": text})
                self.assertNotIn("published", fleet.hq("sync", status=None).split(), text)
                fleet.git("reset -q --hard origin/main")
        fleet.hq("invite metz --to invitations")
        for name, text in {
            "fleet.yaml": (fleet.clone / "fleet.yaml").read_text() + f"contentURL: {URLS[0]}\n",
            "README.md": f"Clone it from {URLS[3]}",
            "metz.yaml": (fleet.root / "invitations/metz.yaml").read_text(),
            "key": (fleet.root / "alice").read_text(),
        }.items():
            fleet.commit({name: text})
            self.assertIn("every site could read", fleet.hq("sync", status=3), name)
            fleet.git("reset -q --hard origin/main")
        fleet.hq("seal edge lyon --registry-login 127.0.0.1:1=login")
        fleet.hq("seal-url notify lyon --file -", stdin=RECEIVERS[0])
        fleet.hq("seal-url repository lyon --file -", stdin=URLS[1])
        self.assertIn("Waiting", lyon.sync(status=None))
        self.assert_hidden(lyon)
        self.assertNotIn(MARK, json.dumps(fleet.status()))

    def test_a_mistake_in_sealing_is_refused_and_not_repeated(self):
        fleet = self.fleet
        fleet.order({"sites/lyon/mirror.yaml": cluster("settings: {registries: [{host: reg.example, login: true}]}")})
        fleet.hq("seal edge --all --registry-login reg.example=login")
        self.assertNotIn("no effect", self.lyon.sync())
        self.assertIn(
            "there are: reg.example.registry-login", fleet.hq("seal edge --all --remove reg.example", status=4)
        )
        fleet.hq("seal-url notify --all --remove", status=4)
        self.assertIn("is empty", fleet.hq("seal edge lyon --set-file password=-", status=2))
        for line in [
            "seal edge lyon --set-file password=",
            "seal edge lyon --set-file ",
            "seal-url notify lyon --file ",
        ]:
            self.assertNotIn(MARK, fleet.hq(line + MARK, status=None))
        self.assertIn("later sites can still", fleet.hq("seal edge lyon --remove reg.example.registry-login"))

    def test_a_receiver_that_is_given_as_shown_keeps_its_token(self):
        self.assertIn("http://127.0.0.1:1/...", self.fleet.hq(f"notify --to {RECEIVERS[0]}"))
        self.fleet.hq("notify --to http://127.0.0.1:1/... --to /bin/true")
        self.assertEqual((self.fleet.clone / ".git/receivers").read_text().split(), [RECEIVERS[0], "/bin/true"])
        self.fleet.hq(f"notify --to {RECEIVERS[0]} --to {RECEIVERS[0]}2")
        self.assertIn("without its token", self.fleet.hq("notify --to http://127.0.0.1:1/...", status=2))
