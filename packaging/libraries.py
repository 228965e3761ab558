#!/usr/bin/python3 -B
"""Prints, as JSON, the libraries that a program was linked with or that the given shared objects belong to.

The build keeps this record beside its result, as FILE.libraries: the machine's packages may be upgraded later.
"""

import argparse
import json
import re
import subprocess
import sys
from dataclasses import asdict, dataclass
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from urllib.parse import quote

LIST = Path(__file__).with_name("libraries.tsv")
# In the map of lld: an object or a member of an archive, of which a section is in the program.
INPUT = re.compile(r" (/.*?(?:\.o|\.a(?=\()))(\([^)]*\))?:\(")
OWN_OBJECT = re.compile(r".*(\.build/.*|/newer-libc)\.o")


class UnknownLibrary(Exception):
    pass


@dataclass(frozen=True, order=True)
class Library:
    name: str
    version: str
    # The package URL of the Debian package that has the files, or nothing.
    purl: str
    origin: str
    # An SPDX expression, and the text that comes with the library.
    licence: str
    copyright: str
    is_static: bool


@dataclass(frozen=True)
class DebianPackage:
    root: Path
    name: str
    version: str
    architecture: str
    source: str
    source_version: str

    @property
    def purl(self) -> str:
        name, version, source = (quote(part) for part in (self.name, self.version, self.source))
        return f"pkg:deb/debian/{name}@{version}?arch={self.architecture}&upstream={source}"

    @property
    def origin(self) -> str:
        return f"Debian's package {self.name}, built from the source package {self.source} {self.source_version}"

    @property
    def copyright(self) -> str:
        return (self.root / "usr/share/doc" / self.name / "copyright").read_text("utf-8", "replace")


@cache
def listed() -> list[list[str]]:
    return [line.split("\t") for line in LIST.read_text().splitlines() if not line.startswith("#")]


@cache
def owner_of(file: Path) -> DebianPackage | None:
    """By the database of the innermost tree that has one: a sysroot, or this machine."""
    root = next((folder for folder in file.parents if (folder / "var/lib/dpkg/status").exists()), Path("/"))
    query = ["dpkg-query", f"--admindir={root}/var/lib/dpkg"]
    path = f"/{file.relative_to(root)}"
    # Debian 12 lists some files below /lib, which is a link to /usr/lib.
    owners = subprocess.run([*query, "--search", path, path.removeprefix("/usr")], capture_output=True, text=True)
    if not owners.stdout:
        return None
    fields = "${Package} ${Version} ${Architecture} ${source:Package} ${source:Version}"
    show = [*query, "--show", f"--showformat={fields}", owners.stdout.split(": ")[0]]
    return DebianPackage(root, *subprocess.check_output(show, text=True).split())


@cache
def debian_library(file: Path, is_static: bool) -> Library:
    package = owner_of(file)
    if package is None:
        raise UnknownLibrary(f"{file} belongs to no Debian package, so its version and licence are unknown")
    licences = {name: licence for name, _, _, licence in listed()}
    licence = licences.get(package.source, f"LicenseRef-debian-{package.source.replace('+', 'p')}")
    return Library(
        package.source, package.source_version, package.purl, package.origin, licence, package.copyright, is_static
    )


def swift_library(file: Path, member: str) -> Library:
    """The toolchain does not state the versions of the projects in it, so each has the toolchain's."""
    for name, _, patterns, licence in listed():
        if any(fnmatchcase(file.name + member, pattern) for pattern in patterns.split()):
            runtime = next(folder for folder in file.parents if folder.name == "swift_static")
            interface = min(runtime.glob("linux/Swift.swiftmodule/*.swiftinterface"))
            version = swift_version(interface)
            origin = f"part of the runtime of Swift {version}"
            if package := owner_of(file):
                origin += f", in {package.origin}"
                return Library(name, version, package.purl, origin, licence, package.copyright, True)
            text = (runtime.parents[1] / "share/swift/LICENSE.txt").read_text("utf-8")
            return Library(name, version, "", origin, licence, text, True)
    raise UnknownLibrary(f"the licence of {file} is unknown: add it to {LIST}")


@cache
def swift_version(interface: Path) -> str:
    return str(re.findall(r"swift-compiler-version: .*?Swift version (\S+)", interface.read_text("utf-8"))[0])


def linked_libraries(link_map: Path, root: str) -> set[Library]:
    with link_map.open(encoding="utf-8", errors="replace") as lines:
        inputs = {(match[1], match[2] or "") for line in lines if (match := INPUT.search(line))}
    files = {(Path(root + path).resolve(), member) for path, member in inputs if not OWN_OBJECT.fullmatch(path)}
    if not files:
        raise UnknownLibrary(f"{link_map} names no library: it is not a map of lld")
    return {
        swift_library(file, member) if "swift_static" in file.parts else debian_library(file, is_static=True)
        for file, member in files
    }


def read_record(path: Path) -> list[Library]:
    return [Library(**fields) for fields in json.loads(path.read_text())]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--map", type=Path, help="the link map of a program")
    parser.add_argument("--root", default="", help="the folder to which the paths in the map are relative")
    parser.add_argument("shared", type=Path, nargs="*", help="shared objects")
    arguments = parser.parse_args()
    libraries = {debian_library(file.resolve(), is_static=False) for file in arguments.shared}
    if arguments.map:
        libraries |= linked_libraries(arguments.map, arguments.root)
    print(json.dumps([asdict(library) for library in sorted(libraries)], indent=1))


if __name__ == "__main__":
    try:
        main()
    except UnknownLibrary as error:
        sys.exit(f"libraries: {error}")
