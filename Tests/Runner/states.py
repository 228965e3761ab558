"""The saved states that belong to a pair of programs."""

import hashlib
import os
import shutil
import time
from pathlib import Path

from catalog import Scenario

# Certificates, tokens and schedules in an older one would behave differently.
MAX_AGE_SECONDS = 24 * 3600


class SavedStates:
    def __init__(self, folder: Path, build: str, programs: Path) -> None:
        self.folder = folder
        self.build = build
        self.known: dict[Scenario, bool] = {}
        self.programs = [
            hashlib.sha256((programs / name).read_bytes()).hexdigest() for name in ("easel", "easel-agent")
        ]

    def name_of(self, state: Scenario) -> str:
        return f"{self.build}-{state.path.stem}"

    def key_of(self, state: Scenario) -> str:
        brought = [os.environ.get(need.partition("/")[0], "") for need in state.needs]
        return " ".join([*self.programs, state.files_hash, *brought])

    def has(self, state: Scenario) -> bool:
        if state not in self.known:
            key = self.folder / self.name_of(state) / "key"
            is_whole = key.exists() and key.with_name("saved").exists()
            self.known[state] = is_whole and key.read_text() == self.key_of(state)
        return self.known[state]

    def confirm(self, state: Scenario) -> None:
        (self.folder / self.name_of(state) / "key").write_text(self.key_of(state))
        self.known[state] = True

    def discard_all_but(self, kept: list[Scenario]) -> list[str]:
        """Returns the names of the others. A state needs none of those that it was built from."""
        names = {self.name_of(state) for state in kept}
        others = sorted(key.parent for key in self.folder.glob("*/key") if key.parent.name not in names)
        for folder in others:
            shutil.rmtree(folder)
        self.known.clear()
        return [folder.name for folder in others]

    def discard_old(self) -> None:
        for key in self.folder.glob("*/key"):
            if time.time() - key.stat().st_mtime > MAX_AGE_SECONDS:
                shutil.rmtree(key.parent)
