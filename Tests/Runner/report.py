"""Writes docs/tested.md from the scenarios, their results and Tests/Scenarios/report.md."""

from collections import Counter
from pathlib import Path

from catalog import Catalog, Scenario
from results import COMMITTED, Result, Results

PAGE = "docs/tested.md"
# The line of the template that the generated sections replace.
MARK = "<!-- results -->\n"
CURRENT, EARLIER, FAILED, NOT_RUN = "passed on today's sources", "passed on earlier ones", "failed", "not run"


class Report:
    def __init__(self, catalog: Catalog) -> None:
        self.catalog = catalog
        self.results = Results(catalog.checkout / COMMITTED).read()
        self.sources = catalog.sources_hash()

    def standing(self, scenario: Scenario) -> str:
        result = self.results.get(scenario.name)
        if result is None:
            return NOT_RUN
        if result.outcome != "passed":
            return FAILED
        return CURRENT if result.is_current(scenario, self.sources) else EARLIER

    def result_text(self, scenario: Scenario) -> str:
        result: Result | None = self.results.get(scenario.name)
        if result is None:
            return "**not run**"
        outcome = "passed" if result.outcome == "passed" else f"**{result.outcome.replace('-', ' ')}**"
        sources = "today's sources" if result.sources == self.sources else "earlier sources"
        changed = "" if result.files == scenario.files_hash else "; the scenario has changed since"
        return f"{outcome} in {result.seconds // 60}:{result.seconds % 60:02} on {result.date}, {sources}{changed}"

    def table(self, scenarios: list[Scenario]) -> list[str]:
        lines = ["| name | from the state | what it shows | result |", "| --- | --- | --- | --- |"]
        for each in scenarios:
            link = f"[{each.path.stem}](../{each.path.relative_to(self.catalog.checkout)})"
            state = each.fields.get("state", "")
            lines.append(f"| {link} | {state} | {each.description} | {self.result_text(each)} |")
        return lines

    def parts(self, scenarios: list[Scenario], field: str) -> str:
        """What only some of the scenarios have is followed by their names."""
        users: dict[str, list[str]] = {}
        for each in scenarios:
            for part in dict.fromkeys("; ".join(one.fields.get(field, "") for one in each.lineage).split("; ")):
                users.setdefault(part, []).append(each.path.stem)
        texts = [
            part if len(names) == len(scenarios) else f"{part} (in {', '.join(names)})"
            for part, names in users.items()
            if part
        ]
        return "; ".join(texts) or "none"

    def text(self) -> str:
        groups: dict[str, list[Scenario]] = {}
        for each in self.catalog.scenarios:
            groups.setdefault(each.group, []).append(each)
        columns = [CURRENT, EARLIER, FAILED, NOT_RUN]
        lines = ["## Summary", "", f"| group | {' | '.join(columns)} |", "| --- |" + " ---: |" * len(columns)]
        rows = [(f"[{name}](#{name})", members) for name, members in groups.items()]
        for label, members in [*rows, ("all", self.catalog.scenarios)]:
            counts = Counter(self.standing(each) for each in members)
            lines.append(f"| {label} | {' | '.join(str(counts[column] or '') for column in columns)} |")
        lines += ["", "## Scenarios"]
        for name, members in groups.items():
            lines += ["", f"### {name}", "", f"- Real: {self.parts(members, 'real')}."]
            lines += [f"- Stand-ins: {self.parts(members, 'stand-ins')}.", "", *self.table(members)]
        lines += ["", "## States", "", "Building a state is a test too.", "", *self.table(self.catalog.states), ""]
        return (self.catalog.folder / "report.md").read_text().replace(MARK, "\n".join(lines))


def write_report(catalog: Catalog) -> None:
    (catalog.checkout / PAGE).write_text(Report(catalog).text())


if __name__ == "__main__":
    write_report(Catalog(Path(__file__).resolve().parents[2]))
