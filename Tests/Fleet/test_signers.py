"""Which commits count, and that the answer is the same everywhere."""

from harness import EASEL, FleetTest, Site

FILE = "sites/lyon/cluster-edge.yaml"
SIGNERS = "allowed_signers"


class SignerTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.lyon = self.fleet.add_site("lyon")
        self.listed = (self.fleet.clone / SIGNERS).read_text()

    def line(self, name):
        return f"{name} {self.fleet.key(name).with_suffix('.pub').read_text()}"

    def other(self, line, signer=None):
        """In a second clone, with plain git."""
        key = f"-c gpg.format=ssh -c user.signingkey=../{signer} -c commit.gpgSign=true" if signer else ""
        return self.fleet.run(f"git -C other -c user.name=x -c user.email=x {key} {line}").strip()

    def newcomer_accepts(self):
        name = f"new{len(list(self.fleet.root.glob('new*')))}"
        return "forged" not in Site(self.fleet, name, []).easel("fleet join", self.fleet.host, status=None)

    def test_no_list_is_published_that_would_lock_the_signers_out(self):
        fleet = self.fleet
        name, key = self.listed.splitlines()[1].split(" ", 1)
        for text in [
            f"Alice Martin {key}",
            f"{name} {key[:-4]}",
            f"!{name} {key}",
            f'{name} valid-before="20200101" {key}',
            f'{name} namespaces="file" {key}',
            self.line("stranger"),
            "",
        ]:
            fleet.commit({SIGNERS: text})
            self.assertIn(SIGNERS, fleet.hq("sync", status=None), text)
            self.assertNotEqual(fleet.git("rev-parse origin/main"), fleet.git("rev-parse main"), text)
            fleet.git("reset -q --hard origin/main")
        fleet.commit({SIGNERS: f'"Alice Martin" namespaces="git" {key}'})
        fleet.hq("set lyon --label a=b")
        self.assertIn("Alice Martin", self.lyon.sync())

    def test_an_unusable_list_that_plain_git_has_pushed_ends_no_fleet(self):
        fleet = self.fleet
        fleet.commit({SIGNERS: self.listed.replace("alice", "Alice Martin", 1)})
        fleet.git("push -q origin main")
        self.lyon.sync()
        fleet.git("revert --no-edit HEAD")
        fleet.hq("sync")
        self.lyon.sync()
        self.assertTrue(self.newcomer_accepts())

    def test_a_signer_who_was_added_below_a_signed_commit_counts_everywhere(self):
        fleet = self.fleet
        (fleet.clone / SIGNERS).write_text(self.listed + self.line("carol"))
        fleet.git("commit -q --no-gpg-sign -am carol")
        fleet.commit({"notes.md": ""})
        fleet.hq("sync")
        self.lyon.sync()
        fleet.run("git clone -q host.git other")
        self.other("commit -q --allow-empty -m order", "carol")
        self.other("push -q")
        self.lyon.sync()
        self.assertTrue(self.newcomer_accepts())
        fleet.hq("sync")

    def test_a_removed_signer_cannot_return_by_a_fork_anywhere(self):
        fleet = self.fleet
        fleet.commit({SIGNERS: self.listed + self.line("bob")})
        fleet.hq("sync")
        fleet.run("git clone -q host.git other")
        fleet.commit({SIGNERS: self.listed})
        fleet.hq("sync")
        with (fleet.root / "other" / SIGNERS).open("a") as signers:
            signers.write(self.line("eve"))
        self.other("commit -q -am fork", "bob")
        self.other("pull -q --no-rebase --no-edit -s ours", "eve")
        self.other("push -q")
        self.assertIn("forged", self.lyon.sync(status=1))
        self.assertFalse(self.newcomer_accepts())

    def test_a_merge_by_the_git_host_counts_once_it_is_signed(self):
        fleet = self.fleet
        fleet.run("git clone -q host.git other")
        for version, clone in [("v1.33.1", "shops"), ("v1.34.2", "other")]:
            self.other("pull -q")
            fleet.run(f"sed -i s/v1.3.\\../{version}/ other/{FILE}")
            self.other("commit -q -am squashed")
            self.other("push -q")
            tip = self.other("rev-parse HEAD")[:10]
            fleet.run("git -C other config user.signingkey", fleet.root / "alice")
            sync = f"{EASEL} --fleet {clone} fleet sync"
            self.assertIn(f"fleet sync --sign {tip}", fleet.run(sync, status=None))
            fleet.run(f"{sync} --sign 0000000", status=5)
            fleet.run(f"{sync} --sign {tip}")
            self.lyon.sync()
            self.assertEqual(self.lyon.spec()["kubernetesVersion"], version)

    def test_a_second_signers_shallow_clone_is_set_up_when_it_is_needed(self):
        fleet = self.fleet
        fleet.commit({SIGNERS: self.listed + self.line("bob")})
        fleet.hq("sync")
        fleet.run(f"git clone -q --depth 1 file://{fleet.host} other")
        self.other(f"config user.signingkey {fleet.root / 'bob'}")
        self.other("commit -q --allow-empty -m order")
        sync = f"{EASEL} --fleet other fleet sync"
        self.assertIn("git commit --amend -S", fleet.run(sync, status=3))
        fleet.run("git -C other commit -q --amend -S --allow-empty --no-edit")
        self.assertNotIn("forged", fleet.run(sync))
        self.assertIn(fleet.status()["id"], fleet.run(f"{EASEL} --fleet other fleet status"))
        self.lyon.sync()

    def test_an_order_keeps_the_name_of_a_signer_who_has_left(self):
        fleet = self.fleet
        fleet.order({SIGNERS: self.listed + self.line("bob")})
        self.lyon.sync()
        fleet.run("git clone -q", fleet.host, "other")
        path = fleet.root / "other" / FILE
        path.write_text(path.read_text().replace("v1.32.2", "v1.33.1"))
        self.other("commit -qam upgrade", "bob")
        self.other("push -q")
        fleet.hq("sync")
        fleet.order({SIGNERS: self.listed})
        self.lyon.sync()
        self.assertRegex(self.lyon.easel("audit list"), r"bob \(fleet\) +upgrade")
