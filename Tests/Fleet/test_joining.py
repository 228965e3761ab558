"""Many shops join at once, and the way to the fleet changes by order."""

import shutil

from harness import EASEL, ROOT, FleetTest, Site, cluster

WEB = cluster("profile: {name: edge-stack, version: 1.0.0}, kubernetesVersion: v1.32.2", "web")


class JoiningTests(FleetTest):
    def test_a_thousand_invited_shops_get_files_sealed_values_and_current_versions(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        shutil.copytree(ROOT / "examples/edge-stack", fleet.clone / "profiles/edge-stack")
        fleet.commit({"groups/region=south/web.yaml": WEB})
        fleet.hq("seal web -l region=south --set-file password=-", stdin="hunter2hunter2")
        lyon.sync()
        fleet.hq("rollout --version v1.33.1 --yes")
        lyon.sync()
        self.assertIn("sites that join from now on get v1.33.1", fleet.hq("sync"))
        rows = "".join(f"shop-{number};{'south' if number % 2 else ''}\r\n" for number in range(1000))
        (fleet.root / "shops.csv").write_text("\ufeffName;region\r\n" + rows)
        self.assertIn("invited 1000 sites", fleet.hq("invite --file shops.csv --to invitations"))
        self.assertIn("invited 0 sites", fleet.hq("invite --file shops.csv --to invitations"))
        self.assertEqual(len((fleet.root / "invitations/authorized_keys").read_text().splitlines()), 1000)
        self.assertEqual((fleet.status("shop-7")["health"], fleet.status("shop-7")["order"]), ("Pending", "Invited"))
        shop = Site(fleet, "shop", [])
        shop.easel("site init --simulated 2")
        shop.easel("fleet join --invitation invitations/shop-7.yaml")
        self.assertIn("Applied", shop.sync())
        web = shop.get("cluster web")
        self.assertEqual(web["status"]["kubernetesVersion"], "v1.33.1")
        self.assertIn("variable.password", web["status"]["secrets"])
        self.assertNotIn("sealed", (fleet.clone / "sites/shop-8/member.yaml").read_text())
        fleet.hq("set shop-8 --label region=south")
        self.assertIn("password", (fleet.clone / "sites/shop-8/member.yaml").read_text())
        self.assertNotIn("hunter2", fleet.run("git -C host.git log --all -p"))
        fleet.run("git clone -q host.git other")
        fleet.run("git -C other config user.signingkey", fleet.root / "alice")
        self.assertIn(
            "another clone", fleet.run(f"{EASEL} --fleet other fleet set shop-2 --label region=south", status=1)
        )

    def test_a_list_is_accepted_as_far_as_its_shops_have_reported(self):
        fleet = self.fleet
        fleet.order({"groups/all/window.yaml": cluster("maintenance: {windows: ['Sat 02:00-05:00']}")})
        joined = Site(fleet, "lyon", []).easel("fleet join --name lyon", fleet.host)
        line = f"lyon,{joined.split('--fingerprint ')[1].split()[0]},south\n"
        (fleet.root / "list").write_text("name,fingerprint,region\n" + line + line)
        self.assertIn("list:3: lyon is already in line 2", fleet.hq("accept --file list", status=2))
        (fleet.root / "list").write_text("name,fingerprint,region\nmetz,SHA256:none,north\n" + line)
        self.assertRegex(fleet.hq("accept --file list", status=1), '(?s)accepted 1 site.*no report of a site "metz"')
        self.assertEqual(fleet.status("lyon")["labels"], {"region": "south"})

    def test_a_site_moves_to_another_repository_only_when_that_works(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        new = fleet.root / "new.git"
        fleet.hq("seal-url repository --all --file -", stdin=f"{new}\n")
        self.assertRegex(lyon.sync(), "Waiting: change to the repository .*missing or empty")
        fleet.run("git init -q --bare -b main", new)
        fleet.git("remote rename origin previous")
        fleet.git("remote add origin", new)
        fleet.hq("sync", status=None)
        self.assertEqual("Waiting", fleet.status("lyon")["order"])
        self.assertIn(f"by {new}", lyon.sync())
        shutil.rmtree(fleet.host)
        fleet.git("remote remove previous")
        lyon.sync()
        fleet.hq("sync")
        self.assertEqual((fleet.status("lyon")["order"], fleet.status("lyon")["causes"]), ("Applied", []))

    def test_a_receiver_is_sealed_and_taken_back(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        fleet.hq("seal-url notify lyon --file -", stdin="http://127.0.0.1:1/MARKED\n")
        self.assertIn("Applied", lyon.sync())
        self.assertIn("/hidden-", lyon.get("sites")["spec"]["notify"][0])
        self.assertNotIn("will", fleet.hq("plan").replace("No site will change", ""))
        self.assertNotIn("MARKED", fleet.run("git -C host.git log --all -p"))
        fleet.hq("seal-url notify lyon --remove")
        lyon.sync()
        self.assertNotIn("notify", lyon.get("sites")["spec"])

    def test_an_invitation_changes_no_cluster_that_the_site_already_has(self):
        fleet = self.fleet
        whole = "profile: {name: kubeadm, version: 1.0.0}, kubernetesVersion: v1.32.2, "
        for name, start, side, workers in [("lyon", whole, "site", 2), ("metz", "", "fleet", 1)]:
            fleet.order({f"groups/at={name}/edge.yaml": cluster(start + "pools: [{name: workers, replicas: 1}]")})
            fleet.hq(f"invite {name} --label at={name} --to {name}-invitation")
            site = Site(fleet, name, [])
            site.easel("site init --simulated 3")
            site.easel("create cluster edge --workers 2 --version v1.32.2 --yes --wait")
            site.easel(f"fleet join --invitation {name}-invitation/{name}.yaml")
            self.assertIn("Diverged", site.sync())
            self.assertEqual(site.spec()["pools"][0]["replicas"], 2)
            site.easel(f"fleet resolve --keep {side} --yes")
            self.assertIn("Applied", site.sync())
            self.assertEqual(site.spec()["pools"][0]["replicas"], workers)
