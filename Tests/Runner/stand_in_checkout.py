"""A small git repository with the real scripts of a release, and stand-ins for the programs and the scenarios."""

import os
import platform
import shutil
import subprocess
from pathlib import Path

from catalog import Catalog
from report import write_report
from results import COMMITTED, Result, Results

CHECKOUT = Path(__file__).resolve().parents[2]
OWN = platform.machine()
OTHER, OTHER_DEBIAN = ("aarch64", "arm64") if OWN == "x86_64" else ("x86_64", "amd64")
COPIED = ("packaging", "Tests/Runner", "assets/terminfo", "themes", ".gitignore", "LICENSE")
HEADER = "#!/bin/bash\n# A stand-in.\n# deadline: 1\n"
PLAIN = (
    *("Package.swift", "README.md", "SECURITY.md", "CONTRIBUTING.md", "docs/guides/a.md", "examples/a/profile.yaml"),
    *("assets/easel-rules.yaml", "assets/kubernetes-versions.json", "assets/packs/a.yaml", "assets/easel.socket"),
    *("assets/easel-engine.service", "assets/easel@.service"),
)
FILES = dict.fromkeys(PLAIN, "A stand-in.\n") | {
    "CHANGELOG.md": "# Changelog\n\n## 1.2.3\n\n## 1.2.2\n",
    "Sources/Messages.swift": 'let marked = "@(#)Easel release 1.2.3"\n',
    "Tests/Scenarios/earlier-sources.tsv": "sources\treason\n",
    "Tests/Scenarios/report.md": "<!-- results -->\n",
    "Tests/Scenarios/states/no-boxes.sh": HEADER,
    "Tests/Scenarios/states/box.sh": HEADER + "# state: no-boxes\n",
    "Tests/Scenarios/states/hosts.sh": HEADER,
    "Tests/Scenarios/edge/box.sh": HEADER + "# state: box\n",
    "Tests/Scenarios/edge/host.sh": HEADER + "# state: hosts\n",
    "Tests/Scenarios/lab/upgrade.sh": HEADER + "# state: hosts\n# needs: PROGRAMS/kubeadm\n",
    "Makefile": "cross:\n\t@mkdir -p bin .build; bash -eu build.sh\n",
    # The program links zlib, and leaves its verbs to a script.
    "easel.c": """#include <unistd.h>
        #include <zlib.h>
        int main(int count, char **words) { return execv("./verbs.sh", words) + *zlibVersion(); }
        """,
    "verbs.sh": """#!/bin/sh
        case $1 in
          version) echo "easel 1.2.3 (build 0)" ;;
          manual) echo page >"$2/easel.1" ;;
          completion) echo "$2" ;;
          --state) mkdir -m 0700 "$5" && echo '{}' >"$5/content.json" ;;
        esac
        """,
    "build.sh": f"""
        packaging/static-libraries.sh {OWN} .build/static
        clang -c easel.c -o .build/easel.o
        clang -fuse-ld=lld .build/easel.o -L"$PWD/.build/static" -lz -o bin/easel -Wl,-Map=.build/easel.map
        packaging/libraries.py --map .build/easel.map >bin/easel.libraries
        packaging/hash-sources.sh >bin/sources
        cp bin/easel bin/easel-agent
        cp bin/easel.libraries bin/easel-agent.libraries
        mkdir -p bin/{OTHER}
        cp bin/{{easel,easel-agent}}{{,.libraries}} bin/sources bin/{OTHER}/
        packaging/cluster-agent.sh {OTHER}
        cp bin/{OTHER}/cluster-agent.tar* bin/
        packaging/package.sh
        """,
}


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(0o755)


def register(root: Path, package: str, source: str, files: list[str]) -> None:
    """Adds a package of the version 9.9-1+b1 to the tree's database."""
    write(root / f"var/lib/dpkg/info/{package}.list", "".join(f"/{file}\n" for file in files))
    write(root / f"usr/share/doc/{package}/copyright", f"The terms of {source}.\n")
    with (root / "var/lib/dpkg/status").open("a") as status:
        status.write(f"Package: {package}\nSource: {source} (9.9-1)\nVersion: 9.9-1+b1\nArchitecture: {OTHER_DEBIAN}\n")
        status.write("Status: install ok unpacked\nMaintainer: none\nDescription: none\n\n")


def create_sysroot(root: Path) -> None:
    """With this machine's C library in the place of the other architecture's."""
    own, folder = Path(f"/lib/{OWN}-linux-gnu"), f"lib/{OTHER}-linux-gnu"
    loader = next(own.glob("ld-linux*"))
    (root / folder).mkdir(parents=True)
    for package, source, files in [
        ("libc6", "glibc", {"libc.so.6": own / "libc.so.6", loader.name: loader}),
        ("libgcc-s1", "gcc-12", {"libgcc_s.so.1": loader}),
        ("libcurl4", "curl", {"libcurl.so.4": loader}),
    ]:
        for name, original in files.items():
            shutil.copy(original, root / folder / name)
        register(root, package, source, [f"{folder}/{name}" for name in files])


class StandInCheckout:
    """It begins with all the evidence for the release 1.2.3."""

    def __init__(self, folder: Path) -> None:
        self.root = folder / "easel"
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("GIT", "MAKE"))}
        self.environment |= {"EASEL_CROSS_CACHE": str(folder / "cross"), "GIT_CONFIG_GLOBAL": "/dev/null"}
        self.environment["TMPDIR"] = str(folder)
        create_sysroot(folder / "cross/sysroot")
        for name, text in FILES.items():
            self.write(name, text)
        subprocess.run(["cp", "-r", "--parents", *COPIED, self.root], cwd=CHECKOUT, check=True)
        self.run("git", "init", "--quiet").check_returncode()
        self.record("edge/box", "edge/host", "lab/upgrade")

    def write(self, name: str, text: str) -> None:
        write(self.root / name, text)

    def run(self, *command: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.root, env=self.environment, capture_output=True, text=True)

    def commit(self) -> None:
        self.run("git", "add", "--all").check_returncode()
        author = ["-c", "user.name=test", "-c", "user.email=test@example.com"]
        self.run("git", *author, "commit", "--quiet", "--allow-empty", "--message", "Change").check_returncode()

    def record(self, *names: str, outcome: str = "passed") -> None:
        """Commits results of today's sources, with docs/tested.md and all other changes."""
        catalog = Catalog(self.root)
        for name in names:
            files = catalog.select([name])[0].files_hash
            result = Result(name, outcome, 1, "2027-01-01", catalog.sources_hash(), files, "-")
            Results(self.root / COMMITTED).record(result)
        write_report(catalog)
        self.commit()
