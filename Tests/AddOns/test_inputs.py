"""Profiles and other files as people write them (cases/), through the program's commands."""

import base64
import json
import shutil
import tempfile
import unittest
from pathlib import Path

from harness import PROGRAM, Mirror, User, digest, imported

CASES = Path(__file__).parent / "cases"
VERSION = "v1.34.2"


class UserCase(unittest.TestCase):
    def setUp(self):
        home = self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        shutil.copytree(CASES, home, dirs_exist_ok=True)
        self.mirror = Mirror(Path(home) / "mirror")
        self.addCleanup(self.mirror.server_close)
        self.addCleanup(self.mirror.shutdown)
        self.user = User(home, self.mirror, ["registry.example", "docker.io", "charts.example"])
        self.easel = self.user.easel

    def replace(self, name, old, new):
        self.user.write(name, (self.user.home / name).read_text().replace(old, new))

    def profile(self, name, **layer):
        layers = [{"name": name, "kind": "addon", "version": "1.0.0", "namespace": "shop"} | layer]
        head = {"apiVersion": "easel.internal/v1", "kind": "Profile", "metadata": {"name": name}}
        self.user.write(f"{name}/profile.yaml", json.dumps(head | {"spec": {"version": "1.0.0", "layers": layers}}))

    def write_large_profile(self):
        lines = "".join(f"    article {n} costs a coin\n" for n in range(1700))
        head = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: prices-%d}\ndata:\n  list: |\n"
        self.user.write("large-profile/objects.yaml", "".join(head % n + lines for n in range(40)))


class ApplyTests(UserCase):
    def setUp(self):
        super().setUp()
        self.easel("site", "init")

    def test_what_kubectl_and_helm_read_is_accepted(self):
        self.write_large_profile()
        self.user.write("helmignore/chart/docs/logo.png", b"PNG\0" + bytes(200 << 20))
        names = (
            "large-profile helmignore merge-key merge-key-values typed-list standard-tag empty-file variable-in-comment"
        )
        for name in [*names.split(), "layer-version"]:
            with self.subTest(name):
                self.assertNotIn("warning", self.easel("apply", "-f", name))
                self.assertIn("unchanged", self.easel("apply", "-f", name))

    def test_a_duplicate_key_is_a_warning_with_its_line(self):
        self.assertRegex(self.easel("apply", "-f", "duplicate-key"), r'warning: duplicate-key/objects.yaml:7:.*"app"')

    def test_what_would_fail_in_the_cluster_is_refused_with_its_place(self):
        for name, expected in {
            "kustomization": r"^error: .*kustomization.yaml.*Kustomize.*\n.*kubectl kustomize.*\n$",
            "chart-missing-dependency": r"helm dependency build",
            "chart-error-text": r"templates/objects.yaml:6",
            "variable-literal": r"(?s)objects.yaml:6.*\$\$\{vars.user\}",
        }.items():
            with self.subTest(name):
                self.assertRegex(self.easel("apply", "-f", name, status=2), expected)

    def test_a_release_that_cannot_fit_into_its_secret_is_a_warning(self):
        self.assertRegex(self.easel("apply", "-f", "release-too-large"), r"warning: .*release.* 1 MiB")
        self.replace("release-too-large/maps/templates/all.yaml", "randAlphaNum 450000", 'repeat 450000 "a"')
        self.assertNotIn("warning", self.easel("apply", "-f", "release-too-large"))

    def test_an_image_in_several_fields_is_listed(self):
        self.easel("apply", "-f", "image-in-parts")
        self.assertIn("registry.example/shop/scanner:v1.2.0", self.easel("describe", "profile", "image-in-parts"))

    def test_an_ignored_field_needs_a_path_and_an_object(self):
        for kind, path, status, expected in [
            ("ConfigMap", "data.team", 3, r"error: .*ignoreFields\[0\].path"),
            ("Configmap", "/data/team", 0, r"warning: .*ignoreFields\[0\].*no Configmap"),
        ]:
            self.profile("merge-key", manifests=["objects.yaml"], ignoreFields=[{"kind": kind, "path": path}])
            self.assertRegex(self.easel("apply", "-f", "merge-key", status=status), expected)

    def test_an_export_of_palette_is_imported(self):
        self.easel("apply", "-f", "palette-export/export.json")
        self.assertIn("shelf", self.easel("describe", "profile", "shop"))

    def publish_chart(self, folder):
        self.user.run("helm", "package", "chart-images/chart", "-d", f"mirror/{folder}")
        self.user.run("helm", "repo", "index", f"mirror/{folder}")
        return (self.user.home / "mirror" / folder / "till-1.0.0.tgz").read_bytes()

    def test_charts_by_address_are_fetched_and_locked(self):
        chart = self.publish_chart(".")
        layer = {"mediaType": "application/vnd.cncf.helm.chart.content.v1.tar+gzip", "digest": digest(chart)}
        self.user.write("mirror/v2/charts/till/manifests/1.0.0", json.dumps({"layers": [layer]}))
        self.user.write(f"mirror/v2/charts/till/blobs/{digest(chart)}", chart)
        self.replace("chart-by-address/profile.yaml", "127.0.0.1:8080", self.mirror.address)
        self.replace(
            "chart-by-address/profile.yaml",
            "-2, kind: addon, version: 1.0.0, namespace: shop",
            "-2, kind: addon, version: 1.0.0",
        )
        self.easel("apply", "-f", "chart-by-address")
        self.assertEqual((self.user.home / "chart-by-address/profile.lock").read_text().count(digest(chart)[7:]), 2)
        shutil.rmtree(self.user.home / ".cache")
        self.user.write("mirror/till-1.0.0.tgz", chart + b"\0")
        self.user.write(f"mirror/v2/charts/till/blobs/{digest(chart)}", b"")
        self.assertIn("has changed", self.easel("apply", "-f", "chart-by-address", status=1))

    def test_a_repository_gets_the_login_that_helm_has(self):
        self.publish_chart("private")
        url = f"http://{self.mirror.address}/private"
        self.profile("private", repository=url, chart="till")
        self.mirror.login = "Basic " + base64.b64encode(b"ann:made-up").decode()
        self.assertIn("helm repo add", self.easel("apply", "-f", "private", status=1))
        self.user.run("helm", "repo", "add", "private", url, "--username", "ann", "--password", "made-up")
        self.easel("apply", "-f", "private")

    def test_the_dependencies_of_a_chart_are_fetched(self):
        self.publish_chart("charts.example")
        self.replace("chart-missing-dependency/chart/Chart.yaml", "name: till", "name: shop")
        self.replace("chart-missing-dependency/chart/Chart.yaml", "scales", "till")
        self.easel("apply", "-f", "chart-missing-dependency")
        self.assertIn("registry.example/till:1.0", self.easel("describe", "profile", "chart-missing-dependency"))

    def test_a_users_pack_reaches_a_site_without_a_network_by_stick(self):
        self.publish_chart("charts.example")
        pack = "{name: till, description: Tills, kind: addon, versions: [1.0.0],"
        pack += " repository: 'https://charts.example', chart: till}"
        self.user.write(".config/easel/packs/till.yaml", pack)
        self.assertRegex(self.easel("get", "packs"), r"(?s)cilium.*till +add-?on +1.0.0")
        self.easel("create", "profile", "shop", "--pack", "till", "--to", "shop")
        self.easel("content", "pull", "--profile", "shop", "--to", "stick")
        shutil.rmtree(self.user.home / ".cache")
        self.mirror.missing = {"/"}
        self.easel("site", "set", "--downloads", "forbid")
        self.assertIn("content pull --profile", self.easel("apply", "-f", "shop", status=3))
        self.easel("content", "add", "stick")
        self.easel("apply", "-f", "shop")
        self.user.add_stand_ins(VERSION)
        self.assertIn("registry.example/till:1.0", imported(self.user.plan("shop", VERSION)))


