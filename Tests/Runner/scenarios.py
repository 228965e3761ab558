"""Plays the lab's scenarios. Exit status: 0 all passed, 1 one failed, 2 usage, 3 some have not run, 130 interrupted."""

import argparse
import fcntl
import math
import os
import shutil
import signal
import sys
from collections import Counter
from pathlib import Path

from catalog import Catalog, UsageError
from machine import Machine
from report import write_report
from results import COMMITTED, Results
from schedule import Round
from states import SavedStates

CHECKOUT = Path(__file__).resolve().parents[2]
# The folders of the programs, by their build.
PROGRAMS = {"release": "bin", "debug": ".build/portable"}


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("selection", nargs="*", help="groups, names such as health/mtu, or patterns; all by default")
    parser.add_argument("--minutes", type=float, default=math.inf, help="the time budget")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)), help="the most labs at a time")
    parser.add_argument("--missing", action="store_true", help="leave out what has passed on these sources")
    parser.add_argument("--build", choices=PROGRAMS, default="release", help="only the release's results are committed")
    parser.add_argument("--unrecorded", action="store_true", help="do not change the committed results")
    parser.add_argument(
        "--hold", action="store_true", help="keep a failed lab until Ctrl-C; shell.sh in its folder enters it"
    )
    parser.add_argument("--verbose", action="store_true", help="print the evidence of each failure")
    parser.add_argument("--list", action="store_true", help="only list the selection")
    return parser.parse_args()


def copy_programs(build: str) -> Path:
    """So that a build during the round changes nothing."""
    source, copy = CHECKOUT / PROGRAMS[build], CHECKOUT / ".build/scenarios/programs"
    if not (source / "sources").exists():
        raise UsageError(f"{source} has no programs; run: make {'build' if build == 'release' else 'portable'}")
    shutil.rmtree(copy, ignore_errors=True)
    return Path(shutil.copytree(source, copy, ignore=shutil.ignore_patterns("*.xctest")))


def lock_machine(home: Path) -> int:
    """The lock ends with this process."""
    if os.geteuid() != 0 and not os.access(home, os.W_OK):
        raise UsageError(f"the lab needs root (user id 0), this is user id {os.geteuid()}")
    home.mkdir(parents=True, exist_ok=True)
    lock = os.open(home / "runner.lock", os.O_CREAT | os.O_RDWR)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise UsageError(f"another runner uses this machine: process {os.read(lock, 20).decode()}") from None
    os.ftruncate(lock, 0)
    os.write(lock, str(os.getpid()).encode())
    return lock


def main() -> int:
    arguments = parse_arguments()
    catalog = Catalog(CHECKOUT)
    selection = catalog.select(arguments.selection)
    if arguments.list:
        for each in selection:
            print(f"{each.name:<44} {each.fields.get('state', '-'):<20} {each.fields['deadline']:>3} min")
        return 0
    home = Path(os.environ.get("EASEL_LAB_STATE", "/var/lib/easel-lab"))
    lock_machine(home)
    programs = copy_programs(arguments.build)
    states = SavedStates(home / "saved-states", arguments.build, programs)
    states.discard_old()
    is_committed = arguments.build == "release" and not arguments.unrecorded
    environment = {"EASEL": str(programs / "easel"), "PYTHONDONTWRITEBYTECODE": "1"}
    played = Round(
        results=Results(CHECKOUT / (COMMITTED if is_committed else ".build/scenarios/results.tsv")),
        states=states,
        sources=(programs / "sources").read_text().strip(),
        environment=environment | ({"SCENARIO_HOLD": "1"} if arguments.hold else {}),
        max_jobs=arguments.jobs,
        machine=Machine(home),
        budget_seconds=60 * arguments.minutes,
        is_verbose=arguments.verbose,
    )
    if arguments.missing:
        selection = [each for each in selection if played.rank(each) < 3]
    for number in (signal.SIGTERM, signal.SIGHUP, signal.SIGINT):
        signal.signal(number, signal.default_int_handler)
    try:
        played.play(selection)
    finally:
        if is_committed:
            write_report(Catalog(CHECKOUT))

    for name, outcome in sorted(played.outcomes.items()):
        if outcome != "passed":
            print(f"{name}: {outcome}")
    counts = Counter(played.outcomes[each.name].split(":")[0] for each in selection)
    print(", ".join(f"{count} {outcome}" for outcome, count in sorted(counts.items())) or "all have passed before")
    if {"failed", "timed-out"} & set(played.outcomes.values()):
        return 1
    return 3 if counts["not run"] else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (UsageError, SyntaxError) as error:
        print(f"scenarios: {error}", file=sys.stderr)
        sys.exit(2)
    except KeyboardInterrupt:
        sys.exit(130)
