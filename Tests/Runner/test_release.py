"""Makes one release of stand-in programs, and tests its files."""

import io
import json
import os
import subprocess
import tarfile
import tempfile
import unittest
from pathlib import Path

from stand_in_checkout import OTHER, OTHER_DEBIAN, OWN, StandInCheckout

PACKAGES = ["easel_1.2.3_amd64.deb", "easel_1.2.3_arm64.deb", "easel-1.2.3-content.tar.gz"]
PACKAGES += [f"easel-1.2.3-{machine}.{kind}" for machine in (OWN, OTHER) for kind in ("tar.gz", "spdx.json")]


def installed_version(package: str) -> str:
    return subprocess.check_output(["dpkg-query", "-W", "-f", "${source:Version}", package], text=True)


class ReleaseTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.checkout = StandInCheckout(cls.folder)
        # A commit from a clock that is ahead: dpkg-deb only replaces times that are later than the commit's.
        cls.checkout.environment["GIT_COMMITTER_DATE"] = "2090-01-01T00:00:00Z"
        cls.checkout.commit()
        cls.checkout.run("minisign", "-G", "-W", "-s", "../secret", "-p", "../public").check_returncode()
        cls.result = cls.checkout.run("packaging/release.sh", "../secret")
        assert cls.result.returncode == 0, cls.result.stderr
        cls.release = cls.checkout.root / "dist/1.2.3"

    def verify(self, key: str) -> subprocess.CompletedProcess[str]:
        return self.checkout.run("minisign", "-V", "-p", key, "-m", self.release / "SHA256SUMS")

    def test_the_signed_checksums_cover_every_file(self) -> None:
        self.assertCountEqual(os.listdir(self.release), [*PACKAGES, "SHA256SUMS", "SHA256SUMS.minisig"])
        checked = subprocess.check_output(["sha256sum", "--check", "SHA256SUMS"], cwd=self.release, text=True)
        self.assertCountEqual([line.rpartition(":")[0] for line in checked.splitlines()], PACKAGES)
        commit = self.checkout.run("git", "rev-parse", "HEAD").stdout
        self.assertIn(f"Trusted comment: Easel 1.2.3, commit {commit}", self.verify("../public").stdout)
        self.checkout.run("minisign", "-G", "-W", "-s", "../other", "-p", "../other.pub").check_returncode()
        self.assertNotEqual(self.verify("../other.pub").returncode, 0)

    def test_it_prints_the_tag_command_and_leaves_the_repository_alone(self) -> None:
        self.assertIn("git tag -a v1.2.3", self.result.stdout)
        self.assertEqual(self.checkout.run("git", "tag").stdout + self.checkout.run("git", "status", "-s").stdout, "")

    def test_the_spdx_file_has_the_libraries_of_each_part(self) -> None:
        document = json.loads((self.release / f"easel-1.2.3-{OWN}.spdx.json").read_text())
        packages = {package["SPDXID"]: package for package in document["packages"]}
        parts: dict[tuple[str, str], dict[str, str]] = {}
        for each in document["relationships"][1:]:
            part, library = packages[each["spdxElementId"]], packages[each["relatedSpdxElement"]]
            parts.setdefault((part["name"], each["relationshipType"]), {})[library["name"]] = library["versionInfo"]
        compiler = {"glibc": installed_version("libc6-dev"), "gcc-12": installed_version("libgcc-12-dev")}
        self.assertEqual(parts[f"easel ({OWN})", "STATIC_LINK"], compiler | {"zlib": installed_version("zlib1g-dev")})
        self.assertEqual(parts[f"lib/easel/libc, only in the archive ({OWN})", "CONTAINS"], compiler)
        shared = parts[f"shared libraries in cluster-agent.tar ({OTHER})", "CONTAINS"]
        self.assertEqual(shared, {"glibc": "9.9-1", "curl": "9.9-1"})
        texts = {each["licenseId"]: each["extractedText"] for each in document["hasExtractedLicensingInfos"]}
        self.assertEqual(texts["LicenseRef-debian-curl"], "The terms of curl.\n")

    def test_both_kinds_of_package_have_the_manual_and_their_notices(self) -> None:
        name = f"easel-1.2.3-{OTHER}"
        deb = subprocess.check_output(["dpkg-deb", "--fsys-tarfile", self.release / f"easel_1.2.3_{OTHER_DEBIAN}.deb"])
        pages = ("README.md", "CHANGELOG.md", "SECURITY.md", "docs/guides/a.md", "examples/a/profile.yaml")
        expected = {page: self.checkout.root / page for page in pages}
        expected["easel.spdx.json"] = self.release / f"{name}.spdx.json"
        for top, data in [("./usr", deb), (name, (self.release / f"{name}.tar.gz").read_bytes())]:
            with tarfile.open(fileobj=io.BytesIO(data)) as archive:
                for path, original in expected.items():
                    self.assertEqual(archive.extractfile(f"{top}/share/doc/easel/{path}").read(), original.read_bytes())
                notices = archive.extractfile(f"{top}/share/doc/easel/copyright").read().decode()
                self.assertIn("==== glibc 9.9-1 ====\n\nThe terms of glibc.", notices)
                self.assertIn("==== /usr/share/common-licenses/LGPL-2.1 ====", notices)

    def test_two_fresh_clones_give_the_packages_of_the_release(self) -> None:
        # Folders below this one inherit its bit.
        self.folder.chmod(0o2700)
        result = self.checkout.run("packaging/compare-packages.sh")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        for line in (self.release / "SHA256SUMS").read_text().splitlines():
            self.assertIn(line, result.stdout)


class ComparisonTests(unittest.TestCase):
    def test_a_package_that_depends_on_its_path_or_umask_is_found(self) -> None:
        checkout = StandInCheckout(Path(self.enterContext(tempfile.TemporaryDirectory())))
        for command in ("pwd", "umask"):
            recipe = f"mkdir bin; cd bin; touch easel-1.tar.gz easel-1.spdx.json; {command} >easel_1.deb"
            checkout.write("Makefile", f"cross:\n\t@{recipe}\n")
            checkout.commit()
            result = checkout.run("packaging/compare-packages.sh")
            self.assertEqual(result.returncode, 1)
            self.assertRegex(result.stdout, "easel_1.deb differ")
