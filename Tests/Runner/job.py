"""One play of a scenario, in a sandbox of its own."""

import dataclasses
import os
import re
import shutil
import subprocess
import time
from pathlib import Path

from catalog import Scenario
from states import SavedStates

TIMED_OUT = 124
# For restoring, collecting the evidence and saving, which the scenario's own deadline does not cover.
GRACE_SECONDS = 600


class Job:
    def __init__(self, scenario: Scenario, lab: str, states: SavedStates, environment: dict[str, str], is_shown: bool):
        """If `is_shown`, its output goes to the terminal instead of its log."""
        self.scenario = scenario
        self.lab = lab
        # Read again, as its files may have changed since the round has begun.
        self.files_hash = dataclasses.replace(scenario).files_hash
        self.folder = scenario.checkout / ".build/scenarios" / scenario.name / "latest"
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir(parents=True)
        source = states.name_of(scenario.state) if scenario.state else "-"
        target = states.name_of(scenario) if scenario.is_state else "-"
        sandbox = scenario.checkout / "Tests/Scenarios/sandbox.sh"
        arguments = [str(scenario.deadline_seconds), str(self.folder), source, target]
        files = [str(each.path) for each in scenario.lineage]
        self.environment = os.environ | environment | {"EASEL_LAB_ID": lab}
        self.started = time.monotonic()
        with (self.folder / "log.txt").open("wb") as log:
            self.process = subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", str(sandbox), *arguments, *files],
                stdin=subprocess.DEVNULL,
                stdout=None if is_shown else log,
                stderr=subprocess.STDOUT,
                cwd=scenario.checkout,
                env=self.environment,
                start_new_session=True,
            )

    @property
    def seconds(self) -> int:
        return round(time.monotonic() - self.started)

    @property
    def log(self) -> str:
        return (self.folder / "log.txt").read_text(errors="replace")

    @property
    def place(self) -> str:
        """The last line that it has begun."""
        places = re.findall(r"^==> \d+ s (\S+:\d+):", self.log, re.MULTILINE)
        return str(places[-1]) if places else "-"

    def outcome(self) -> str | None:
        """None while it runs."""
        status = self.process.poll()
        if status is None and self.seconds > self.scenario.deadline_seconds + GRACE_SECONDS:
            if "SCENARIO_HOLD" in self.environment:
                return None
            self.stop()
            status = TIMED_OUT
        return None if status is None else {0: "passed", TIMED_OUT: "timed-out"}.get(status, "failed")

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()
        down = [str(self.scenario.checkout / "Tests/Lab/lab.sh"), "down"]
        subprocess.run(down, env=self.environment, capture_output=True, check=False)

    def keep_evidence(self) -> Path:
        stamp = time.strftime("%Y%m%d-%H%M%S", time.gmtime())
        self.folder = self.folder.rename(self.folder.with_name(f"failed-{stamp}-{self.process.pid}"))
        return self.folder