class ImageTests(UserCase):
    def pull(self, name, *options, status=0):
        return self.easel("content", "pull", "--profile", name, "--to", "stick", *options, status=status)

    def test_every_spelling_is_pulled_and_imported_as_containerd_names_it(self):
        pinned = digest(Mirror.manifest)
        self.replace(
            "image-spellings/objects.yaml",
            "sha256:67e907c41d675e654e4df057b40c923d2e868f17d6e992df410e0dd2a713bdff",
            pinned,
        )
        spellings = {"docker.io/library/redis:7", "docker.io/shop/scales:2.0", "registry.example/full:1.0"}
        spellings |= {"registry.example/untagged:latest", f"registry.example/pinned@{pinned}"}
        till = {"registry.example/till:1.0"}
        self.easel("site", "init")
        self.user.add_stand_ins(VERSION)
        for name, images in {
            "image-spellings": spellings,
            "image-in-json": till,
            "chart-images": till,
            "pull-render": till,
            "image-hub-library": {"docker.io/library/busybox:latest", "docker.io/library/nginx:1.27"},
            "image-indirect": {f"registry.example/{name}:1.0" for name in ("keeper", "worker", "sweeper", "helper")},
        }.items():
            with self.subTest(name):
                self.pull(name)
                self.easel("content", "add", "stick")
                self.easel("apply", "-f", name)
                found = {
                    image
                    for image in imported(self.user.plan(name, VERSION))
                    if "k8s.io" not in image and "easel" not in image
                }
                self.assertEqual(found, images)
                self.assertLessEqual(images, self.mirror.images())

    def test_a_likely_image_that_cannot_be_fetched_is_named(self):
        self.mirror.missing = {"sweeper"}
        self.assertRegex(self.pull("image-indirect"), r"warning: registry.example/sweeper:1.0 .* images")

    def test_a_variable_in_an_image_needs_a_value(self):
        self.assertIn("--set registry=", self.pull("image-variable", status=2))
        self.pull("image-variable", "--set", "registry=registry.example")
        self.assertEqual(self.mirror.images(), {"registry.example/till:1.0"})

    def test_what_has_no_images_is_pulled_without_any(self):
        for name in ("image-not-an-image", "pull-duplicate-key", "merge-key-template"):
            self.pull(name)
        self.assertEqual(self.mirror.images(), set())

    def test_a_missing_image_stops_the_plan_of_a_site_that_cannot_download(self):
        self.easel("site", "init")
        self.user.add_stand_ins(VERSION)
        self.easel("apply", "-f", "chart-images")
        self.assertIn("images for amd64: registry.example/till:1.0", self.user.plan("chart-images", VERSION))
        self.easel("site", "set", "--downloads", "forbid")
        self.assertIn("registry.example/till:1.0", self.user.plan("chart-images", VERSION, status=3))
        self.user.write("wanted.json", self.easel("content", "wanted", "--profile", "chart-images"))
        self.easel("content", "pull", "--for", "wanted.json", "--to", "stick")
        self.easel("content", "add", "stick")
        self.assertIn("registry.example/till:1.0", imported(self.user.plan("chart-images", VERSION)))


