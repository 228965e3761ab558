"""Tests the deadlines and the skip check, with a shell script in place of the test program."""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from check_skips import read_expected

HERE = Path(__file__).resolve().parent
SKIPPED = [{"kind": "function", "id": "Suite/a"}, {"kind": "testSkipped", "testID": "Suite/a"}, {"kind": "runEnded"}]
STARTED = [{"kind": "function", "id": "Suite/a"}, {"kind": "testStarted", "testID": "Suite/a"}]
PASSED = [*STARTED, {"kind": "testEnded", "testID": "Suite/a"}, {"kind": "runEnded"}]


def run(*command: str | Path) -> tuple[int, str]:
    result = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    return result.returncode, result.stdout + result.stderr


class RunnerTests(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def stream(self, name: str, payloads: list[dict[str, str]]) -> Path:
        (self.directory / name).write_text("".join(json.dumps({"payload": payload}) + "\n" for payload in payloads))
        return self.directory / name

    def run_tests(self, payloads: list[dict[str, str]], then: str, timeout: int = 100) -> tuple[int, str]:
        options = [f"--timeout={timeout}", f"--events={self.directory}/events"]
        script = f'cat "$0" >"$4"; {then}'
        return run(sys.executable, HERE / "run_tests.py", *options, "sh", "-c", script, self.stream("source", payloads))

    def check_skips(self, expected: str, *runs: list[dict[str, str]]) -> tuple[int, str]:
        (self.directory / "expected").write_text(expected)
        streams = [self.stream(str(index), payloads) for index, payloads in enumerate(runs)]
        return run(sys.executable, HERE / "check_skips.py", self.directory / "expected", *streams)

    def assert_fails(self, result: tuple[int, str], pattern: str) -> None:
        self.assertNotEqual(result[0], 0)
        self.assertRegex(result[1], pattern)

    def test_only_a_complete_successful_run_passes(self) -> None:
        self.assertEqual(self.run_tests(PASSED, "exit 0"), (0, ""))
        self.assert_fails(self.run_tests(PASSED, "exit 1"), "exit status 1")
        self.assert_fails(self.run_tests(STARTED, "exit 0"), "before the end.*\n.*Suite/a")
        self.assert_fails(self.run_tests([{"kind": "runEnded"}], "exit 0"), "no test matches")

    def test_a_hung_test_is_named_and_its_children_are_killed(self) -> None:
        # A surviving child would keep the output pipe open.
        self.assert_fails(self.run_tests(STARTED, "sleep 300 & wait", timeout=5), "timed out.*\n.*Suite/a")

    def test_tests_that_wait_for_their_turn_do_not_time_out(self) -> None:
        names = [f"Suite/{number}" for number in range(12)]
        started = [{"kind": "function", "id": name} for name in names]
        started += [{"kind": "testStarted", "testID": name} for name in names]
        ends = [{"kind": "testEnded", "testID": name} for name in names] + [{"kind": "runEnded"}]
        one_by_one = f'while read -r line; do sleep 0.5; echo "$line" >>"$4"; done <{self.stream("ends", ends)}'
        self.assertEqual(self.run_tests(started, one_by_one, timeout=5), (0, ""))

    def test_a_hang_outside_of_tests_times_out(self) -> None:
        self.assert_fails(self.run_tests([], "sleep 300", timeout=0), "timed out")

    def test_a_skipped_test_must_run_elsewhere_or_be_listed(self) -> None:
        self.assert_fails(self.check_skips("# none\n\n", SKIPPED), "unexpected skip: Suite/a")
        self.assertEqual(self.check_skips("", SKIPPED, PASSED)[0], 0)
        self.assertEqual(self.check_skips("Suite/", SKIPPED)[0], 0)
        self.assert_fails(self.check_skips("Other/", PASSED), "unknown test: Other/")

    def test_a_test_may_be_skipped_only_while_its_data_is_missing(self) -> None:
        data = self.directory / "data"
        expected = f"Suite/ needs TEST_DATA={data}"
        reason = f"skipped, as {data} does not exist and TEST_DATA is not set:\n  Suite/a\n"
        self.assertEqual(self.check_skips(expected, SKIPPED), (0, reason + "0 tests ran, 1 skipped\n"))
        self.assert_fails(self.check_skips(expected, SKIPPED, [{"kind": "function", "id": "Other/b"}]), "skip: Other/b")
        with mock.patch.dict(os.environ, TEST_DATA="mistyped"):
            self.assert_fails(self.check_skips(expected, SKIPPED), "unexpected skip: Suite/a")
        data.mkdir()
        self.assert_fails(self.check_skips(expected, SKIPPED), "unexpected skip: Suite/a")

    def test_ci_lists_exactly_the_suites_that_need_data_of_other_projects(self) -> None:
        conditions = {"canMove|Definitions.areThere": "EASEL_TEST_CRDS", r"\(recordings\)": "EASEL_TEST_RECORDINGS"}
        suites = {
            (f"{path.parent.name}.{name}/", variable)
            for path in HERE.parent.glob("*/*.swift")
            for traits, name in re.findall(r"@Suite\(([^{]*?)\sstruct (\w+)", path.read_text())
            for condition, variable in conditions.items()
            if re.search(condition, traits)
        }
        listed = read_expected(HERE.parents[1] / ".ci/expected-skips.txt")
        self.assertEqual({(each.prefix, each.variable) for each in listed if each.variable}, suites)
