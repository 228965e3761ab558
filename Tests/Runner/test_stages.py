"""Tests .ci/run in a folder of its own, whose make targets only say that they ran."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
MAKEFILE = "%:\n\t@mkdir -p .build; echo $@ >>.build/ran; test ! -e .build/fail-$@\n"


class StageTests(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(CHECKOUT / ".ci", self.root / ".ci")
        (self.root / "Makefile").write_text("Makefile: ;\n" + MAKEFILE)
        (self.root / ".build").mkdir()

    def run_ci(self, *arguments: str) -> tuple[int, list[str]]:
        ran = self.root / ".build/ran"
        ran.write_text("")
        result = subprocess.run(["bash", ".ci/run", *arguments], cwd=self.root, capture_output=True, check=False)
        return result.returncode, [target for target in ran.read_text().split() if target != "lab-build"]

    def test_ci_runs_the_cheap_stages_first_and_stops_at_a_failure(self) -> None:
        status, ran = self.run_ci()
        self.assertEqual((status, ran[:3]), (0, ["lint", "test", "lab-test-short"]))
        (self.root / ".build/fail-test").touch()
        self.assertEqual(self.run_ci(), (1, ["lint", "test"]))

    def test_a_stage_ends_at_its_own_deadline_or_at_that_of_the_run(self) -> None:
        (self.root / "Makefile").write_text("hang:\n\t@sleep 300\n")
        for lines in ("stage a 0 hang", "total_minutes=0; stage a 10 hang"):
            script = f". .ci/stages.sh; {lines}; run_stages a"
            result = subprocess.run(["bash", "-c", script], cwd=self.root, capture_output=True, text=True, check=False)
            self.assertEqual(result.returncode, 1)
            self.assertRegex(result.stdout, r"\na .*timed-out\n$")

    def test_a_stage_fails_if_any_of_its_targets_fails(self) -> None:
        targets = ["box-scripts-test", "kube-test", "test-long"]
        for target in targets:
            failure = self.root / f".build/fail-{target}"
            failure.touch()
            status, ran = self.run_ci()
            self.assertEqual((status, sorted(ran[3:])), (1, targets))
            failure.unlink()

    def test_stages_are_chosen_by_name(self) -> None:
        self.assertEqual(self.run_ci("test", "lint"), (0, ["test", "lint"]))
        self.assertEqual(self.run_ci("lint", "nonsense"), (2, []))