class OtherFileTests(UserCase):
    def setUp(self):
        super().setUp()
        self.easel("site", "init")

    def add_account(self, name, *options, status=None):
        self.replace(f"clouds/{name}.yaml", "127.0.0.1:8080", self.mirror.address)
        self.mirror.requests.clear()
        words = ["account", "add", "a", "--environment", "openstack", "--from-file", f"clouds/{name}.yaml", "--dry-run"]
        output = self.easel(*words, *options, status=status)
        bodies = [json.loads(body)["auth"] for _, body in self.mirror.requests if body]
        return bodies[0]["identity"]["password"]["user"] if bodies else output

    def test_keystone_gets_what_clouds_yaml_says(self):
        self.assertRegex(self.add_account("no-password", status=2), "password")
        self.assertEqual(self.add_account("user-id"), {"id": "abc", "password": "p"})
        self.assertEqual(self.add_account("domain-name")["domain"], {"name": "corp"})
        self.assertEqual(self.add_account("digits")["password"], "012345")
        self.assertEqual(self.add_account("merge-key", "--set", "cloud=two")["name"], "ann")

    def test_kubeconfigs_that_kubectl_reads_are_read(self):
        for file in sorted((self.user.home / "kubeconfig").iterdir()):
            with self.subTest(file.name):
                # The server answers, and does not know the token.
                output = self.easel("management", "init", "m", "--kubeconfig", file, "--dry-run", status=None)
                self.assertRegex(output, "(?i)401|unauthorized|credentials")

    def test_a_huge_file_is_refused_at_once_under_a_memory_cap(self):
        self.user.run("truncate", "-s", "3G", "disk.img")
        self.profile("huge", manifests=["disk.yaml"])
        self.user.run("truncate", "-s", "3G", "huge/disk.yaml")
        for words in [
            "content pull --for disk.img --to a",
            "move x --from disk.img --to disk.img",
            "apply -f disk.img",
            "apply -f huge",
        ]:
            with self.subTest(words):
                output = self.user.run("bash", "-c", f"ulimit -v 4000000; {PROGRAM} --state site {words}", status=2)
                self.assertRegex(output, "too large|MiB")

    def test_a_value_from_a_file_must_be_text_of_a_size_that_fits(self):
        self.user.write("latin1.txt", b"caf\xe9")
        self.user.write("long.txt", "a" * 2_000_000)
        self.easel("apply", "-f", "variable-in-key")
        for file, expected in {"latin1.txt": "not UTF-8", "long.txt": "too large"}.items():
            words = ["create", "cluster", "e", "--profile", "variable-in-key", "--version", VERSION, "--dry-run"]
            self.assertIn(expected, self.easel(*words, "--set-file", f"port={file}", status=2))

    def test_a_path_is_not_taken_for_an_ssh_key(self):
        words = ["generate", "cluster", "g", "--environment", "aws", "--version", VERSION, "--set", "region=eu-west-1"]
        self.assertIn("sshPublicKey", self.easel(*words, "--set", "sshPublicKey=~/.ssh/id.pub", status=3))

    def test_a_no_break_space_is_named(self):
        self.assertIn("no-break space", self.easel("plan", "-f", "no-break-space/host.yaml", status=2))
