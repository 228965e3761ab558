"""Tests what a release refuses before it builds."""

import tempfile
import unittest
from pathlib import Path

from catalog import Catalog
from evidence import EXCEPTIONS, is_on_boxes, read_exceptions
from stand_in_checkout import CHECKOUT, HEADER, StandInCheckout


class EvidenceTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checkout = StandInCheckout(self.folder)
        self.checkout.write("Makefile", "cross:\n\t@echo the build begins; false\n")
        self.checkout.commit()
        self.checkout.run("minisign", "-G", "-W", "-s", "../secret", "-p", "../public").check_returncode()

    def assert_refused(self, *texts: str, key: str = "../secret") -> None:
        result = self.checkout.run("packaging/release.sh", key)
        self.assertEqual(result.returncode, 1)
        self.assertNotIn("the build begins", result.stdout)
        for text in texts:
            self.assertIn(text, result.stderr)

    def assert_builds(self, text: str = "") -> None:
        result = self.checkout.run("packaging/release.sh", "../secret")
        self.assertIn(text + "the build begins", result.stdout, result.stderr)

    def fix_late(self) -> str:
        """Changes the sources, and repeats what runs on hosts. Returns the earlier sources."""
        earlier = Catalog(self.checkout.root).sources_hash()
        self.checkout.write("Sources/Fix.swift", "")
        self.checkout.record("edge/host", "lab/upgrade")
        return earlier

    def allow(self, sources: str, reason: str = "Only a text has changed.") -> None:
        self.checkout.write(EXCEPTIONS, f"sources\treason\n{sources}\t{reason}\n")
        self.checkout.record()

    def test_only_a_secret_key_is_accepted(self) -> None:
        self.assert_refused("make release KEY=FILE", key="")
        self.assert_refused("cannot read the key", key="../absent")
        self.assert_refused("is not a secret key", key="../public")
        self.assert_builds()

    def test_changed_new_and_ignored_files_are_refused(self) -> None:
        for name in ("README.md", "new.txt", "docs/a.swp"):
            self.checkout.write(name, "changed")
        self.assert_refused(" M README.md", "?? new.txt", "!! docs/a.swp", "run: git commit")

    def test_a_scenario_that_has_failed_changed_or_not_run_is_refused(self) -> None:
        self.checkout.write("Tests/Scenarios/lab/new.sh", HEADER + "# state: hosts\n")
        self.checkout.write("Tests/Scenarios/edge/host.sh", HEADER + "# state: hosts\ntrue\n")
        self.checkout.record("lab/upgrade", outcome="failed")
        command = 'run: make scenarios SCENARIOS="edge/host lab/*" PROGRAMS=...\n'
        self.assert_refused("lab/new: not run", "lab/upgrade: failed", "edge/host: its files have changed", command)

    def test_an_outdated_page_of_results_is_refused(self) -> None:
        self.checkout.write("docs/tested.md", "All is well.\n")
        self.checkout.commit()
        self.assert_refused("docs/tested.md is out of date.\n  run: make tested")

    def test_the_changelog_must_begin_with_the_version(self) -> None:
        for text in ("## 1.2.30\n", "## Unreleased\n## 1.2.3\n"):
            self.checkout.write("CHANGELOG.md", text)
            self.checkout.commit()
            self.assert_refused("add the entry: ## 1.2.3")

    def test_a_box_counts_with_earlier_sources_only_if_they_are_listed_with_a_reason(self) -> None:
        earlier = self.fix_late()
        self.allow("0" * 12)
        self.assert_refused(f"edge/box: passed on the earlier sources {earlier}")
        self.allow(earlier, reason=" ")
        self.assert_refused("needs a hash of sources, a tab and a reason")
        self.allow(earlier)
        self.assert_builds(f"edge/box counts with the earlier sources {earlier}: Only a text has changed.\n")
        self.assertRegex((self.checkout.root / "docs/tested.md").read_text(), r"\[box\].*passed in .*earlier sources")

    def test_listed_sources_do_not_cover_hosts_or_a_failed_box(self) -> None:
        self.checkout.record("edge/box", outcome="timed-out")
        earlier = Catalog(self.checkout.root).sources_hash()
        self.checkout.write("Sources/Fix.swift", "")
        self.allow(earlier)
        self.assert_refused("edge/host: passed on the earlier sources", "edge/box: timed-out")

    def test_listed_sources_do_not_cover_a_box_whose_files_have_changed(self) -> None:
        earlier = self.fix_late()
        self.checkout.write("Tests/Scenarios/states/box.sh", HEADER + "# state: no-boxes\ntrue\n")
        self.allow(earlier)
        self.assert_refused("edge/box: its files have changed")

    def test_a_change_during_the_build_is_refused(self) -> None:
        commit = "git -c user.name=test -c user.email=test@example.com commit --allow-empty -m Change"
        for recipe, message in [(commit, "a commit was made"), ("touch new.txt", "the checkout has changed")]:
            self.checkout.write("Makefile", f"cross:\n\t@{recipe}\n")
            self.checkout.commit()
            self.assert_refused(f"{message} during the build")


class RealExceptionTests(unittest.TestCase):
    def test_the_exception_is_for_boxes_and_not_for_emulated_hosts(self) -> None:
        read_exceptions(CHECKOUT)
        groups = {each.group for each in Catalog(CHECKOUT).scenarios if is_on_boxes(each)}
        self.assertEqual(groups, {"appliance", "edge", "takeover"})
