"""Tests the runner in a checkout of its own. There, a script takes the place of the sandbox, and plays no lab."""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock

import machine
from catalog import Catalog
from results import COMMITTED, Results
from schedule import Round
from states import SavedStates

CHECKOUT = Path(__file__).resolve().parents[2]
SANDBOX = """#!/bin/bash
name=${*: -1}
name=${name#*/Tests/Scenarios/}
echo "${name%.sh}" >>played
echo "==> 1 s $name:7: a step"
. "${*: -1}"
[[ $4 == - ]] || install -D /dev/null "$EASEL_LAB_STATE/saved-states/$4/saved"
"""


class Machine:
    def __init__(self, has_room, is_disk_low=lambda: False, has_disk=True):
        self.has_room = lambda: has_room
        self.has_disk = lambda: has_disk
        self.is_disk_low = is_disk_low

    def note_start(self):
        pass


class RunnerTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        shutil.copytree(CHECKOUT / "Tests/Runner", self.root / "Tests/Runner")
        # The free space of this machine must not decide which states are kept.
        endless_disk = 'Machine.spare_bytes = lambda self: float("inf")\n'
        self.write("Tests/Runner/machine.py", (CHECKOUT / "Tests/Runner/machine.py").read_text() + endless_disk)
        self.write("packaging/hash-sources.sh", (CHECKOUT / "packaging/hash-sources.sh").read_text())
        self.write("Tests/Scenarios/sandbox.sh", SANDBOX)
        self.write("Tests/Scenarios/report.md", "<!-- results -->\n")
        self.write("Tests/Scenarios/steps/basics.sh", "one() { echo 1; }\ntwo() { echo 2; }\n")
        for name in ("Package.swift", "Sources/a.swift", "assets/a", "docs/tested.md", "bin/easel", "bin/easel-agent"):
            self.write(name, "")
        self.write("Tests/Lab/lab.sh", "#!/bin/sh\n")
        (self.root / "lab").mkdir()
        self.environment = {"EASEL_LAB_STATE": str(self.root / "lab")}
        self.build()

    def write(self, name, text):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)

    def add(self, name, body="", **fields):
        header = "".join(f"# {key}: {value}\n" for key, value in ({"deadline": 1} | fields).items())
        self.write(f"Tests/Scenarios/{name}.sh", f"#!/bin/bash\n# It shows {name}.\n{header}{body}\n")

    def build(self):
        self.write("bin/sources", Catalog(self.root).sources_hash())

    def start(self, *arguments):
        self.write("played", "")
        command = [sys.executable, "Tests/Runner/scenarios.py", "--jobs", "1", *arguments]
        environment = os.environ | self.environment
        output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
        return self.enterContext(subprocess.Popen(command, cwd=self.root, env=environment, **output))

    def play(self, *arguments):
        runner = self.start(*arguments)
        self.output = runner.communicate()[0]
        return runner.returncode, (self.root / "played").read_text().split()

    def outcomes(self):
        return {name: result.outcome for name, result in Results(self.root / COMMITTED).read().items()}

    def wait_for(self, condition):
        limit = time.monotonic() + 120
        while not condition():
            self.assertLess(time.monotonic(), limit)
            time.sleep(0.05)

    def test_a_failure_hides_no_other_result_and_keeps_its_evidence(self):
        self.add("a/fails", "echo the cause; exit 1")
        self.add("a/hangs", "exit 124")
        self.add("a/passes")
        self.assertEqual(self.play(), (1, ["a/fails", "a/hangs", "a/passes"]))
        self.assertEqual(self.outcomes(), {"a/fails": "failed", "a/hangs": "timed-out", "a/passes": "passed"})
        self.assertEqual(Results(self.root / COMMITTED).read()["a/fails"].place, "a/fails.sh:7")
        self.assertEqual(self.play("--missing"), (1, ["a/fails", "a/hangs"]))
        logs = self.root.glob(".build/scenarios/a/fails/failed-*/log.txt")
        self.assertEqual(["the cause" in log.read_text() for log in logs], [True, True])
        self.assertIn("| all | 1 |  | 2 |  |", (self.root / "docs/tested.md").read_text())

    def test_a_state_is_built_once_for_a_pair_of_programs(self):
        self.add("states/first")
        self.add("states/second", state="first")
        self.add("a/one", state="second")
        self.add("a/two", state="second")
        self.assertEqual(self.play(), (0, ["states/first", "states/second", "a/one", "a/two"]))
        self.assertEqual(self.play("a/two"), (0, ["a/two"]))
        os.utime(self.root / "lab/saved-states/release-second/key", (0, 0))
        self.assertEqual(self.play("a/two"), (0, ["states/second", "a/two"]))
        self.write("bin/easel-agent", "another")
        self.assertEqual(self.play("a/two"), (0, ["states/first", "states/second", "a/two"]))

    def test_what_cannot_begin_has_no_result_and_is_no_success(self):
        self.add("states/broken", "exit 1")
        self.add("a/blocked", state="broken")
        self.add("b/needy", needs="BROUGHT/program")
        self.assertEqual(self.play("a"), (1, ["states/broken"]))
        self.assertEqual(self.play("b"), (3, []))
        self.assertIn("b/needy: not run: it needs BROUGHT/program", self.output)
        self.assertEqual(self.outcomes(), {"states/broken": "failed"})
        self.assertEqual(self.play("typo"), (2, []))

    def test_a_change_voids_only_the_results_that_depend_on_it(self):
        self.add("a/one", 'false || one "$STEPS/../../../bin/package.deb"')
        self.add("a/two", 'false || two "$STEPS/tool.sh"')
        self.write("Tests/Scenarios/steps/tool.sh", 'cat "$STEPS"/*.txt')
        self.write("Tests/Scenarios/steps/data.txt", "")
        self.play()
        for name, text, voided in [
            ("Sources/README.md", "A document.", []),
            ("bin/package.deb", "built", []),
            ("Tests/Scenarios/steps/basics.sh", "# A comment.\none() {\n  echo 1\n}\ntwo() { echo 2; }\n", []),
            ("Tests/Scenarios/steps/basics.sh", "one() { echo 3; }\ntwo() { echo 2; }\n", ["a/one"]),
            ("Tests/Scenarios/steps/tool.sh", '# A comment.\ncat "$STEPS"/*.txt', []),
            ("Tests/Scenarios/steps/tool.sh", 'tac "$STEPS"/*.txt', ["a/two"]),
            ("Tests/Scenarios/steps/data.txt", "other", ["a/two"]),
            ("Sources/a.swift", "other", ["a/one", "a/two"]),
        ]:
            self.write(name, text)
            self.build()
            self.assertEqual(self.play("--missing"), (0, voided), name)

    def test_a_result_is_of_the_sources_that_were_built(self):
        self.add("a/one")
        self.write("Sources/a.swift", "not built")
        self.play()
        self.assertIn("earlier sources", (self.root / "docs/tested.md").read_text())

    def test_what_has_no_current_result_comes_first(self):
        self.add("a/passes")
        self.add("b/fails", "exit 1")
        self.add("c/changes")
        self.play()
        self.add("c/changes", "true")
        self.add("d/new")
        self.assertEqual(self.play()[1], ["d/new", "c/changes", "b/fails", "a/passes"])

    def test_the_budget_ends_a_round(self):
        self.add("a/hangs", "exec sleep 300")
        self.add("a/waits")
        self.assertEqual(self.play("--minutes", "0.02")[0], 3)
        self.assertEqual(self.outcomes(), {})

    def test_a_killed_runner_takes_its_scenario_along_and_loses_only_that(self):
        self.add("a/first")
        self.add("a/second", "test -e again || { echo $$ >pid.new; mv pid.new pid; exec sleep 300; }")
        runner = self.start()
        self.wait_for((self.root / "pid").exists)
        self.assertEqual(self.play()[0], 2)
        self.assertIn(f"another runner uses this machine: process {runner.pid}", self.output)
        runner.send_signal(signal.SIGKILL)
        # A zombie has no command line.
        command = Path("/proc", (self.root / "pid").read_text().strip(), "cmdline")
        self.wait_for(lambda: subprocess.run(["grep", "-qs", "sleep", command], check=False).returncode != 0)
        self.write("again", "")
        self.assertEqual(self.play("--missing"), (0, ["a/second"]))

    def test_a_further_lab_leaves_the_kubelets_their_share_of_the_disk(self):
        for free, has_disk, is_low in [(26, True, False), (24, False, False), (19, False, True)]:
            with mock.patch("shutil.disk_usage", return_value=mock.Mock(total=100 << 30, free=free << 30)):
                self.assertEqual(machine.Machine(self.root).has_disk(), has_disk)
                self.assertEqual(machine.Machine(self.root).is_disk_low(), is_low)

    def test_the_newest_lab_gives_way_before_the_disk_is_too_full_and_is_played_again(self):
        self.write("played", "")
        self.write("Tests/Lab/lab.sh", f"#!/bin/sh\necho down >>{self.root}/played\n")
        # The first one ends a moment after a lab has been removed. The second would not end at its first start.
        waits = "for _ in $(seq 600); do grep -q down played && break; sleep 0.05; done"
        self.add("a/first", f"{waits}; sleep 1; echo ended >>played")
        self.add("a/second", "grep -q down played || exec sleep 40")
        states = SavedStates(self.root / "lab", "release", self.root / "bin")
        crowded = Machine(True, lambda: (self.root / "played").read_text().count("\n") == 2)
        played = Round(Results(self.root / "none.tsv"), states, "", {}, 2, machine=crowded)
        played.play(Catalog(self.root).scenarios)
        self.assertEqual(played.outcomes, {"a/first": "passed", "a/second": "passed"})
        self.assertEqual((self.root / "played").read_text().split()[2:], ["down", "ended", "a/second"])

    def test_a_short_disk_keeps_only_the_states_that_are_awaited_or_that_a_failure_began_with(self):
        self.enterContext(mock.patch.dict(os.environ, self.environment))
        self.write("played", "")
        self.add("states/first")
        self.add("states/second", state="first")
        self.add("states/third", state="second")
        self.add("states/fourth", state="third")
        self.add("a/fails", "exit 1", state="third")
        self.add("a/last", 'ls "$EASEL_LAB_STATE/saved-states" >kept', state="fourth")
        self.add("a/returns", state="first")
        self.add("a/unrelated", 'ls "$EASEL_LAB_STATE/saved-states" >>kept')
        states = SavedStates(self.root / "lab/saved-states", "release", self.root / "bin")
        played = Round(Results(self.root / "none.tsv"), states, "", {}, 1, machine=Machine(True, has_disk=False))
        played.play(Catalog(self.root).select(["a"]))
        kept = ["release-first", "release-fourth", "release-third", "release-third"]
        self.assertEqual((self.root / "kept").read_text().split(), kept)
        self.assertEqual((self.root / "played").read_text().count("states/"), 4)

    def test_scenarios_overlap_only_while_the_machine_has_room(self):
        # The first one ends when the second has begun beside it, or else after a moment.
        waits = "for _ in $(seq {}); do grep -q second played && exit 0; sleep 0.05; done; exit 1"
        for has_room, fields, overlaps in [(True, {}, True), (False, {}, False), (True, {"load": "all"}, False)]:
            self.write("played", "")
            self.add("a/first", waits.format(2000 if overlaps else 6))
            self.add("a/second", **fields)
            states = SavedStates(self.root / "lab", "release", self.root / "bin")
            played = Round(Results(self.root / "none.tsv"), states, "", {}, 2, machine=Machine(has_room))
            played.play(Catalog(self.root).scenarios)
            (self.root / "none.tsv").unlink()
            self.assertEqual(played.outcomes["a/first"] == "passed", overlaps)
