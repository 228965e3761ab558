"""The scenarios and states in Tests/Scenarios, as their headers describe them."""

import fnmatch
import hashlib
import os
import re
import subprocess
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from shell import Script, Statement, code_of, files_in, parse

FIELDS = ("state", "deadline", "load", "groups", "needs", "files", "real", "stand-ins")
# The functions that play.sh calls.
ENTRY_POINTS = ["start_lab", "build", "resume", "suspend_lab"]


class UsageError(Exception):
    pass


@dataclass(eq=False)
class Scenario:
    """A state is one too: it is played once, and its lab is then saved."""

    checkout: Path
    path: Path
    name: str
    description: str
    fields: dict[str, str]
    state: "Scenario | None"

    @property
    def is_state(self) -> bool:
        return self.name.startswith("states/")

    @property
    def group(self) -> str:
        return self.name.split("/")[0]

    @property
    def deadline_seconds(self) -> int:
        return 60 * int(self.fields["deadline"])

    @property
    def lineage(self) -> "list[Scenario]":
        """Its states, oldest first, and itself."""
        return (self.state.lineage if self.state else []) + [self]

    @property
    def runs_alone(self) -> bool:
        return any(each.fields.get("load") == "all" for each in self.lineage)

    @property
    def needs(self) -> list[str]:
        """Variables that the caller sets, each with a path below it that must exist."""
        return [need for each in self.lineage for need in each.fields.get("needs", "").split()]

    @property
    def unmet_need(self) -> str | None:
        for need in self.needs:
            variable, _, path = need.partition("/")
            value = os.environ.get(variable)
            if not value or (path and not Path(value, path).exists()):
                return need
        return None

    @cached_property
    def script(self) -> Script:
        script = Script(self.checkout)
        if self.state is None and not self.is_state:
            script.load(self.checkout / "Tests/Scenarios/steps/basics.sh")
        for each in self.lineage:
            script.load(each.path)
        return script

    @cached_property
    def code(self) -> list[Statement]:
        return self.script.reachable(ENTRY_POINTS if self.state or self.is_state else [])

    @property
    def files(self) -> list[Path]:
        """Those that its code or its header names, directly or through scripts of the tests. No documents."""
        names = [name for statement in self.code for name in files_in(statement)]
        names += [name for each in self.lineage for name in each.fields.get("files", "").split()]
        files: set[Path] = set()
        for name in names:
            for file in self.files_named(name) - files:
                files.add(file)
                if self.is_test_script(file):
                    names += [other for statement in parse(file) for other in files_in(statement)]
        return sorted(files)

    def is_test_script(self, file: Path) -> bool:
        return file.suffix == ".sh" and file.is_relative_to(self.checkout / "Tests")

    def files_named(self, pattern: str) -> set[Path]:
        # The lab finds the checkout as "$LAB_DIR/../..".
        paths = {path.resolve() for path in self.checkout.glob(pattern)} - {self.checkout}
        files = {file for path in paths for file in [path, *path.rglob("*")] if file.is_file()}
        # The hash of the sources covers what is built from them.
        built = self.checkout / "bin"
        return {file for file in files if file.suffix not in (".md", ".pyc") and not file.is_relative_to(built)}

    @cached_property
    def files_hash(self) -> str:
        """Of the code that it can reach, and of its other files."""
        digest = hashlib.sha256("".join(code_of(statement) for statement in self.code).encode())
        for file in self.files:
            digest.update(str(file.relative_to(self.checkout)).encode())
            content = "".join(map(code_of, parse(file))).encode() if self.is_test_script(file) else file.read_bytes()
            digest.update(hashlib.sha256(content).digest())
        return digest.hexdigest()[:12]


class Catalog:
    def __init__(self, checkout: Path) -> None:
        self.checkout = checkout.resolve()
        self.folder = self.checkout / "Tests/Scenarios"
        self.known: dict[Path, Scenario] = {}
        paths = sorted(path for path in self.folder.glob("*/*.sh") if path.parent.name != "steps")
        everything = [self.read(path) for path in paths]
        self.states = [each for each in everything if each.is_state]
        self.scenarios = [each for each in everything if not each.is_state]

    def read(self, path: Path) -> Scenario:
        if path not in self.known:
            header = re.match(r"#!.*\n((?:#.*\n)*)", path.read_text())
            lines = [line[1:].strip() for line in header[1].splitlines()] if header else []
            pairs = [line.split(": ", 1) for line in lines]
            fields = {pair[0]: pair[1] for pair in pairs if pair[0] in FIELDS and len(pair) == 2}
            prose = [line for line in lines if not line.startswith((*(f"{key}: " for key in FIELDS), "shellcheck"))]
            if not fields.get("deadline", "").isdigit() or not prose:
                raise UsageError(f"{path} must begin with a description and a line '# deadline: MINUTES'")
            state = self.folder / f"states/{fields['state']}.sh" if "state" in fields else None
            if state and not state.is_file():
                raise UsageError(f"{path} names the state {state.stem}, which does not exist")
            name = f"{path.parent.name}/{path.stem}"
            parent = self.read(state) if state else None
            self.known[path] = Scenario(self.checkout, path, name, " ".join(prose), fields, parent)
        return self.known[path]

    def select(self, patterns: list[str]) -> list[Scenario]:
        """By names, groups and shell patterns. A state is chosen only by its own name, and a benchmark by its path."""
        chosen = [] if patterns else list(self.scenarios)
        for pattern in patterns:
            matches = [
                each
                for each in self.scenarios
                if pattern in (each.group, *each.fields.get("groups", "").split())
                or fnmatch.fnmatch(each.name, pattern)
            ]
            matches += [each for each in self.states if each.name == pattern]
            if pattern.endswith(".sh") and Path(pattern).is_file():
                matches = [self.read(Path(pattern).resolve())]
            if not matches:
                groups = ", ".join(sorted({each.group for each in self.scenarios}))
                raise UsageError(f"no scenario matches '{pattern}'; the groups are {groups}")
            chosen += matches
        return list(dict.fromkeys(chosen))

    def sources_hash(self) -> str:
        script = self.checkout / "packaging/hash-sources.sh"
        return subprocess.run([script], capture_output=True, text=True, check=True).stdout.strip()
