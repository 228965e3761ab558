"""Fails if a test ran in none of the recorded runs, unless it is listed as an expected skip."""

import argparse
import os
import re
import sys
from dataclasses import dataclass
from pathlib import Path

from events import TestEvents


@dataclass
class ExpectedSkip:
    prefix: str
    # For tests that read data of other projects: the variable that names its folder, and the default folder.
    variable: str | None
    folder: str

    @property
    def is_allowed(self) -> bool:
        """Whoever sets the variable expects the tests to run."""
        return self.variable is None or not (self.variable in os.environ or Path(self.folder).exists())


def read_expected(path: Path) -> list[ExpectedSkip]:
    lines = re.findall(r"^([^#\n].*?)(?: needs (\w+)=(\S+))?$", path.read_text(), re.MULTILINE)
    return [ExpectedSkip(prefix, variable or None, folder) for prefix, variable, folder in lines]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("expected", type=Path, help="a file with one prefix of test identifiers per line")
    parser.add_argument("runs", type=Path, nargs="+", help="the event streams of run_tests.py")
    arguments = parser.parse_args()
    expected = read_expected(arguments.expected)
    events = TestEvents()
    for run in arguments.runs:
        events.feed(run.read_bytes())
    skipped = sorted(events.selected - events.ended)
    problems = []
    without_data: dict[str, list[str]] = {}
    for test in skipped:
        skip = next((each for each in expected if test.startswith(each.prefix) and each.is_allowed), None)
        if skip is None:
            problems.append(f"unexpected skip: {test}")
        elif skip.variable:
            without_data.setdefault(f"{skip.folder} does not exist and {skip.variable} is not set", []).append(test)
    for each in expected:
        if not any(test.startswith(each.prefix) for test in events.selected):
            problems.append(f"{arguments.expected} lists an unknown test: {each.prefix}")
    for reason, tests in without_data.items():
        print(f"skipped, as {reason}:", *tests, sep="\n  ")
    print(f"{len(events.ended)} tests ran, {len(skipped)} skipped", *problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
