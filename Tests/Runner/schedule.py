"""Plays a selection of scenarios, and the states that they lack, as the time and the machine allow."""

import itertools
import math
import re
import time
from dataclasses import dataclass, field

from catalog import Scenario
from job import Job
from machine import Machine
from results import Result, Results
from states import SavedStates


@dataclass
class Round:
    results: Results
    states: SavedStates
    # The hash of the sources from which the programs were built.
    sources: str
    environment: dict[str, str]
    max_jobs: int
    machine: Machine
    budget_seconds: float = math.inf
    # Outcomes by name, and the reasons of those that have not run.
    outcomes: dict[str, str] = field(default_factory=dict)
    is_verbose: bool = False
    running: list[Job] = field(default_factory=list)
    failures: list[Scenario] = field(default_factory=list)
    poll_seconds: float = 0.5
    # From a postponement until the end of another job.
    is_crowded: bool = False

    def rank(self, scenario: Scenario) -> int:
        """0 without a result, 1 with an outdated one, 2 after a failure and 3 after a pass."""
        result = self.results.latest.get(scenario.name)
        if result is None:
            return 0
        if not result.is_current(scenario, self.sources):
            return 1
        return 3 if result.outcome == "passed" else 2

    def play(self, selection: list[Scenario]) -> None:
        """Every scenario of the selection has an outcome afterwards."""
        end = time.monotonic() + self.budget_seconds
        waiting = sorted(selection, key=lambda each: (self.rank(each), each.runs_alone))
        try:
            while (waiting or self.running) and time.monotonic() < end:
                for job in list(self.running):
                    if outcome := job.outcome():
                        self.finish(job, outcome)
                if len(self.running) > 1 and self.machine.is_disk_low():
                    postponed = self.postpone_newest()
                    waiting += [postponed] if postponed in selection else []
                waiting = [each for each in waiting if self.is_waiting(each, end - time.monotonic())]
                if waiting and not self.running and not self.machine.has_disk():
                    self.discard_unneeded_states(waiting)
                has_room = self.machine.has_room() and not self.is_crowded
                for scenario in waiting:
                    step = self.next_step(scenario)
                    if self.can_start(step, has_room):
                        self.start(step, is_shown=step is scenario and not is_listed(scenario))
                        break
                time.sleep(self.poll_seconds)
        finally:
            for job in self.running:
                job.stop()
        for scenario in selection:
            self.outcomes.setdefault(scenario.name, "not run: the time has passed")

    def is_waiting(self, scenario: Scenario, seconds_left: float) -> bool:
        if scenario.name in self.outcomes or any(job.scenario is scenario for job in self.running):
            return False
        step = self.next_step(scenario)
        if need := scenario.unmet_need:
            self.outcomes[scenario.name] = f"not run: it needs {need}"
        elif step.name in self.outcomes:
            self.outcomes[scenario.name] = f"not run: {step.name} has failed"
        elif self.expected_seconds(scenario) > seconds_left:
            self.outcomes[scenario.name] = "not run: it would take longer than the time that is left"
        return scenario.name not in self.outcomes

    def expected_seconds(self, scenario: Scenario) -> int:
        """What has never passed is tried as long as there is time."""
        result = self.results.latest.get(scenario.name)
        return result.seconds if result and result.outcome == "passed" else 0

    def next_step(self, scenario: Scenario) -> Scenario:
        """The scenario, or the oldest state that must be built for it."""
        return self.next_step(scenario.state) if scenario.state and not self.states.has(scenario.state) else scenario

    def discard_unneeded_states(self, waiting: list[Scenario]) -> None:
        """The state of a failure stays, as it may take hours to build again."""
        steps = [*map(self.next_step, waiting), *self.failures]
        if names := self.states.discard_all_but([step.state for step in steps if step.state]):
            print(f"{'discarded':<10} {', '.join(names)}, as the disk is short of space", flush=True)

    def can_start(self, step: Scenario, has_room: bool) -> bool:
        others = [job.scenario for job in self.running]
        # A state that is being saved again cannot be restored meanwhile.
        is_blocked = step in others or step.state in others or any(each.runs_alone for each in [step, *others])
        return not others or (has_room and len(others) < self.max_jobs and not is_blocked)

    def start(self, step: Scenario, is_shown: bool) -> None:
        used = {job.lab for job in self.running}
        lab = next(name for number in itertools.count(1) if (name := f"play{number}") not in used)
        print(f"{'started':<10} {step.name}", flush=True)
        self.running.append(Job(step, lab, self.states, self.environment, is_shown))
        self.machine.note_start()

    def postpone_newest(self) -> Scenario:
        """Ends it without a result: a full disk would fail the scenarios of all labs."""
        job = self.running.pop()
        job.stop()
        self.is_crowded = True
        print(f"{'postponed':<10} {job.scenario.name}, as the disk is nearly full", flush=True)
        return job.scenario

    def finish(self, job: Job, outcome: str) -> None:
        scenario = job.scenario
        self.running.remove(job)
        self.is_crowded = False
        has_passed = outcome == "passed"
        if has_passed and scenario.is_state:
            self.states.confirm(scenario)
        self.outcomes[scenario.name] = outcome
        if is_listed(scenario):
            date = time.strftime("%Y-%m-%d", time.gmtime())
            place = "-" if has_passed else job.place
            self.results.record(Result(scenario.name, outcome, job.seconds, date, self.sources, job.files_hash, place))
        restore = re.search(r"^restored in \d+ s$", job.log, re.MULTILINE)
        print(f"{outcome:<10} {scenario.name} after {job.seconds} s{f' ({restore[0]})' if restore else ''}", flush=True)
        if not has_passed:
            self.failures.append(scenario)
            folder = job.keep_evidence()
            lines = job.log.splitlines()[-200 if self.is_verbose else -12 :]
            if self.is_verbose and (folder / "logs.txt").exists():
                # The cause comes last, as only the end of a long output may be kept.
                lines[:0] = (folder / "logs.txt").read_text(errors="replace").splitlines()
            print(*(f"    {line}" for line in lines), f"    the evidence is in {folder}", sep="\n", flush=True)


def is_listed(scenario: Scenario) -> bool:
    """False for a benchmark."""
    return scenario.path.parent.parent.name == "Scenarios"
