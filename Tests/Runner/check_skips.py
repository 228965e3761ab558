"""Fails if a test ran in none of the recorded runs, unless it is listed as an expected skip."""

import argparse
import sys
from pathlib import Path

from events import TestEvents


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("expected", type=Path, help="a file with one prefix of test identifiers per line")
    parser.add_argument("runs", type=Path, nargs="+", help="the event streams of run_tests.py")
    arguments = parser.parse_args()
    expected = tuple(line for line in arguments.expected.read_text().splitlines() if line and not line.startswith("#"))
    events = TestEvents()
    for run in arguments.runs:
        events.feed(run.read_bytes())
    skipped = events.selected - events.ended
    problems = [f"unexpected skip: {test}" for test in sorted(skipped) if not test.startswith(expected)]
    for prefix in expected:
        if not any(test.startswith(prefix) for test in events.selected):
            problems.append(f"{arguments.expected} lists an unknown test: {prefix}")
    print(f"{len(events.ended)} tests ran, {len(skipped)} skipped", *problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
