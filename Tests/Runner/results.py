"""The latest result of each scenario, in a file with a line for each."""

from dataclasses import astuple, dataclass, fields
from pathlib import Path

from catalog import Scenario

COMMITTED = "Tests/Scenarios/results.tsv"


@dataclass
class Result:
    scenario: str
    # passed, failed or timed-out.
    outcome: str
    seconds: int
    date: str
    # The hashes of the programs' sources, and of the scenario's own files.
    sources: str
    files: str
    # The file and line at which it has ended, or "-".
    place: str

    def is_current(self, scenario: Scenario, sources: str) -> bool:
        return self.sources == sources and self.files == scenario.files_hash


class Results:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.latest = self.read()

    def read(self) -> dict[str, Result]:
        rows = [line.split("\t") for line in self.path.read_text().splitlines()[1:]] if self.path.exists() else []
        return {row[0]: Result(row[0], row[1], int(row[2]), *row[3:]) for row in rows}

    def record(self, result: Result) -> None:
        self.latest = self.read() | {result.scenario: result}
        rows = [tuple(field.name for field in fields(Result))]
        rows += [astuple(self.latest[name]) for name in sorted(self.latest)]
        self.path.parent.mkdir(parents=True, exist_ok=True)
        written = self.path.with_suffix(".new")
        written.write_text("".join("\t".join(map(str, row)) + "\n" for row in rows))
        written.replace(self.path)
