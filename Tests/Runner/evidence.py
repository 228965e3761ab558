"""evidence.py VERSION: names what this checkout lacks for a release, and the commands that make it."""

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from catalog import Catalog, Scenario, UsageError
from report import CURRENT, EARLIER, PAGE, Report

# Earlier sources whose results on boxes still count, each with the reason.
EXCEPTIONS = "Tests/Scenarios/earlier-sources.tsv"
# What git ignores in these would still become part of the programs or the packages.
SHIPPED = ("Sources", "assets", "docs", "examples", "themes")


def uncommitted(checkout: Path) -> Iterator[str]:
    status = ["git", "-C", str(checkout), "status", "--short", "--untracked-files=normal"]
    lines = subprocess.check_output(status, text=True).splitlines()
    lines += subprocess.check_output([*status, "--ignored", *SHIPPED], text=True).splitlines()
    if lines:
        yield "\n  ".join(["These files are not committed:", *dict.fromkeys(lines), "run: git commit, or remove them"])


def changelog(checkout: Path, version: str) -> Iterator[str]:
    if re.findall(r"^## (\S+)", (checkout / "CHANGELOG.md").read_text(), re.MULTILINE)[:1] != [version]:
        yield f"The program is {version}, but the top entry of CHANGELOG.md is not.\n  add the entry: ## {version}"


def read_exceptions(checkout: Path) -> dict[str, str]:
    reasons = {}
    for line in (checkout / EXCEPTIONS).read_text().splitlines()[1:]:
        row = re.fullmatch(r"([0-9a-f]{12})\t *(\S.*)", line)
        if row is None:
            raise UsageError(f"each line of {EXCEPTIONS} needs a hash of sources, a tab and a reason: {line!r}")
        reasons[row[1]] = row[2]
    return reasons


def is_on_boxes(scenario: Scenario) -> bool:
    return any(each.name == "states/no-boxes" for each in scenario.lineage)


class Evidence:
    def __init__(self, catalog: Catalog) -> None:
        self.catalog = catalog
        self.report = Report(catalog)
        self.exceptions = read_exceptions(catalog.checkout)

    def is_excepted(self, scenario: Scenario) -> bool:
        if not is_on_boxes(scenario) or self.report.standing(scenario) != EARLIER:
            return False
        return any(self.report.results[scenario.name].is_current(scenario, sources) for sources in self.exceptions)

    def shortfall(self, scenario: Scenario) -> str:
        result = self.report.results.get(scenario.name)
        if result is None:
            return "not run"
        if result.outcome != "passed":
            return result.outcome
        if result.files != scenario.files_hash:
            return "its files have changed"
        return f"passed on the earlier sources {result.sources}"

    def command_for(self, missing: list[Scenario]) -> str:
        """It plays these scenarios and no others."""
        incomplete = {each.group for each in self.catalog.scenarios if each not in missing}
        patterns = dict.fromkeys(each.name if each.group in incomplete else f"{each.group}/*" for each in missing)
        variables = sorted({need.partition("/")[0] for each in missing for need in each.needs})
        targets = ["cross", "scenarios"] if any(each.group == "arm64" for each in missing) else ["scenarios"]
        return " ".join(["make", *targets, f'SCENARIOS="{" ".join(patterns)}"', *(f"{name}=..." for name in variables)])

    def scenarios(self) -> Iterator[str]:
        outdated = [each for each in self.catalog.scenarios if self.report.standing(each) != CURRENT]
        if missing := [each for each in outdated if not self.is_excepted(each)]:
            lines = [f"These scenarios have not passed on today's sources ({self.report.sources}):"]
            lines += [f"{each.name}: {self.shortfall(each)}" for each in missing]
            yield "\n  ".join([*lines, f"run: {self.command_for(missing)}"])

    def page(self) -> Iterator[str]:
        page = self.catalog.checkout / PAGE
        if not page.exists() or page.read_text() != self.report.text():
            yield f"{PAGE} is out of date.\n  run: make tested"

    def used_exceptions(self) -> Iterator[str]:
        for each in filter(self.is_excepted, self.catalog.scenarios):
            sources = self.report.results[each.name].sources
            yield f"{each.name} counts with the earlier sources {sources}: {self.exceptions[sources]}"


def main(version: str) -> int:
    checkout = Path(__file__).resolve().parents[2]
    evidence = Evidence(Catalog(checkout))
    problems = [*uncommitted(checkout), *evidence.scenarios(), *evidence.page(), *changelog(checkout, version)]
    for line in evidence.used_exceptions():
        print(line)
    if problems:
        print(f"release: the evidence for {version} is incomplete.", *problems, sep="\n\n", file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1]))
    except (UsageError, SyntaxError) as error:
        sys.exit(f"release: {error}")
