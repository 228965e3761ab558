#!/usr/bin/env python3
"""Records the fixtures of one build of Easel: record.py PROGRAM DIRECTORY, from the root of the checkout."""

import json
import os
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

FIXTURES = Path(__file__).resolve().parent
ENVIRONMENT = {"PATH": os.defpath, "USER": "operator"}
USAGE_ERROR = 2


class Site:
    def __init__(self, program: str, path: Path) -> None:
        self.path = path
        self.command = [program, "--state", str(path)]

    def run(self, line: str, check: bool = True, cwd: Path | None = None) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            self.command + line.split(),
            env=ENVIRONMENT,
            cwd=cwd,
            check=check,
            capture_output=True,
            text=True,
            timeout=300,
        )

    def supports(self, command: str) -> bool:
        return self.run(f"{command} --help", check=False).returncode == 0

    def wait_for(self, line: str, text: str) -> None:
        deadline = time.monotonic() + 120
        while text not in self.run(f"{line} -o json", check=False).stdout:
            if time.monotonic() > deadline:
                sys.exit(f"`{line}` never printed {text}")
            time.sleep(0.05)

    def wait_until_idle(self) -> None:
        self.wait_for("engine status", '"running": false')


def fields(value: Any, path: str = "") -> Iterator[str]:
    """Yields the path and type of every scalar and list, in the notation of PublicOutputTests."""
    if isinstance(value, dict):
        if not value:
            yield f"{path} object"
        for key, member in value.items():
            yield from fields(member, f"{path}.{key}")
    elif isinstance(value, list):
        yield f"{path} list"
        for element in value:
            yield from fields(element, f"{path}[]")
    elif value is not None:
        yield f"{path} {'string' if isinstance(value, str) else 'boolean' if isinstance(value, bool) else 'number'}"


def record_output(site: Site, target: Path) -> None:
    lines = []
    for command in (FIXTURES / "commands.txt").read_text().splitlines():
        result = site.run(f"{command} -o json", check=False)
        if site.path.exists():
            site.wait_until_idle()
        if result.returncode == USAGE_ERROR or (result.returncode != 0 and "--profile" in command):
            print(f"not supported: {command}")
            continue
        document, _ = json.JSONDecoder().raw_decode(result.stdout or result.stderr)
        lines += [f"$ {command}", *sorted(set(fields(document)))]
    (target / "output.txt").write_text("\n".join(lines) + "\n")


def record_site(site: Site, target: Path) -> None:
    site.run("site init --simulated 7 --seed 1")
    site.run("create cluster edge --control-plane 1 --workers 1 --version v1.31.4 --yes --wait")
    if site.supports("account add"):
        site.run("apply -f examples/edge-stack/1.0.0 --yes")
        secret = "--set-file password=Tests/Fixtures/passphrase.txt"
        site.run(f"create cluster shop --profile edge-stack --workers 1 --version v1.33.6 {secret} --yes --wait")
        site.run("account add demo --environment aws")
        site.run("create cluster cloud --environment aws --account demo --workers 1 --version v1.34.3 --yes --wait")
    site.wait_until_idle()
    with subprocess.Popen(
        [*site.command, "engine", "--pace", "5"], env=ENVIRONMENT, stderr=subprocess.DEVNULL
    ) as engine:
        try:
            site.wait_for("engine status", '"running": true')
            site.run("upgrade cluster edge --version v1.32.1 --yes")
            site.wait_for("get tasks", '"verb": "upgrade-components"')
            site.run("create cluster new --control-plane 1 --workers 1 --version v1.31.4 --yes")
            site.wait_for("get tasks", "create-new-1/")
        finally:
            engine.kill()
    with tarfile.open(target / "site.tar.gz", "w:gz") as archive:
        for name in ("state.db", "state.db-wal", "seal.key", "audit.key", "audit.head"):
            archive.add(site.path / name, name)
    if site.supports("site backup"):
        site.run(f"site backup site.backup --passphrase-file {FIXTURES / 'passphrase.txt'}", cwd=site.path.parent)
        (target / "site.backup").write_bytes((site.path.parent / "site.backup").read_bytes())


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    program, target = os.path.abspath(sys.argv[1]), Path(sys.argv[2])
    target.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        record_output(Site(program, Path(scratch, "output")), target)
        record_site(Site(program, Path(scratch, "site")), target)


if __name__ == "__main__":
    main()
